import type { IndexSum } from './index-expression.js';
import type { IndexRange } from './pattern.js';
import { constantDifference } from './region.js';

/*
 * Lists such as `1, 2, …, n`, of a clause's values, of processes or of rounds. Each is read into
 * ranges that count up. The consecutive terms next to an ellipsis give its direction, and become
 * part of its range, because the range may end before them.
 */

/** Takes the tokens of one kind of list. */
export interface ListTokens {
  readonly term: () => IndexSum;
  /** Takes the sign of a range, if one follows. */
  readonly rangeSign: () => string | undefined;
  /** Takes a comma, if one follows and the list goes on after it. */
  readonly comma: () => boolean;
  /**
   * Whether `from, …, to` counts down although no second term says so. A list without this test
   * counts up by default, and lets a further term reverse `from..to` too.
   */
  readonly countsDown?: (from: IndexSum, to: IndexSum) => boolean;
}

interface ListedRange extends IndexRange {
  /** For an ellipsis, by how much the term after it must differ to become its new end. */
  readonly step?: 1 | -1;
}

export function parseList({ term, rangeSign, comma, countsDown }: ListTokens): IndexRange[] {
  const list: ListedRange[] = [];
  do {
    const from = term();
    const sign = rangeSign()?.trim();
    if (sign === undefined) addTerm(list, from, countsDown === undefined);
    else if (sign === '..' || sign === 'to') list.push({ from, to: term(), hasOneTerm: true });
    else addEllipsis(list, from, term());
  } while (comma());
  return list.map(({ step, ...range }) =>
    step && range.hasOneTerm && countsDown?.(range.from, range.to!)
      ? { ...range, from: range.to!, to: range.from, isReversed: true }
      : range,
  );
}

function addTerm(list: ListedRange[], term: IndexSum, extendsAnyRange: boolean): void {
  const last = list.at(-1);
  const longer = last?.to && (last.step || extendsAnyRange) && extended(last, term);
  if (longer) list.pop();
  list.push(longer || { from: term });
}

/** An ellipsis that goes on to the term after it, as in `1, …, n-1, n` and `n, …, 2, 1`. */
function extended(range: ListedRange, term: IndexSum): ListedRange | undefined {
  const { from, to = from, step, hasOneTerm } = range;
  if (step === -1) return difference(term, from) === -1 ? { ...range, from: term } : undefined;
  if (step === 1 && difference(term, to) === 1 && (difference(to, from) ?? 0) >= 0)
    return { ...range, to: term, hasOneTerm: false };
  const isDown = hasOneTerm && difference(term, to) === -1 && !isAscending(from, to);
  return isDown ? { ...range, from: term, to: from, step: -1, hasOneTerm: false } : undefined;
}

/** Adds `last, …, end`. */
function addEllipsis(list: ListedRange[], last: IndexSum, end: IndexSum): void {
  const written = stepTo(list, last) ?? 1;
  const skip = Math.abs(written) !== 1 && { skipsFrom: list.at(-1)!.from };
  const step = written === -1 && !((difference(end, last) ?? 0) > 0) ? -1 : 1;
  let first = last;
  while (stepTo(list, first) === step) first = list.pop()!.from;
  const [from, to] = step === 1 ? [first, end] : [end, first];
  list.push({ from, to, step, hasOneTerm: first === last, ...skip });
}

/** By how much `next` exceeds the single term that ends the list, if that is a constant. */
function stepTo(list: readonly ListedRange[], next: IndexSum): number | undefined {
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
