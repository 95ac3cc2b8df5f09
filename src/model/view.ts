import type { Execution, Value } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { groupBy } from '../support/collections/groups.js';
import { runToEnd } from '../support/work.js';
import { CausalPast } from './causal-past.js';
import { type ListedDelivery, listedDelivery } from './message-delivery.js';

/**
 * α|p, the view of process p in a valid execution α: its input and, in each round, the messages
 * that it receives. A message holds all that its sender knows, which is some inputs and who has
 * missed whose messages.
 */
export function viewOf(
  model: Model,
  execution: Execution,
  p: number,
  delivery: ListedDelivery = runToEnd(listedDelivery(model, execution)),
): View {
  const inputOf = (process: number): Value => execution.inputs[process]!;
  const past = new CausalPast(delivery, p);
  const news = statesByArrival(past);
  const rounds: RoundOfView[] = [];
  for (let round = 1; round <= past.lastRound; round++) {
    const states = news.get(round) ?? [];
    const heardOf = states.find((it) => it.round === 0)?.processes ?? [];
    rounds.push({
      round,
      hears: delivery.processes.filter((sender) => delivery.arrives(sender, p, round)),
      misses: [...delivery.missedBy(p, round)],
      inputs: heardOf.map((process) => ({ process, input: inputOf(process) })),
      learns: states.flatMap((it) => missesIn(it, delivery)),
    });
  }
  return { process: p, input: inputOf(p), rounds };
}

/**
 * α|p, the view of process p in execution α, as plain data.
 * Two views are deeply equal exactly when the process cannot distinguish the executions.
 *
 * Each message holds its sender's whole view, so a view that is written out is exponentially large.
 * This value lists every fact only once, in the round in which the process learns it. It has
 * nothing that the process cannot see, such as why a message is missing.
 */
export interface View {
  readonly process: number;
  readonly input: Value;
  /** The rounds that the process completes, starting with round 1. */
  readonly rounds: readonly RoundOfView[];
}

/** What a process finds out in one round. Lists of processes are in increasing order. */
export interface RoundOfView {
  readonly round: number;
  /** The other processes whose messages arrive. */
  readonly hears: readonly number[];
  /** The other processes whose messages do not arrive. */
  readonly misses: readonly number[];
  /** The inputs that the process learns for the first time. */
  readonly inputs: readonly { readonly process: number; readonly input: Value }[];
  /** What it learns for the first time about messages that other processes have missed. */
  readonly learns: readonly MissedMessages[];
}

/** In `round`, each of `processes` received every message except those from `missed`. */
export interface MissedMessages {
  readonly round: number;
  readonly processes: readonly number[];
  readonly missed: readonly number[];
}

/** The states of some processes after `round`, all of which reach the viewer in round `arrival`. */
interface States {
  readonly processes: readonly number[];
  readonly round: number;
  readonly arrival: number | undefined;
}

function statesByArrival(past: CausalPast): ReadonlyMap<number | undefined, readonly States[]> {
  const others = past.delivery.processes.filter((it) => it !== past.process);
  const all: States[] = [];
  for (let round = 0; round < past.lastRound; round++)
    for (const [arrival, processes] of groupBy(others, (it) => past.arrivalOf(it, round)))
      all.push({ processes, round, arrival });
  return groupBy(all, (it) => it.arrival);
}

function missesIn(
  { processes, round }: States,
  delivery: ListedDelivery,
): readonly MissedMessages[] {
  const bySenders = groupBy(processes, (it) => delivery.missedBy(it, round));
  return [...bySenders]
    .filter(([missed]) => missed.length > 0)
    .map(([missed, receivers]) => ({ round, processes: receivers, missed: [...missed] }));
}
