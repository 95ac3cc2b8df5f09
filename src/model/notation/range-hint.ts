import type { Model } from '../../kernel/model/model.js';
import type { IndexSum, IndexValues } from './index-expression.js';
import { formatName, type NamePattern } from './pattern.js';

/* Hints for an index that leaves its range. They use the author's variables, and hold for any n. */

/** The values that an index may take, from `least` to n + `beyondN`. */
interface IndexBounds {
  readonly least: number;
  readonly beyondN: number;
}

/** Returns a hint if one of the textbook's names does not exist because of a variable's value. */
export function nameRangeHint(
  name: NamePattern,
  values: IndexValues,
  { n, rounds }: Model,
): string | undefined {
  const [[j], [i]] = [name.lower, name.upper];
  if (i === undefined || rounds === 0) return undefined;

  const isFailureFree = (j?.valueIn(values) ?? 0) === 0;
  const beyondN = name.letter === 'α' && isFailureFree ? 0 : -1;
  const bound =
    brokenBound(i, { least: 0, beyondN }, values, n) ??
    (j && brokenBound(j, { least: 0, beyondN: -1 }, values, n));
  return bound && `${formatName(name)} exists only for ${bound}, so limit the range to that`;
}

/** Returns a hint if a process does not exist because of a variable's value. */
export function processRangeHint(
  index: IndexSum,
  values: IndexValues,
  { n }: Model,
  first: number,
): string | undefined {
  const bound = brokenBound(index, { least: first, beyondN: first - 1 }, values, n);
  return bound && `this process exists only for ${bound}, so limit the range to that`;
}

/** The bound that an index with a variable breaks, such as `i < n-1` for the process p_{i+1}. */
function brokenBound(
  index: IndexSum,
  { least, beyondN }: IndexBounds,
  values: IndexValues,
  n: number,
): string | undefined {
  if (index.variables.length === 0) return undefined;
  const [, subject = index.text, constant = '0'] = /^([a-z])([+-]\d+)$/.exec(index.text) ?? [];
  const offset = Number(constant);

  const value = index.valueIn(values);
  if (value < least) return `${subject} ≥ ${least - offset}`;
  if (value <= n + beyondN) return undefined;

  const excess = beyondN - offset;
  if (excess >= 0) return `${subject} ≤ n${excess === 0 ? '' : `+${excess}`}`;
  return `${subject} < n${excess === -1 ? '' : excess + 1}`;
}
