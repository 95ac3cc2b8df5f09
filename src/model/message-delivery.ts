import type { Execution } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { PackedExecution } from '../kernel/model/packed-execution.js';
import type { Work } from '../support/work.js';

/** Which messages arrive in an execution. Rounds count from 1, and round 0 is the start. */
export interface MessageDelivery {
  readonly processes: readonly number[];
  readonly rounds: number;
  /** Whether a process is still running at the end of a round. */
  completes(process: number, round: number): boolean;
  arrives(sender: number, receiver: number, round: number): boolean;
}

/** A delivery that has listed its missing messages, so that several views can share that work. */
export interface ListedDelivery extends MessageDelivery {
  /** The senders that a running process misses, in order. A round's equal lists are one object. */
  missedBy(receiver: number, round: number): readonly number[];
}

export function deliveryOf(packed: PackedExecution): MessageDelivery {
  const { n, rounds } = packed.model;
  return {
    processes: Array.from({ length: n }, (_, p) => p),
    rounds,
    completes: (process, round) => packed.computes(process, round),
    arrives: (sender, receiver, round) => packed.hears(receiver, sender, round),
  };
}

const NOBODY: readonly number[] = [];

/**
 * Yields the number of rounds that are done.
 * @throws RangeError if the execution is not one of the model's
 */
export function* listedDelivery(model: Model, execution: Execution): Work<ListedDelivery> {
  const packed = new PackedExecution(model);
  const fault = packed.load(execution);
  if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
  const delivery = deliveryOf(packed);
  const missed = new Map<number, readonly (readonly number[])[]>();
  for (let round = 1; round <= model.rounds; round++) {
    missed.set(round, missedIn(delivery, round));
    yield round;
  }
  return { ...delivery, missedBy: (receiver, round) => missed.get(round)?.[receiver] ?? NOBODY };
}

function missedIn(
  { processes, completes, arrives }: MessageDelivery,
  round: number,
): readonly (readonly number[])[] {
  // Everybody misses a process that crashed earlier, so only the others can make two lists differ.
  const sending = processes.filter((sender) => completes(sender, round - 1));
  const lists = new Map<string, readonly number[]>();
  return processes.map((receiver) => {
    if (!completes(receiver, round)) return NOBODY;
    const isMissed = (sender: number): boolean =>
      sender !== receiver && !arrives(sender, receiver, round);
    const key = sending.filter(isMissed).join();
    const list = lists.get(key) ?? processes.filter(isMissed);
    lists.set(key, list);
    return list;
  });
}
