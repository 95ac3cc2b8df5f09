import type { Execution } from '../../../kernel/model/execution.js';

/*
 * The distance by which partial credit is measured. A step loses or restores one message of the
 * counted round, or changes the input of a silent process. So a new input takes 2n−1 steps.
 */

/** What the distance sees of an execution. */
export interface Snapshot {
  readonly inputs: readonly number[];
  /** The processes that miss a sender's message of the counted round, if any do. */
  readonly lost: ReadonlyMap<number, ReadonlySet<number>>;
  /** Identifies the earlier rounds, which no step can change. */
  readonly past: string;
  /** Equal for snapshots that are no step apart. */
  readonly key: string;
}

export function snapshotOf(execution: Execution, round: number): Snapshot {
  const { inputs, crashes, omissions = [] } = execution;
  const lost = new Map<number, Set<number>>();
  const lose = (from: number, to: number): unknown =>
    lost.set(from, (lost.get(from) ?? new Set<number>()).add(to));
  for (const { process, round: last, reaches } of crashes.filter((it) => it.round <= round)) {
    const reached = new Set([process, ...(last === round ? reaches : [])]);
    for (const to of inputs.keys()) if (!reached.has(to)) lose(process, to);
  }
  // A faulty receiver brings no correct sender closer to silence.
  const unsent = omissions.filter((it) => it.round === round && it.kind !== 'receive');
  for (const { process, peers } of unsent) for (const peer of peers) lose(process, peer);
  const past = round > 1 ? snapshotOf(execution, round - 1).key : '';
  const losses = [...lost].map(([from, receivers]) => `${from}:${[...receivers].sort()}`).sort();
  return { inputs, lost, past, key: `${past || inputs}|${losses.join(' ')}` };
}

export function stepsBetween(a: Snapshot, b: Snapshot): number {
  if (a.past !== b.past) return Number.POSITIVE_INFINITY;
  return a.inputs.reduce((sum, _, p) => sum + stepsOfProcess(p, a, b), 0);
}

/** The steps that concern one process's input and the messages that it sends. */
export function stepsOfProcess(p: number, a: Snapshot, b: Snapshot): number {
  const [one, other] = [a.lost.get(p), b.lost.get(p)];
  const lost = (one?.size ?? 0) + (other?.size ?? 0);
  if (a.inputs[p] !== b.inputs[p]) return stepsPerInput(a.inputs.length) - lost;
  return one && other ? lost - 2 * [...one].filter((it) => other.has(it)).length : lost;
}

/** The steps after which a process has this input, whichever of its messages are then lost. */
export function stepsToInput(p: number, value: number, { inputs, lost }: Snapshot): number {
  return inputs[p] === value ? 0 : inputs.length - (lost.get(p)?.size ?? 0);
}

/** Counts the steps for one input: lose n−1 messages, change the input, and restore them. */
export function stepsPerInput(n: number): number {
  return 2 * n - 1;
}
