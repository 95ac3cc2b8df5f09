import { INDEX_TERM } from '../../../model/notation/index-expression.js';
import type { LineTerm } from '../terms.js';

/** Each pattern matches just beyond what the parser reads as an index. */
const LIMITS: readonly (readonly [pattern: RegExp, message: string])[] = [
  [/(?<=[_^{(+<>≤≥≠-] ?)\d{5}/, 'a number in an index can have at most 4 digits'],
  [
    new RegExp(String.raw`(?<![a-z\d])${INDEX_TERM}(?: *[+−–-] *${INDEX_TERM}){5}`),
    'a sum can have at most 5 terms',
  ],
];

/** Finds an index that cannot be parsed only because it is too long, and its offset in the line. */
export function indexLimitIn({
  text,
  textAt,
}: LineTerm): { readonly offset: number; readonly message: string } | undefined {
  for (const [pattern, message] of LIMITS) {
    const offset = text.search(pattern);
    if (offset >= 0) {
      return { offset: textAt + offset, message };
    }
  }
  return undefined;
}
