import { FAILURE_SIGN } from '../../model/failures/omissions.js';
import { SCRIPT_LETTERS } from '../../model/notation/math-alphabets.js';
import { BoundedCache } from '../../support/collections/bounded-cache.js';
import { visible } from '../../support/text/escape.js';
import { ACCENTS, LOWERED, SIGNS, withoutCommands } from './math-characters.js';

/*
 * Finds the mathematics in a label. Renderers get only the parts, so TeX that a user has typed is
 * never passed on. Whatever this grammar does not cover is text.
 */

/** A part of a label: plain text, or a mathematical symbol with its subscript and superscript. */
export type LabelPart =
  | { readonly kind: 'plain'; readonly text: string }
  | {
      readonly kind: 'symbol';
      /** One character, which a combining accent and primes may follow. */
      readonly base: string;
      readonly below: string;
      readonly above: string;
    };

/** Splits a label into symbols, such as `α_1^0`, `\hat{C}` and `p2`, and the text between them. */
export function labelParts(label: string): readonly LabelPart[] {
  return PARTS.get(label) ?? PARTS.set(label, parsedParts(label));
}

/** Layout measures every label many times. */
const PARTS = new BoundedCache<string, readonly LabelPart[]>();

function parsedParts(label: string): readonly LabelPart[] {
  const [, name, failures] = NAME_WITH_FAILURES.exec(label) ?? [];
  if (name && failures) return [...partsOf(name, SYMBOL_IN_FORMULA), ...partsOf(failures, PROCESS)];
  return visible(label)
    .split(TEX)
    .flatMap((fragment, i) => {
      if (i % 2 === 0) return partsOf(fragment, SYMBOL_IN_TEXT);
      const formula = formulaOf(fragment);
      return formula === undefined ? plain(fragment) : partsOf(formula, SYMBOL_IN_FORMULA);
    });
}

/** Writes the processes in `E_1 p3@2` as symbols, so that they remain so on a line of their own. */
export function withTypesetFailures(label: string): string {
  return NAME_WITH_FAILURES.test(label) ? label.replace(/(?<=[-:,. ]p)\d+/g, '_$&') : label;
}

/** A label for formats that cannot typeset: `$\alpha_1$` becomes `α_1`. */
export function plainLabel(label: string): string {
  return visible(label).replace(TEX, (source) => formulaOf(source) ?? source);
}

/** Splits a label at `separator`, which matches a space, but never within TeX. */
export function splitLabel(label: string, separator: RegExp | string = ' '): readonly string[] {
  return visible(label)
    .replace(TEX, (source) => source.replaceAll(' ', '\n'))
    .split(separator)
    .map((fragment) => fragment.replaceAll('\n', ' '));
}

const GREEK = 'α-ωΑ-Ω';
const SIGN = Object.keys(SIGNS).join('');
const ACCENT = `(?:${Object.keys(ACCENTS).join('|')})`;

/** A letter that is mathematics even on its own. */
const MATH_LETTER = `(?:[${GREEK}${SCRIPT_LETTERS.join('')}]${ACCENT}?|[A-Z]${ACCENT})`;
const INNER_SCRIPT = `[${Object.keys(LOWERED).join('')}]`;
const BRACED =
  String.raw`\{(?:[0-9A-Za-z${GREEK}${SIGN}+−*(),-]` +
  String.raw`(?:_${INNER_SCRIPT}|_\{${INNER_SCRIPT}+\})? ?){1,12}\}`;

/** An apostrophe is not a prime if it closes a quotation. */
const PRIMES = String.raw`(?:(?=')(?<!(?:^|[\s([{=:,])'[^']{0,80})'{1,3}|′{1,3})`;

/** Matches primes, a subscript and a superscript in any usual order. At least one is required. */
function scripts(bare: string): string {
  const script = `(?:${BRACED}|${bare})`;
  const both = String.raw`(?:_${script}(?:\^${script})?|\^${script}(?:_${script})?)`;
  return `(?:${PRIMES}${both}?|${both}${PRIMES}?)`;
}

/** A failure in the notation of chain files, such as `p0@1-p2,p3`, which is not mathematics. */
const FAILURE = `p[0-9]+${FAILURE_SIGN}[0-9]+(?:[-:]p[0-9]+(?:(?:,|[.]{2})p[0-9]+)*)?`;

/**
 * Matches such a letter with optional scripts, a Latin letter with short scripts (so that `a_name`
 * stays a word), or a process. A relation symbol may precede it, as in ~p2. A failure is matched
 * without groups, so that the processes in it are skipped.
 */
