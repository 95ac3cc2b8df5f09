import type { Model } from '../../../kernel/model/model.js';
import { binomial } from '../../../support/collections/binomial.js';

/*
 * Formulas for the numbers of states, facets and views. A state holds the views of the processes
 * that have not crashed. It arises from exactly one previous state, one set of survivors and, for
 * each crashing process, one non-empty set of survivors that it reaches. (Reaching none counts as a
 * crash in the previous round that reaches all.) A facet is a state after the last round, and a
 * view is a process of the previous round's state.
 */

/** The number of states after `round`, indexed by the number of remaining processes. */
export function stateCounts({ n, f }: Model, round: number): readonly bigint[] {
  let counts = Array.from({ length: n + 1 }, (_, size) =>
    size >= n - f ? binomial(n, size) << BigInt(size) : 0n,
  );
  for (let k = 0; k < round; k++) {
    counts = counts.map((_, left) =>
      left < n - f
        ? 0n
        : sum(counts.map((count, size) => (size < left ? 0n : count * survivalCount(size, left)))),
    );
  }
  return counts;
}

export function facetCount(model: Model): bigint {
  return model.rounds === 0
    ? BigInt(model.values ?? 2) ** BigInt(model.n)
    : sum(stateCounts(model, model.rounds));
}

export function viewCount(model: Model): bigint {
  if (model.rounds === 0) return BigInt((model.values ?? 2) * model.n);
  return sum(stateCounts(model, model.rounds - 1).map((count, size) => count * BigInt(size)));
}

/**
 * The number of ways for `left` of `size` processes to survive a round while each of the others
 * reaches at least one of them.
 */
export function survivalCount(size: number, left: number): bigint {
  return binomial(size, left) * ((1n << BigInt(left)) - 1n) ** BigInt(size - left);
}

/**
 * The number of canonical executions. Messages to processes that crash in the same round or earlier
 * are ignored. A crash that reaches all other processes counts as a crash one round later that
 * reaches none, except in the last round, where it makes the process faulty.
 */
export function executionCount({ n, f, rounds, values = 2 }: Model): bigint {
  let counts = new Map([[n, BigInt(values) ** BigInt(n)]]);
  for (let round = 1; round <= rounds; round++) {
    const next = new Map<number, bigint>();
    for (const [size, count] of counts) {
      for (let left = n - f; left <= size; left++) {
        const reaches = (1n << BigInt(left)) - (round < rounds ? 1n : 0n);
        next.set(
          left,
          (next.get(left) ?? 0n) + count * binomial(size, left) * reaches ** BigInt(size - left),
        );
      }
    }
    counts = next;
  }
  return sum([...counts.values()]);
}

export function sum(numbers: readonly bigint[]): bigint {
  return numbers.reduce((total, number) => total + number, 0n);
}

/** The numbers of facets and views in a part of the similarity graph. */
export interface Extent {
  readonly facets: bigint;
  readonly views: bigint;
}
