import type { Explanation } from '../../../model/notation/explain-execution.js';
import { INDEX_TERM } from '../../../model/notation/index-expression.js';
import type { LineTerm } from '../terms.js';

/** Each pattern matches just beyond what the parser reads as an index. */
const LIMITS: readonly (readonly [pattern: RegExp, message: string, hint: string])[] = [
  [
    /(?<=[_^{(+<>≤≥≠-] ?)\d{5}/,
    'a number in an index can have at most 4 digits',
    'write a smaller number, or write the index in terms of n',
  ],
  [
    new RegExp(String.raw`(?<![a-z\d])${INDEX_TERM}(?: *[+−–-] *${INDEX_TERM}){5}`),
    'a sum can have at most 5 terms',
    'combine its terms, as in k+2 for k+1+1',
  ],
];

/** Finds an index that cannot be parsed only because it is too long, and its offset in the line. */
export function indexLimitIn({
  text,
  textAt,
}: LineTerm): (Required<Explanation> & { readonly offset: number }) | undefined {
  for (const [pattern, message, hint] of LIMITS) {
    const offset = text.search(pattern);
    if (offset >= 0) {
      return { offset: textAt + offset, message, hint };
    }
  }
  return undefined;
}
