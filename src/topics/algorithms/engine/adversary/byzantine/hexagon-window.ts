/*
 * Turns a window of the proof for n ≤ 3f (`hexagon.ts`) into a real execution. That proof runs a
 * system of doubles, which are copies of the processes. The doubles in a window (its members)
 * become the correct processes, and Byzantine processes imitate the doubles outside it.
 */

import type { Double, WindowProof } from '../../../../../kernel/byzantine/checker.js';
import type { Execution } from '../../../../../kernel/model/execution.js';
import type { Forgery } from '../../../../../model/failures/adversary.js';
import { withFailures } from '../../../../../model/failures/omissions.js';
import type { Received } from '../../../algorithm/algorithm.js';
import type { Outcome } from '../../../algorithm/outcome.js';
import { writeMessage } from '../../runtime/message-text.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';
import { type DoublesRun, runDoubles, sentTo } from './hexagon-doubles.js';

/** Maximum number of forged messages. A larger execution exceeds the default memory limit. */
export const MAX_FORGED = 3_000_000;

/**
 * The inputs, Byzantine processes and decisions of a window, but not yet its forged messages. A
 * Byzantine process gets the input of the double that the window's first member hears.
 */
export function windowOutcome(
  { n, doubles }: WindowProof,
  members: readonly number[],
  run: DoublesRun,
): Outcome {
  const inputs: number[] = new Array(n);
  const first = members[0]!;
  for (const it of [first, ...doubles[first]!.hears])
    inputs[doubles[it]!.process] = doubles[it]!.input;
  const doubleOf = new Map(members.map((it) => [doubles[it]!.process, it]));
  const byzantine = [...inputs.keys()].filter((p) => !doubleOf.has(p));
  return {
    execution: withFailures(inputs, [], byzantine.map(emptyForgery)),
    decisions: inputs.map((_, p) =>
      doubleOf.has(p) ? run.decisions[doubleOf.get(p)!] : undefined,
    ),
  };
}

/**
 * The real execution in which the members of a window have the same views as in the run of all
 * doubles. A Byzantine process follows the algorithm unless an execution says otherwise, so only
 * the messages that differ from its own are listed. Returns undefined if there are too many.
 */
export function windowExecution(
  simulator: Simulator,
  proof: WindowProof,
  members: readonly number[],
  run: DoublesRun,
): Execution | undefined {
  const { doubles } = proof;
  const { inputs, omissions: marks = [] } = windowOutcome(proof, members, run).execution;
  const byzantine = marks.map(({ process }) => process);
  const all = [...doubles, ...byzantineDoubles(proof, members, byzantine, inputs)];
  // What each Byzantine process would send if it followed the algorithm in this execution.
  const own = runDoubles(simulator, all, { known: doubles.length, sent: run.sent }).sent;
  const receivers = members.map((it) => doubles[it]!).sort((a, b) => a.process - b.process);
  const textOf = memoizeText((message) => writeMessage(simulator.algorithm, message));
  const forgeriesOf = (process: number, ownDouble: number): readonly Forgery[] => {
    const heard = receivers.map((it) => doubleHeardBy(it, process));
    return run.sent.flatMap((outboxes, index): Forgery[] => {
      const [peers, forged]: [number[], Record<number, string>] = [[], {}];
      // Once a Byzantine process's own code has thrown, all later messages are listed.
      const followed = own[index];
      for (const [k, { process: to }] of receivers.entries()) {
        const text = textOf(sentTo(outboxes[heard[k]!], to));
        if (followed && text === textOf(sentTo(followed[ownDouble], to))) continue;
        peers.push(to);
        if (text !== undefined) forged[to] = text;
      }
      return peers.length === 0 ? [] : [{ process, round: index + 1, kind: 'send', peers, forged }];
    });
  };
  const forgeries: Forgery[] = [];
  let total = 0;
  for (const [i, process] of byzantine.entries()) {
    const listed = forgeriesOf(process, doubles.length + i);
    for (const { peers } of listed) total += peers.length;
    if (total > MAX_FORGED) return undefined;
    forgeries.push(...(listed.length === 0 ? [emptyForgery(process)] : listed));
    simulator.recorder.noteStep();
  }
  return withFailures(inputs, [], forgeries);
}

/**
 * The double of `sender` that a double hears. The hexagon lists those in the order of their
 * processes, but without the listener's own, so the higher processes come one place earlier.
 */
function doubleHeardBy({ process, hears }: Double, sender: number): number {
  return hears[sender < process ? sender : sender - 1]!;
}

/** Further doubles for the Byzantine processes, which hear the window's members and each other. */
function byzantineDoubles(
  { doubles }: WindowProof,
  members: readonly number[],
  byzantine: readonly number[],
  inputs: readonly number[],
): readonly Double[] {
  const byProcess: number[] = [];
  for (const it of members) byProcess[doubles[it]!.process] = it;
  for (const [i, process] of byzantine.entries()) byProcess[process] = doubles.length + i;
  return byzantine.map((process) => ({
    process,
    input: inputs[process]!,
    hears: byProcess.toSpliced(process, 1),
  }));
}

function emptyForgery(process: number): Forgery {
  return { process, round: 1, kind: 'send', peers: [], forged: {} };
}

/** Writes a broadcast once rather than once per receiver. */
function memoizeText(write: (message: unknown) => string) {
  const texts = new Map<Received<unknown>, string>();
  return (sent: Received<unknown> | undefined): string | undefined =>
    sent && (texts.get(sent) ?? texts.set(sent, write(sent.message)).get(sent));
}
