import { binomial } from '../../collections/binomial.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isByzantine, isCleanCrash } from '../../lower-bound/failures/adversary.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { faultyIn, withFailures } from '../../lower-bound/failures/omissions.js';
import { allInputs } from './canonical.js';

/*
 * Enumerates executions for any failure model. Any two differ in an input, in the round in which a
 * process becomes faulty or crashes, or in a message to a process that takes a step.
 */

/** All executions of a model, including those that only a custom property distinguishes. */
export function* everyExecution(model: Model): Generator<Execution> {
  for (const inputs of allInputs(model.n, model.values ?? 2))
    yield* continuations(model, { inputs, crashes: [] }, 0);
}

/** All continuations after `done` rounds. `past` has no later failures. */
export function* continuations(model: Model, past: Execution, done: number): Generator<Execution> {
  if (done === model.rounds) return yield past;
  const { mostAtOnce, mostFailing, omits } = failuresOf(model);
  const before = faultyIn(past);
  const running = [...past.inputs.keys()].filter((p) =>
    past.crashes.every((it) => it.process !== p),
  );
  const correct = running.filter((p) => !before.has(p));
  for (const failing of subsets(correct, Math.min(mostAtOnce, mostFailing(model) - before.size))) {
    const faulty = running.filter((p) => before.has(p) || failing.includes(p));
    for (const crashing of omits.length === 0 ? [faulty] : subsets(faulty, faulty.length))
      for (const next of rounds(model, past, done + 1, { running, faulty, failing, crashing }))
        yield* continuations(model, next, done + 1);
  }
}

/** The processes that send in a round, and which of them are faulty, become faulty, or crash. */
type Roles = Readonly<Record<'running' | 'faulty' | 'failing' | 'crashing', readonly number[]>>;

function* rounds(model: Model, past: Execution, round: number, roles: Roles): Generator<Execution> {
  const { running, faulty, failing, crashing } = roles;
  const { lossOf, mostLost, omits } = failuresOf(model);
  const going = running.filter((p) => !crashing.includes(p));
  if (isCleanCrash(model)) {
    for (const silent of subsets(crashing, going.length === 0 ? 0 : crashing.length)) {
      const crashes = crashing.map((process) => {
        const others = [...past.inputs.keys()].filter((p) => p !== process);
        return { process, round, reaches: silent.includes(process) ? [] : others };
      });
      yield { inputs: past.inputs, crashes: [...past.crashes, ...crashes] };
    }
    return;
  }
  const losable = running.flatMap((from) =>
    going.flatMap((to) => {
      const kind = crashing.includes(from)
        ? 'crash'
        : lossOf(faulty.includes(from), faulty.includes(to));
      const [process, peer] = kind === 'receive' ? [to, from] : [from, to];
      return from === to || kind === undefined ? [] : [{ process, kind, peer }];
    }),
  );
  for (const lost of subsets(losable, mostLost(model))) {
    const peersOf = (process: number, kind: string) =>
      lost.filter((it) => it.process === process && it.kind === kind).map((it) => it.peer);
    const crashes = crashing.map((process) => {
      const missing = peersOf(process, 'crash');
      return { process, round, reaches: going.filter((p) => !missing.includes(p)) };
    });
    const omissions = going.flatMap((process) => {
      const all = omits.map((kind) => ({ process, round, kind, peers: peersOf(process, kind) }));
      const losing = all.filter(({ peers }) => peers.length > 0);
      return losing.length === 0 && failing.includes(process) ? all.slice(0, 1) : losing;
    });
    yield withFailures(
      past.inputs,
      [...past.crashes, ...crashes],
      [...(past.omissions ?? []), ...omissions],
    );
  }
}

/** The subsets with at most `most` items. */
export function* subsets<T>(all: readonly T[], most: number, from = 0): Generator<readonly T[]> {
  yield [];
  for (let i = from; i < all.length && most > 0; i++)
    for (const rest of subsets(all, most - 1, i + 1)) yield [all[i]!, ...rest];
}

/**
 * The number of executions that `everyExecution` yields. Undefined if counting is too slow, and for
 * Byzantine failures, whose executions depend on the algorithm and cannot be enumerated here.
 */
export function countExecutions(model: Model): bigint | undefined {
  const { n, values = 2 } = model;
  if (isByzantine(model) || n > 12 || model.rounds > 40) return undefined;
  const { mostAtOnce, mostFailing, omits } = failuresOf(model);
  const known = new Map<string, bigint>();
  return BigInt(values) ** BigInt(n) * count(model.rounds, n, 0);

  function count(left: number, correct: number, omitting: number): bigint {
    const key = `${left} ${correct} ${omitting}`;
    if (left === 0 || known.has(key)) return known.get(key) ?? 1n;
    let sum = 0n;
    for (let k = 0; k <= Math.min(mostAtOnce, mostFailing(model) - (n - correct)); k++)
      for (let going = 0; going <= (omits.length === 0 ? 0 : omitting + k); going++)
        sum +=
          binomial(correct, k) *
          binomial(omitting + k, going) *
          countLosses(model, correct - k, going, omitting + k - going) *
          count(left - 1, correct - k, going);
    known.set(key, sum);
    return sum;
  }
}

function countLosses(model: Model, correct: number, omitting: number, crashing: number): bigint {
  if (isCleanCrash(model)) return correct === 0 ? 1n : 1n << BigInt(crashing);
  const { lossOf, mostLost } = failuresOf(model);
  const pairs = [
    lossOf(false, false) && correct * (correct - 1),
    lossOf(false, true) && correct * omitting,
    lossOf(true, false) && omitting * correct,
    lossOf(true, true) && omitting * (omitting - 1),
  ];
  const losable = pairs.reduce<number>((sum, it = 0) => sum + it, crashing * (correct + omitting));
  if (losable <= mostLost(model)) return 1n << BigInt(losable);
  let sets = 0n;
  for (let lost = 0; lost <= mostLost(model); lost++) sets += binomial(losable, lost);
  return sets;
}

/** True if all executions can be run one by one within about a minute. */
export function isEnumerable(model: Model): boolean {
  return (countExecutions(model) ?? Number.POSITIVE_INFINITY) <= 1_000_000;
}