const SYMBOL_IN_TEXT = new RegExp(
  `${FAILURE}|(?<![\\p{L}\\p{N}])([~≁]?)` +
    `(${MATH_LETTER}${scripts('[0-9A-Za-z]+|\\*')}?|` +
    `(?<!_)[A-Za-z]${scripts('[0-9]+|[A-Za-z*]')}(?!_)|p[0-9]+)` +
    '(?![\\p{L}\\p{N}])',
  'gu',
);

/** In a formula, every letter is a symbol. The groups are those of `SYMBOL_IN_TEXT`. */
const FORMULA_SCRIPTS = scripts(`[0-9]+|[A-Za-z${GREEK}*]`);
const SYMBOL_IN_FORMULA = new RegExp(
  `(^[~≁]|)((?:${MATH_LETTER}|[A-Za-z]${ACCENT}?)${FORMULA_SCRIPTS}?|` +
    `[0-9)${SIGN}]${FORMULA_SCRIPTS})`,
  'gu',
);

/** A defined name that failures follow, such as `E_{1,2}^0 p3@2`, is mathematics as a whole. */
const NAME_WITH_FAILURES = new RegExp(
  `^((?:${MATH_LETTER}|[A-Z])${FORMULA_SCRIPTS}?)((?: p[0-9]+${FAILURE_SIGN}[0-9][-0-9p:,.]*)+)$`,
  'u',
);
const PROCESS = /()(p[0-9]+)/g;

const BETWEEN_SYMBOLS = new RegExp(String.raw`^[0-9 ${SIGN}+−*/=<>|()[\],.:;]*$`, 'u');

const IN_DOLLARS = String.raw`\$(?! )[^$]{1,80}(?<! )\$(?![\w$])`;
const GROUP = String.raw`\{(?:[^{}]|\{[^{}]{1,12}\}){1,40}\}`;
const COMMAND =
  String.raw`(?=(?:[A-Za-z][_^]\{?)?\\[A-Za-z])` +
  String.raw`(?:[\w^\\]|(?<=\^)\*|'(?![a-z])|${GROUP})+`;

/** What may be TeX: text between dollar signs, or a word that starts with a command. */
const TEX = new RegExp(
  String.raw`(?<![\p{L}\p{N}\\$:."])([~≁]?(?:${IN_DOLLARS}|${COMMAND}))`,
  'gu',
);

/** What must stay on one line, because each line of a label is parsed on its own. */
export const FORMULAS: readonly RegExp[] = [TEX, SYMBOL_IN_TEXT];

/** TeX without its dollar signs and commands, or undefined if any of it is not on the list. */
function formulaOf(source: string): string | undefined {
  const formula = withoutCommands(source.replaceAll('$', '')).replaceAll('-', '−');
  return BETWEEN_SYMBOLS.test(formula.replace(SYMBOL_IN_FORMULA, '')) ? formula : undefined;
}

function partsOf(text: string, symbols: RegExp): readonly LabelPart[] {
  const parts: LabelPart[] = [];
  let end = 0;
  // `matchAll` would copy the long pattern for each label.
  for (let match = symbols.exec(text); match; match = symbols.exec(text)) {
    if (match[2] === undefined) continue;
    parts.push(...plain(text.slice(end, match.index)), ...symbolsOf(match));
    end = match.index + match[0].length;
  }
  return [...parts, ...plain(text.slice(end))];
}

function plain(text: string): readonly LabelPart[] {
  return text === '' ? [] : [{ kind: 'plain', text }];
}

function symbolsOf([, sign = '', name = '']: RegExpMatchArray): readonly LabelPart[] {
  const symbol = (base: string, below = '', above = '') =>
    ({ kind: 'symbol', base, below, above }) as const;
  const relation = sign.replace('~', '∼');
  const process = /^p_?(\d+)$/.exec(name)?.[1];
  if (process) return [sign ? symbol(relation, `p${process}`) : symbol('p', process)];
  const given = name.match(SCRIPT) ?? [];
  const script = (mark: string) => scriptText(given.find((it) => it[0] === mark)?.slice(1));
  const own = symbol(name.replace(SCRIPT, '').replaceAll("'", '′'), script('_'), script('^'));
  return sign ? [symbol(relation), own] : [own];
}

const SCRIPT = new RegExp(`[_^](?:${BRACED}|[^_^'′]+)`, 'gu');

/** `{p_1, n-1}` becomes `p₁,n−1`. */
function scriptText(script = ''): string {
  return script
    .replace(/_(?:\{\w+\}|\w)/g, (inner) => inner.replace(/./g, (it) => LOWERED[it] ?? ''))
    .replace(/[{} ]/g, '')
    .replaceAll('-', '−');
}
