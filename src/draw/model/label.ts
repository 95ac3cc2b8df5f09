import stringWidth from 'fast-string-width';
import { FAILURE_SIGN } from '../../lower-bound/failures/omissions.js';
import { visible } from '../../text/escape.js';

/** A part of a label: plain text, or a mathematical symbol with its subscript and superscript. */
export type LabelPart =
  | { readonly kind: 'plain'; readonly text: string }
  | {
      readonly kind: 'symbol';
      readonly base: string;
      readonly below: string;
      readonly above: string;
    };

const BRACED = '\\{[0-9A-Za-z+−-]{1,12}\\}';

/** Matches a subscript, a superscript or both, in either order. */
function scripts(bare: string): string {
  const script = `(?:${BRACED}|${bare})`;
  return `(?:_${script}(?:\\^${script})?|\\^${script}(?:_${script})?)`;
}

/** A failure in the notation of chain files, such as `p0@1-p2,p3`, which is not mathematics. */
const FAILURE = `p[0-9]+${FAILURE_SIGN}[0-9]+(?:[-:]p[0-9]+(?:,p[0-9]+)*)?`;

/**
 * Matches a Greek letter with optional scripts, a Latin letter with short scripts (so that `a_name`
 * stays a word), or a process. A relation symbol may precede it, as in ~p2. A failure is matched
 * without groups, so that the processes in it are skipped.
 */
const SYMBOL = new RegExp(
  `${FAILURE}|(?<![\\p{L}\\p{N}])([~≁]?)` +
    `([α-ωΑ-Ω]${scripts('[0-9A-Za-z]+')}?|` +
    `(?<!_)[A-Za-z]${scripts('[0-9]+|[A-Za-z]')}(?!_)|p[0-9]+)` +
    '(?![\\p{L}\\p{N}])',
  'gu',
);

/** Splits a label into symbols, such as `α_1^0`, `p_{i-1}` and `p2`, and the text between them. */
export function labelParts(label: string): readonly LabelPart[] {
  const text = visible(label);
  const parts: LabelPart[] = [];
  let end = 0;
  for (const match of text.matchAll(SYMBOL)) {
    if (match[2] === undefined) continue;
    if (match.index > end) parts.push({ kind: 'plain', text: text.slice(end, match.index) });
    parts.push(...symbolsOf(match));
    end = match.index + match[0].length;
  }
  if (end < text.length) parts.push({ kind: 'plain', text: text.slice(end) });
  return parts;
}

function symbolsOf([, sign = '', name = '']: RegExpMatchArray): readonly LabelPart[] {
  const symbol = (base: string, below = '', above = '') =>
    ({ kind: 'symbol', base, below, above }) as const;
  const relation = sign.replace('~', '∼');
  const process = /^p_?(\d+)$/.exec(name)?.[1];
  if (process) return [sign ? symbol(relation, `p${process}`) : symbol('p', process)];
  const script = (it: RegExp) => it.exec(name)?.[1]?.replaceAll('-', '−');
  const own = symbol(name[0]!, script(/_\{?([^}^]+)/), script(/\^\{?([^}_]+)/));
  return sign ? [symbol(relation), own] : [own];
}

/**
 * An upper bound on a label's width, in the units of `size`. The reader's fonts are unknown, so
 * this assumes a wide font (DejaVu) to avoid overlaps in the others.
 */
export function measure(label: string, size: number): number {
  return size * labelParts(label).reduce((sum, part) => sum + partWidth(part), 0);
}

function partWidth(part: LabelPart): number {
  if (part.kind === 'plain') return plainWidth(part.text);
  const { base, below, above } = part;
  return plainWidth(base) + Math.max(scriptWidth(below), scriptWidth(above)) + 0.05;
}

/** The width of a subscript or superscript at font size 1. */
export function scriptWidth(text: string): number {
  return 0.75 * plainWidth(text);
}

function plainWidth(text: string): number {
  let width = 0;
  for (const character of text) width += characterWidth(character);
  return width;
}

function characterWidth(character: string): number {
  if (character >= '0' && character <= '9') return 0.64;
  if (NARROW.has(character)) return 0.36;
  if (WIDEST.has(character)) return 0.98;
  if (WIDE.test(character)) return 0.8;
  return character < '\u007f' ? 0.64 : 0.64 * stringWidth(character);
}

const NARROW = new Set(" .,:;'|!iIjl");
const WIDEST = new Set('mwMW@%—…→');
const WIDE = /[A-Z~≈=+−<>#]/u;

/** Wraps a label at spaces into lines of at most `width`. A wider word gets a line of its own. */
export function lines(label: string, width: number, size: number): readonly string[] {
  return packed(label.split(' '), width, size);
}

/** Joins words or phrases with spaces, as many to a line as fit in `width`. */
export function packed(words: readonly string[], width: number, size: number): readonly string[] {
  const broken: string[] = [];
  for (const word of words) {
    const last = broken.at(-1);
    const longer = last === undefined ? word : `${last} ${word}`;
    if (last === undefined || measure(longer, size) > width) broken.push(word);
    else broken[broken.length - 1] = longer;
  }
  return broken;
}

/** A character's code point, such as `U+00E9`. */
export function codePoint(character: string): string {
  const code = character.codePointAt(0)!.toString(16).toUpperCase();
  return `U+${code.padStart(4, '0')}`;
}
