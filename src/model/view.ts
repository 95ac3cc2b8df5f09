import type { Execution, Value } from '../kernel/model/execution.js';
import type { Model } from '../kernel/model/model.js';
import { groupBy } from '../support/collections/groups.js';
import { runToEnd } from '../support/work.js';
import { type MissedSenders, missedSenders } from './missed-senders.js';

/**
 * α|p, the view of process p in execution α: its input, and the messages that it receives.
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

/**
 * α|p for a valid execution α.
 * @param missed the execution's missed messages, if several views are to share that work
 */
export function viewOf(
  model: Model,
  execution: Execution,
  p: number,
  missed: MissedSenders = runToEnd(missedSenders(model, execution)),
): View {
  const { inputs } = execution;
  const others = [...inputs.keys()].filter((q) => q !== p);
  const arrivals = arrivalsAt(p, missed);
  const states = arrivals.flatMap((arrival, after) =>
    [...groupBy(others, (q) => arrival[q])].map(([arrives, of]) => ({ of, after, arrives })),
  );
  const news = groupBy(states, (it) => it.arrives);
  const rounds = arrivals.slice(1).map((_, i): RoundOfView => {
    const round = i + 1;
    const misses = missed[round]![p]!;
    const newStates = news.get(round) ?? [];
    const heardOf = newStates.find((it) => it.after === 0)?.of ?? [];
    return {
      round,
      hears: others.filter((q) => !misses.has(q)),
      misses: [...misses],
      inputs: heardOf.map((q) => ({ process: q, input: inputs[q]! })),
      learns: newStates.flatMap(({ of, after }) => missesOf(of, after, missed)),
    };
  });
  return { process: p, input: inputs[p]!, rounds };
}

/**
 * The causal past of p. Entry [k][q] is the round in which q's state after round k first reaches p,
 * if it ever does. It gets there inside the next state of q, or of a process that hears from q.
 */
function arrivalsAt(p: number, missed: MissedSenders): readonly (number | undefined)[][] {
  const all = [...missed[0]!.keys()];
  const arrivals: (number | undefined)[][] = [];
  for (let k = missed.findLastIndex((it) => it[p]); k >= 0; k--) {
    const next = arrivals[0] ?? [];
    const carriers = all.filter((q) => next[q] !== undefined).sort((a, b) => next[a]! - next[b]!);
    const arrivalOf = (q: number): number | undefined => {
      const fastest = missed[k]![q] && carriers.find((it) => !missed[k + 1]![it]!.has(q));
      return fastest === undefined ? undefined : next[fastest];
    };
    arrivals.unshift(all.map((q) => (q === p ? k : arrivalOf(q))));
  }
  return arrivals;
}

function missesOf(
  processes: readonly number[],
  round: number,
  missed: MissedSenders,
): readonly MissedMessages[] {
  return [...groupBy(processes, (q) => missed[round]![q]!)]
    .filter(([senders]) => senders.size > 0)
    .map(([senders, alike]) => ({ round, processes: alike, missed: [...senders] }));
}
