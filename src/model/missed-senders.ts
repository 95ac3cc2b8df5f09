import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { PackedExecution } from '../kernel/model/packed-execution.js';
import type { Work } from '../support/work.js';

/**
 * Entry [k][p] has the other processes that p does not hear from in round k, in increasing order.
 * It is undefined once p has crashed, and empty for k = 0. A round's equal sets are one object.
 */
export type MissedSenders = readonly (readonly (ReadonlySet<number> | undefined)[])[];

/**
 * Yields the number of rounds that are done.
 * @throws RangeError if the execution is not one of the model's
 */
export function* missedSenders(model: Model, execution: Execution): Work<MissedSenders> {
  const packed = new PackedExecution(model);
  const fault = packed.load(execution);
  if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
  const all = [...execution.inputs.keys()];
  const rounds: MissedSenders[number][] = [new Array(model.n).fill(new Set())];
  for (let round = 1; round <= model.rounds; round++) {
    // Everybody misses a process that crashed earlier, so only the others can make two sets differ.
    const sending = all.filter((q) => rounds[round - 1]![q]);
    const sets = new Map<string, ReadonlySet<number>>();
    const missedBy = (p: number): ReadonlySet<number> => {
      const isMissed = (q: number): boolean => q !== p && !packed.reaches(q, p, round);
      const key = sending.filter(isMissed).join();
      if (!sets.has(key)) sets.set(key, new Set(all.filter(isMissed)));
      return sets.get(key)!;
    };
    rounds.push(all.map((p) => (packed.computes(p, round) ? missedBy(p) : undefined)));
    yield round;
  }
  return rounds;
}
