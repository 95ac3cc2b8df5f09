import { visible } from '../words/visible.js';

/** A part of a label: plain text, or a mathematical symbol with its index and its exponent. */
export type LabelPart =
  | { readonly kind: 'plain'; readonly text: string }
  | {
      readonly kind: 'symbol';
      readonly base: string;
      readonly below: string;
      readonly above: string;
    };

const BRACED = '\\{[0-9A-Za-z+−-]{1,12}\\}';

/** An index, an exponent or both, in any order. */
function scripts(bare: string): string {
  const script = `(?:${BRACED}|${bare})`;
  return `(?:_${script}(?:\\^${script})?|\\^${script}(?:_${script})?)`;
}

/**
 * A Greek letter, maybe with scripts; a Latin letter with short scripts, so that `a_name` stays a
 * word; a process. The sign of a relation can stand before it: ~p2.
 */
const SYMBOL = new RegExp(
  '(?<![\\p{L}\\p{N}])([~≁]?)' +
    `([α-ωΑ-Ω]${scripts('[0-9A-Za-z]+')}?|` +
    `(?<!_)[A-Za-z]${scripts('[0-9]+|[A-Za-z]')}(?!_)|p[0-9]+)` +
    '(?![\\p{L}\\p{N}])',
  'gu',
);

/** A label as its symbols, written like `α_1^0`, `p_{i-1}` and `p2`, and the text between them. */
export function labelParts(label: string): readonly LabelPart[] {
  const text = visible(label);
  const parts: LabelPart[] = [];
  let end = 0;
  for (const match of text.matchAll(SYMBOL)) {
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
