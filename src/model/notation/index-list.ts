import type { IndexSum } from './index-expression.js';
import type { IndexRange } from './pattern.js';
import { constantDifference } from './region.js';

/*
 * Lists such as `1, 2, …, n`, of a clause's values or of processes. Each is read into ranges that
 * count up. The terms next to an ellipsis give its direction, and become part of its range, because
 * the range may end before them.
 */

export interface ListedRange extends IndexRange {
  /** Set for an ellipsis whose direction no second term has given. It is taken to count up. */
  readonly hasOneTerm?: boolean;
}

/** Adds a single term. After `n, …, 2`, the term 1 shows that the ellipsis counts down. */
export function addTerm(list: ListedRange[], term: IndexSum): void {
  const { from, to, hasOneTerm } = list.at(-1) ?? {};
  const countsDown = hasOneTerm && difference(term, to!) === -1 && !isAscending(from!, to!);
  if (countsDown) list.pop();
  list.push({ from: term, to: countsDown ? from : undefined });
}

/** Adds `last, …, end`. */
export function addEllipsis(list: ListedRange[], last: IndexSum, end: IndexSum): void {
  const step = stepTo(list, last) === -1 && !((difference(end, last) ?? 0) > 0) ? -1 : 1;
  let first = last;
  while (stepTo(list, first) === step) first = list.pop()!.from;
  list.push(
    step === 1 ? { from: first, to: end, hasOneTerm: first === last } : { from: end, to: first },
  );
}

/** By how much `next` exceeds the single term that ends the list, if that is a constant. */
export function stepTo(list: readonly ListedRange[], next: IndexSum): number | undefined {
  const term = list.at(-1);
  return term && !term.to ? difference(next, term.from) : undefined;
}

/** A range from a number to a letter, such as `1, …, k`, is meant to count up too. */
function isAscending(from: IndexSum, to: IndexSum): boolean {
  const length = difference(to, from);
  return length === undefined ? constantDifference(from.sum, {}) !== undefined : length >= 0;
}

function difference(a: IndexSum, b: IndexSum): number | undefined {
  return constantDifference(a.sum, b.sum);
}
