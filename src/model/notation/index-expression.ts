/* The arithmetic in the indices of names and witnesses, as in α_{n-1}^{i+1}. */

/** The values of the variables that an index may use. */
export type IndexValues = Readonly<Record<string, number>>;

const TERM = String.raw`(?:\d{1,4}|[a-z])`;

/** The pattern of an index: a sum or difference of numbers and one-letter variables. */
export const INDEX = `${TERM}(?:[+-]${TERM}){0,4}`;

/** The first variable in an index that has no value. */
export function unknownVariable(index: string, values: IndexValues): string | undefined {
  return index.match(/[a-z]/g)?.find((variable) => values[variable] === undefined);
}

/** The value of an index. It is NaN if the index has an unknown variable. */
export function indexValue(index: string, values: IndexValues): number {
  let sum = 0;
  for (const [, sign, term] of index.matchAll(/([+-]?)(\w+)/g))
    sum += (sign === '-' ? -1 : 1) * (values[term!] ?? Number(term));
  return sum;
}
