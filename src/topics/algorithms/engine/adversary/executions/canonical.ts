import type { Crash, Execution } from '../../../../../kernel/model/execution.js';
import type { Model } from '../../../../../kernel/model/model.js';
import { allInputs } from '../../../../../model/failures/every-execution.js';
import { binomial } from '../../../../../support/collections/binomial.js';

/*
 * Two failure patterns can be indistinguishable to every process that matters. A final message to a
 * process that takes no step in that round is never seen. A crash that reaches all running
 * processes looks to them like a crash one round later that reaches none (or, in the last round,
 * like no crash). In that case the process takes one more step, and no less is required of it.
 * So an algorithm that violates a property in any execution also violates it in a
 * canonical one: each crash reaches some or none, but not all, of the processes that take their
 * step in its round, and no others.
 */

/** Lazily yields all canonical executions of a model, fewest crashes first. */
export function* canonicalExecutions(model: Model): Generator<Execution> {
  const { n, f, rounds = f, values = 2 } = model;
  const all = Array.from({ length: n }, (_, p) => p);
  for (let crashes = 0; crashes <= f; crashes++) {
    for (const pattern of patterns(all, 1, rounds, crashes)) {
      for (const inputs of allInputs(n, values)) yield { inputs, crashes: pattern };
    }
  }
}

/** The number of canonical executions. */
export function countCanonical({ n, f, rounds = f, values = 2 }: Model): bigint {
  let count = 0n;
  for (let crashes = 0; crashes <= f; crashes++)
    count += countPatterns(n, 1, rounds, crashes, new Map());
  return count * BigInt(values) ** BigInt(n);
}

/**
 * The other processes that take a step in the round of `crash`, so its last messages matter to
 * them.
 */
export function activeReceivers({ inputs, crashes }: Execution, crash: Crash): readonly number[] {
  const crashed = new Set(
    crashes.filter((other) => other.round <= crash.round).map((other) => other.process),
  );
  return [...inputs.keys()].filter((p) => !crashed.has(p));
}

/** All ways for exactly `left` of `alive` to crash in `round` or later. */
function* patterns(
  alive: readonly number[],
  round: number,
  rounds: number,
  left: number,
): Generator<readonly Crash[]> {
  if (left === 0) yield [];
  else if (round <= rounds) {
    for (let now = 0; now <= left; now++) {
      for (const crashing of subsetsOfSize(alive, now))
        yield* patternsWith(crashing, alive, round, rounds, left - now);
    }
  }
}

/** The failure patterns in which exactly the processes in `crashing` crash in `round`. */
function* patternsWith(
  crashing: readonly number[],
  alive: readonly number[],
  round: number,
  rounds: number,
  left: number,
) {
  const others = alive.filter((p) => !crashing.includes(p));
  for (const later of patterns(others, round + 1, rounds, left)) {
    for (const crashes of partialDeliveries(crashing, round, others)) yield [...crashes, ...later];
  }
}

function countPatterns(
  alive: number,
  round: number,
  rounds: number,
  left: number,
  known: Map<string, bigint>,
): bigint {
  if (left === 0) return 1n;
  if (round > rounds) return 0n;
  const key = `${alive} ${round} ${left}`;
  const before = known.get(key);
  if (before !== undefined) return before;
  let count = 0n;
  for (let now = 0; now <= Math.min(left, alive); now++) {
    const reaches = (1n << BigInt(alive - now)) - 1n;
    count +=
      binomial(alive, now) *
      reaches ** BigInt(now) *
      countPatterns(alive - now, round + 1, rounds, left - now, known);
  }
  known.set(key, count);
  return count;
}

/** All ways for each process in `crashing` to reach a proper subset of the others. */
function* partialDeliveries(
  crashing: readonly number[],
  round: number,
  others: readonly number[],
): Generator<readonly Crash[]> {
  const [process, ...rest] = crashing;
  if (process === undefined) yield [];
  else {
    for (const more of partialDeliveries(rest, round, others)) {
      for (let size = 0; size < others.length; size++) {
        for (const reaches of subsetsOfSize(others, size))
          yield [{ process, round, reaches }, ...more];
      }
    }
  }
}

function* subsetsOfSize(set: readonly number[], size: number): Generator<readonly number[]> {
  if (size === 0) yield [];
  else {
    for (let i = 0; i + size <= set.length; i++) {
      for (const rest of subsetsOfSize(set.slice(i + 1), size - 1)) yield [set[i]!, ...rest];
    }
  }
}
