import type { Execution, Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { binomial } from '../../support/collections/binomial.js';
import { failuresOf } from './failure-kinds.js';
import {
  type Fates,
  fatesOf,
  isRunning,
  type ProcessFate,
  type ProcessStatus,
  type RoundEvents,
  statusesIn,
  withRound,
} from './fate.js';

/*
 * Enumerates the executions of an adversary that forges nothing. Any two differ in an input, in the
 * round in which a process becomes faulty or crashes, or in a message to a process that takes a
 * step. A fate is what happens to one process in one round (`model/failures/fate.ts`).
 */

/** All executions of a model, including those that only a custom property distinguishes. */
export function* everyExecution(model: Model, fates: Fates): Generator<Execution> {
  for (const inputs of allInputs(model.n, model.values ?? 2))
    yield* continuations(model, fates, { inputs, crashes: [] }, 0);
}

/** All continuations after `done` rounds. `past` has no later failures. */
export function* continuations(
  model: Model,
  fates: Fates,
  past: Execution,
  done: number,
): Generator<Execution> {
  if (done === model.rounds) return yield past;
  for (const events of everyRound(model, fates, statusesIn(past), done + 1))
    yield* continuations(model, fates, withRound(model, past, events), done + 1);
}

/** Everything that the adversary can do in one round, the mildest first. */
export function* everyRound(
  model: Model,
  fates: Fates,
  before: readonly ProcessStatus[],
  round: number,
): Generator<RoundEvents> {
  const { mostAtOnce, mostFailing, mostLost } = failuresOf(model);
  // `mostFailing` limits the faulty processes in total, and `mostAtOnce` the new ones per round.
  const budget = mostFailing(model) - before.filter((it) => it !== 'correct').length;
  const choices = before.map((status) => fatesOf(fates, status, round));
  for (const chosen of assignments(choices, before, Math.min(mostAtOnce, budget))) {
    if (isRepeated(chosen, choices)) continue;
    for (const lost of subsets(losableIn(model, chosen), mostLost(model))) {
      const isLost = (from: number, to: number) => lost.includes(from * model.n + to);
      yield { round, before, fates: chosen, isLost };
    }
  }
}

/** Every way to pick a fate for each process, with up to `budget` newly faulty processes. */
function* assignments(
  choices: readonly (readonly ProcessFate[])[],
  before: readonly ProcessStatus[],
  budget: number,
  p = 0,
): Generator<readonly ProcessFate[]> {
  if (p === choices.length) return yield [];
  for (const fate of choices[p]!) {
    const left = budget - Number(before[p] === 'correct' && fate.status !== 'correct');
    if (left >= 0)
      for (const rest of assignments(choices, before, left, p + 1)) yield [fate, ...rest];
  }
}

/** If no process takes a step, all ways to crash are the same, so only the first one counts. */
function isRepeated(
  chosen: readonly ProcessFate[],
  choices: readonly (readonly ProcessFate[])[],
): boolean {
  return (
    chosen.every(({ status }) => status === 'crashed') &&
    chosen.some((fate, p) => fate !== choices[p]!.find(({ status }) => status === 'crashed'))
  );
}

/** The messages that may be lost. The message from p to q has the number n·p + q. */
function losableIn(model: Model, fates: readonly ProcessFate[]): readonly number[] {
  return fates.flatMap((sender, from) =>
    fates.flatMap((receiver, to) =>
      from !== to && mayLose(model, sender, receiver) ? [from * model.n + to] : [],
    ),
  );
}

function mayLose(model: Model, sender: ProcessFate, { status }: ProcessFate): boolean {
  if (!isRunning(status)) return false;
  if (!isRunning(sender.status)) return sender.delivers === 'some';
  return failuresOf(model).lossOf(sender.status !== 'correct', status !== 'correct') !== undefined;
}

/** The subsets with at most `maxSize` items. */
function* subsets<T>(all: readonly T[], maxSize: number, from = 0): Generator<readonly T[]> {
  yield [];
  for (let i = from; i < all.length && maxSize > 0; i++)
    for (const rest of subsets(all, maxSize - 1, i + 1)) yield [all[i]!, ...rest];
}

/**
 * The number of executions that `everyExecution` yields, or undefined if counting is too slow. It
 * assumes that a process can fail in the same ways whether or not it is already faulty.
 */
export function countExecutions(model: Model, fates: Fates): bigint | undefined {
  const { n, rounds, values = 2 } = model;
  if (n > 12 || rounds > 40) return undefined;
  const { mostAtOnce, mostFailing } = failuresOf(model);
  const cache = new Map<string, bigint>();
  return BigInt(values) ** BigInt(n) * count(1, n, 0);

  /**
   * The number of ways to continue from `round`, with this many correct processes and this many
   * that are faulty but still running. Each term picks the newly faulty processes, the faulty ones
   * that survive the round (`omitters`), how each of the rest crashes, and the lost messages.
   */
  function count(round: number, correct: number, omitting: number): bigint {
    const key = `${round} ${correct} ${omitting}`;
    if (round > rounds || cache.has(key)) return cache.get(key) ?? 1n;
    const possibleFates = fates('correct', round);
    const mayOmit = possibleFates.some(({ status }) => status === 'omitting');
    let sum = 0n;
    for (
      let newlyFaulty = 0;
      newlyFaulty <= Math.min(mostAtOnce, mostFailing(model) - (n - correct));
      newlyFaulty++
    )
      for (let omitters = 0; omitters <= (mayOmit ? omitting + newlyFaulty : 0); omitters++)
        sum +=
          binomial(correct, newlyFaulty) *
          binomial(omitting + newlyFaulty, omitters) *
          countCrashes(possibleFates, correct - newlyFaulty + omitters) **
            BigInt(omitting + newlyFaulty - omitters) *
          countLosses(model, correct - newlyFaulty, omitters) *
          count(round + 1, correct - newlyFaulty, omitters);
    cache.set(key, sum);
    return sum;
  }
}

/** The number of ways in which one process can crash while `receivers` processes take a step. */
function countCrashes(fates: readonly ProcessFate[], receivers: number): bigint {
  const crashes = fates.filter(({ status }) => status === 'crashed');
  if (receivers === 0) return crashes.length === 0 ? 0n : 1n;
  return crashes.reduce(
    (sum, it) => sum + (it.delivers === 'some' ? 1n << BigInt(receivers) : 1n),
    0n,
  );
}

/** The number of ways to lose messages between the processes that take a step. */
function countLosses(model: Model, correct: number, omitting: number): bigint {
  const { lossOf, mostLost } = failuresOf(model);
  // `lossOf(isSenderFaulty, isReceiverFaulty)` is undefined if such a message cannot be lost.
  const pairs = [
    lossOf(false, false) && correct * (correct - 1),
    lossOf(false, true) && correct * omitting,
    lossOf(true, false) && omitting * correct,
    lossOf(true, true) && omitting * (omitting - 1),
  ];
  const losable = pairs.reduce<number>((sum, it = 0) => sum + it, 0);
  if (losable <= mostLost(model)) return 1n << BigInt(losable);
  let sets = 0n;
  for (let lost = 0; lost <= mostLost(model); lost++) sets += binomial(losable, lost);
  return sets;
}

/**
 * All input vectors for `n` processes. The first input varies fastest and high values come first,
 * so that counterexamples resemble those of the proof, in which p0 has input 0 and fails.
 */
export function* allInputs(n: number, values: number): Generator<readonly Value[]> {
  if (n === 0) yield [];
  else
    for (const others of allInputs(n - 1, values))
      for (let value = values - 1; value >= 0; value--) yield [value, ...others];
}
