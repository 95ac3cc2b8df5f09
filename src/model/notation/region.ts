import { LimitReached } from '../../support/work.js';

/*
 * Sets of values for variables, described by linear inequalities. They say how far a variable
 * reaches: in `A_{k-3}`, the k ends 3 after the last member of the family A. A region may contain
 * more than the values that it stands for, because each assignment is still tried.
 */

/** A sum, as the factor of each letter. The key `1` has the constant. */
export type LinearSum = Readonly<Record<string, number>>;

/** The values for which all these sums are at least 0. */
type Polyhedron = readonly LinearSum[];

/** A union of polyhedra. */
export type Region = readonly Polyhedron[];

export const EVERYWHERE: Region = [[]];

/** A larger union is replaced by the box around it. */
export const MAX_PARTS = 16;

/** Eliminating a variable can square the number of inequalities. */
const MAX_INEQUALITIES = 5000;

/** `a + factor · b` */
export function plus(a: LinearSum, b: LinearSum | number, factor = 1): LinearSum {
  const sum = { ...a };
  for (const [letter, own] of Object.entries(typeof b === 'number' ? { 1: b } : b)) {
    const total = (sum[letter] ?? 0) + factor * own;
    if (total === 0) delete sum[letter];
    else sum[letter] = total;
  }
  return sum;
}

/** The value of `a − b`, unless that depends on a letter. */
export function constantDifference(a: LinearSum, b: LinearSum): number | undefined {
  const { 1: constant = 0, ...letters } = plus(a, b, -1);
  return Object.keys(letters).length === 0 ? constant : undefined;
}

/** The region in which each of these sums is at most the next one. */
export function ascending(...sums: readonly (LinearSum | number)[]): Region {
  return [sums.slice(1).map((sum, i) => plus(plus({}, sum), sums[i]!, -1))];
}

/** Replaces letters with sums or numbers, all at once. */
export function substituted(
  region: Region,
  sums: Readonly<Record<string, LinearSum | number>>,
): Region {
  const replace = (sum: LinearSum): LinearSum =>
    Object.entries(sum).reduce(
      (total, [letter, factor]) => plus(total, sums[letter] ?? { [letter]: 1 }, factor),
      {},
    );
  return region.map((part) => part.map(replace));
}

/**
 * @param known the values of the model's letters, which a box around many parts needs
 * @throws LimitReached
 */
export function intersection(regions: readonly Region[], known: LinearSum): Region {
  const convex = regions.flatMap((it) => (it.length === 1 ? it[0]! : []));
  let parts: Region = [simplified(convex)].filter((it) => it !== undefined);
  for (const region of regions.filter((it) => it.length !== 1)) {
    const pairs = parts.flatMap((part) => region.map((other) => simplified([...part, ...other])));
    parts = pairs.filter((it) => it !== undefined);
    if (parts.length > MAX_PARTS) parts = boxAround(substituted(parts, known));
  }
  return parts;
}

/** The bounds of each letter, which make a region with a single part. @throws LimitReached */
export function boxAround(region: Region): Region {
  const letters = lettersIn(region.flat());
  const sides = letters.flatMap((letter) => {
    const [least, greatest] = boundsOf(letter, region);
    return [
      { [letter]: 1, 1: -least },
      { [letter]: -1, 1: greatest },
    ];
  });
  return isEmpty(region) ? [] : [sides.filter((it) => Number.isFinite(it[1]))];
}

/** @throws LimitReached */
export function isEmpty(region: Region): boolean {
  return region.every((part) => projected(part, undefined) === undefined);
}

/**
 * The least and the greatest value of a letter. Either may be infinite.
 * @throws LimitReached
 */
export function boundsOf(letter: string, region: Region): readonly [number, number] {
  let least = Number.POSITIVE_INFINITY;
  let greatest = Number.NEGATIVE_INFINITY;
  for (const part of region) {
    const sums = projected(part, letter);
    if (sums === undefined) continue;
    const constantAt = (factor: number): number =>
      sums.find((it) => it[letter] === factor)?.[1] ?? Number.POSITIVE_INFINITY;
    least = Math.min(least, -constantAt(1));
    greatest = Math.max(greatest, constantAt(-1));
  }
  return [least, greatest];
}

/** Eliminates all letters but one (Fourier and Motzkin). Returns undefined if no value is left. */
function projected(part: Polyhedron, kept: string | undefined): Polyhedron | undefined {
  const sums = simplified(part);
  if (sums === undefined) return undefined;
  const [next] = lettersIn(sums)
    .filter((letter) => letter !== kept)
    .map((letter) => {
      const lower = sums.filter((it) => it[letter]! > 0);
      const upper = sums.filter((it) => it[letter]! < 0);
      return { letter, lower, upper, pairs: lower.length * upper.length };
    })
    .sort((a, b) => a.pairs - b.pairs);
  if (next === undefined) return sums;
  const { letter, lower, upper, pairs } = next;
  if (pairs > MAX_INEQUALITIES) throw new LimitReached();
  const combined = lower.flatMap((a) =>
    upper.map((b) => plus(plus({}, a, -b[letter]!), b, a[letter]!)),
  );
  return projected([...sums.filter((it) => !it[letter]), ...combined], kept);
}

/**
 * Divides each inequality by its common factor, and keeps the strongest of parallel ones. Returns
 * undefined if one is false for all values.
 */
function simplified(part: Polyhedron): Polyhedron | undefined {
  const strongest = new Map<string, LinearSum>();
  for (const { 1: constant = 0, ...letters } of part) {
    const divisor = Object.values(letters).reduce(greatestCommonDivisor, 0);
    if (divisor === 0 && constant < 0) return undefined;
    if (divisor === 0) continue;
    const factors = Object.entries(letters).map(([letter, it]) => [letter, it / divisor] as const);
    const key = factors.sort().join();
    const least = Math.min(Math.floor(constant / divisor), strongest.get(key)?.[1] ?? Infinity);
    strongest.set(key, { ...Object.fromEntries(factors), 1: least });
  }
  return [...strongest.values()];
}

function greatestCommonDivisor(a: number, b: number): number {
  if (!Number.isSafeInteger(b)) throw new LimitReached();
  return b === 0 ? Math.abs(a) : greatestCommonDivisor(b, a % b);
}

function lettersIn(sums: Polyhedron): readonly string[] {
  return [...new Set(sums.flatMap(Object.keys))].filter((it) => it !== '1');
}
