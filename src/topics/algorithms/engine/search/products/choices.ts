/** One of the adversary's options. Its `cost` counts faulty processes or lost messages. */
export interface Costed {
  readonly cost: number;
  /** 1 if a process becomes faulty, in a model that limits this per round. */
  readonly onset?: number;
}

/** The limits on the total `cost` and the total `onset` of the picked options. */
export interface ChoiceBounds {
  readonly cost: number;
  readonly onsets?: number;
  /** Whether the order of the picks from adjacent, identical lists does not matter. */
  readonly isSymmetric: boolean;
}

/**
 * Every way to pick one option from each list within the bounds, first options first. The first
 * list varies fastest, so that a counterexample singles out p0, as the proof does. The array that
 * it yields is reused.
 */
export function* choicesWithin<T extends Costed>(
  lists: readonly (readonly T[])[],
  { cost, onsets = Number.POSITIVE_INFINITY, isSymmetric }: ChoiceBounds,
): Generator<readonly T[]> {
  const n = lists.length;
  const picked: T[] = new Array(n);
  const indexes: number[] = new Array(n).fill(-1);
  const minCosts = lists.map((list) => list.reduce((min, it) => Math.min(min, it.cost), cost + 1));
  // Entry p is what is left after pick p, once the cheapest option of every list is paid for.
  const slack: number[] = new Array(n + 1).fill(minCosts.reduce((left, it) => left - it, cost));
  const onsetsLeft: number[] = new Array(n + 1).fill(onsets);
  for (let p = n - 1; p < n; ) {
    const option = lists[p]![++indexes[p]!];
    if (option === undefined) {
      p++;
      continue;
    }
    slack[p] = slack[p + 1]! - option.cost + minCosts[p]!;
    onsetsLeft[p] = onsetsLeft[p + 1]! - (option.onset ?? 0);
    if (slack[p]! < 0 || onsetsLeft[p]! < 0) continue;
    picked[p] = option;
    if (p === 0) yield picked;
    else indexes[--p] = isSymmetric && lists[p] === lists[p + 1] ? indexes[p + 1]! - 1 : -1;
  }
}
