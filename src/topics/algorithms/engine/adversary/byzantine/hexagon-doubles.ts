/*
 * Runs the larger system of the proof for n ≤ 3f (`hexagon.ts`). It consists of doubles: copies of
 * the processes, each of which has an input and hears from one double of every other process.
 */

import type { Double } from '../../../../../kernel/byzantine/checker.js';
import type { Received } from '../../../algorithm/algorithm.js';
import { checkedDecision } from '../../../algorithm/decided-value.js';
import { Misbehaviour } from '../../../algorithm/misbehaviour.js';
import type { Decision } from '../../../algorithm/outcome.js';
import { toEntry } from '../../runtime/simulator/mailbox.js';
import type { Simulator } from '../../runtime/simulator/simulator.js';

type Sent = Received<unknown> | undefined;

/** One double's messages in one round: a list indexed by receiver, or one message for all. */
type Outbox = Sent | Sent[];

/** What the doubles did. Doubles are identified by their index. */
export interface DoublesRun {
  /** The outboxes of each round in which all doubles finished sending, round 1 first. */
  readonly sent: readonly (readonly Outbox[])[];
  readonly decisions: readonly (Decision | undefined)[];
  /** The double whose code threw or returned something invalid, which ended the run. */
  readonly failed?: number;
}

/** The message that a double sent to process `to`. */
export function sentTo(outbox: Outbox, to: number): Sent {
  return Array.isArray(outbox) ? outbox[to] : outbox;
}

/**
 * Runs the algorithm in a system that may have several copies of a process. It does not diagnose
 * misbehaviour: the caller leaves that to the simulator, in a real execution.
 * @param earlier a run whose first `known` doubles are replayed from its messages. Only the other
 * doubles run, and they never decide.
 * @throws AlgorithmFaultError
 */
export function runDoubles(
  { algorithm, model, recorder }: Simulator,
  doubles: readonly Double[],
  earlier?: { readonly known: number; readonly sent: DoublesRun['sent'] },
): DoublesRun {
  const { n, f } = model;
  const running = [...doubles.keys()].slice(earlier?.known);
  const states: unknown[] = [];
  const decisions: (Decision | undefined)[] = doubles.map(() => undefined);
  const sent: Outbox[][] = [];
  let current = 0;
  const each = (
    called: 'init' | 'send' | 'receive' | 'decide',
    round: number,
    step: (index: number, double: Double) => void,
  ): void => {
    for (current of running) {
      recorder.enter(called, doubles[current]!.process, round);
      recorder.double = current;
      step(current, doubles[current]!);
    }
    recorder.noteStep();
  };
  const decide = (round: number): void => {
    if (earlier || !(algorithm.early || round === model.rounds)) return;
    each('decide', round, (i) => {
      const answer = decisions[i] ? undefined : algorithm.decide(states[i]);
      const value = checkedDecision(answer, model);
      if (value !== undefined) decisions[i] = { value, round };
    });
  };
  recorder.beginState();
  try {
    each('init', 0, (i, { process, input }) => {
      states[i] = algorithm.init(process, n, f, input);
    });
    decide(0);
    for (let round = 1; round <= (earlier?.sent.length ?? model.rounds); round++) {
      const outboxes = [...(earlier?.sent[round - 1] ?? [])];
      each('send', round, (i, { process }) => {
        outboxes[i] = outboxOf(process, n, (to) => algorithm.send(states[i], round, to));
      });
      sent.push(outboxes);
      each('receive', round, (i, double) => {
        states[i] = algorithm.receive(states[i], round, inboxOf(double, outboxes));
      });
      decide(round);
    }
    return { sent, decisions };
  } catch (error) {
    if (!(error instanceof Misbehaviour)) throw error;
    return { sent, decisions, failed: current };
  } finally {
    recorder.double = undefined;
  }
}

function outboxOf(from: number, n: number, messageTo: (to: number) => unknown): Outbox {
  const all: Sent[] = new Array(n);
  let [last, sent, changes]: [unknown, Sent, number] = [undefined, undefined, 0];
  for (let to = 0; to < n; to++) {
    if (to === from) continue;
    const message = messageTo(to);
    if (changes === 0 || !Object.is(message, last)) {
      changes++;
      last = message;
      sent = toEntry(from, message);
    }
    all[to] = sent;
  }
  return changes > 1 ? all : sent;
}

function inboxOf({ process, hears }: Double, outboxes: readonly Outbox[]): Received<unknown>[] {
  const inbox: Received<unknown>[] = [];
  for (const sender of hears) {
    const sent = sentTo(outboxes[sender], process);
    if (sent !== undefined) inbox.push(sent);
  }
  return inbox;
}
