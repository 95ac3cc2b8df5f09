import type { PackedExecution } from '../model/packed-execution.js';
import { Difference } from './difference.js';
import { carries } from './problem.js';

/** One of two executions, in argument order. */
export type Side = 'first' | 'second';

/**
 * Why a process's views differ.
 * - `input`: its inputs differ.
 * - `only`: it hears from `sender` in only one execution.
 * - `told`: it hears from `sender`, whose views already differ.
 */
export type Cause =
  | { readonly kind: 'input' }
  | { readonly kind: 'only'; readonly sender: number; readonly side: Side }
  | { readonly kind: 'told'; readonly sender: number };

/** The first round after which a process's views differ (0 if its inputs do), and why. */
export interface FirstDifference {
  readonly round: number;
  readonly cause: Cause;
}

/**
 * Compares one process across two executions: where it is faulty, and where its views first differ.
 * A witness is correct in both executions and has the same view in both. Uniform agreement and
 * deadlines allow more witnesses (see `carries`).
 */
export interface ProcessComparison {
  readonly process: number;
  readonly faulty: Side | 'both' | undefined;
  readonly difference: FirstDifference | undefined;
  readonly witness: boolean;
}

/** Compares every process across two executions of the same model, starting with p0. */
export function compareEach(a: PackedExecution, b: PackedExecution): readonly ProcessComparison[] {
  return firstDifferences(a, b).map((difference, process) => {
    const [first, second] = [a.isFaulty(process), b.isFaulty(process)];
    const faulty = first && second ? 'both' : first ? 'first' : second ? 'second' : undefined;
    const round = difference?.round;
    const witness = carries(process, a, b, round) || carries(process, b, a, round);
    return { process, faulty, difference, witness };
  });
}

/** A process that has crashed in either execution has no view there, so it gains no difference. */
function firstDifferences(
  a: PackedExecution,
  b: PackedExecution,
): readonly (FirstDifference | undefined)[] {
  const { n, rounds } = a.model;
  const difference = new Difference(a.model);
  const found: (FirstDifference | undefined)[] = new Array(n).fill(undefined);
  const firstRound = difference.start(a, b);
  for (let p = 0; p < n; p++)
    if (difference.has(p)) found[p] = { round: 0, cause: { kind: 'input' } };
  for (let round = firstRound; round <= rounds; round++) {
    difference.step(a, b, round);
    for (let p = 0; p < n; p++) {
      const isNew = found[p] === undefined && difference.has(p);
      if (isNew && a.computes(p, round) && b.computes(p, round))
        found[p] = { round, cause: causeOf(a, b, p, round, found) };
    }
  }
  return found;
}

/** Prefers a missing message to a changed one, because it is the more direct explanation. */
function causeOf(
  a: PackedExecution,
  b: PackedExecution,
  p: number,
  round: number,
  found: readonly (FirstDifference | undefined)[],
): Cause {
  for (let sender = 0; sender < a.model.n; sender++) {
    const isHeard = a.hears(p, sender, round);
    if (isHeard !== b.hears(p, sender, round))
      return { kind: 'only', sender, side: isHeard ? 'first' : 'second' };
  }
  const sender = found.findIndex((it, q) => it && it.round < round && a.hears(p, q, round));
  return { kind: 'told', sender };
}
