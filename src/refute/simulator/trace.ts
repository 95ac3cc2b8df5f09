import type { Execution } from '../../kernel/model/execution.js';
import { describeFully, safeSnippet } from '../algorithm/describe.js';
import type { Simulator } from './simulator.js';
import { runWatched } from './watched.js';

/** A message, and the processes that it is sent to or comes from, in increasing order. */
export interface TracedMessage {
  readonly message: string;
  readonly peers: readonly number[];
}

/**
 * What one process does in one round, as text. A process that crashes in the round still sends,
 * even if its messages are lost, but it has no state afterwards.
 */
export interface TracedStep {
  readonly process: number;
  readonly sends: readonly TracedMessage[];
  readonly receives: readonly TracedMessage[];
  readonly state: string | undefined;
  /** The result of `decide`, or undefined if it was not called. */
  readonly decides: string | undefined;
}

/** The steps of one round. Round 0 holds the initial states. */
export interface TracedRound {
  readonly round: number;
  readonly steps: readonly TracedStep[];
}

/** Records everything that an algorithm does in one execution. */
export function trace(
  simulator: Simulator,
  execution: Execution,
  describe = describeFully,
): readonly TracedRound[] {
  const { n, rounds } = simulator.model;
  const { showState, showMessage } = simulator.algorithm;
  const shown = (show: CallableFunction | undefined) =>
    show ? (it: unknown) => safeSnippet(() => String(show(it)), 4000) : describe;
  const [stateText, messageText] = [shown(showState), shown(showMessage)];
  const notes = Array.from({ length: rounds + 1 }, () => Array.from({ length: n }, emptyNotes));
  runWatched(simulator, execution, {
    sent: (p, round, to, message) => {
      notes[round]![p]!.sends[to] = message === undefined ? undefined : messageText(message);
    },
    stepped(p, round, inbox, state) {
      const its = notes[round]![p]!;
      for (const { from, message } of inbox) its.receives[from] = messageText(message);
      its.state = stateText(state);
    },
    answered: (p, round, answer) => {
      notes[round]![p]!.decides = answer === undefined ? 'nothing' : describe(answer);
    },
  });
  return notes.map((its, round) => ({ round, steps: its.flatMap(stepOf) }));
}

/** Message texts, keyed by the other process. */
type ByPeer = (string | undefined)[];

interface Notes {
  readonly sends: ByPeer;
  readonly receives: ByPeer;
  state: string | undefined;
  decides: string | undefined;
}

function emptyNotes(): Notes {
  return { sends: [], receives: [], state: undefined, decides: undefined };
}

/** Empty if the process crashed in an earlier round. */
function stepOf({ sends, receives, state, decides }: Notes, process: number): TracedStep[] {
  const step = { process, sends: grouped(sends), receives: grouped(receives), state, decides };
  return state === undefined && step.sends.length === 0 ? [] : [step];
}

/** Groups equal messages, and lists all their peers. */
function grouped(messages: ByPeer): readonly TracedMessage[] {
  const peers = new Map<string, number[]>();
  for (const [peer, message] of messages.entries())
    if (message !== undefined) peers.set(message, [...(peers.get(message) ?? []), peer]);
  return [...peers].map(([message, its]) => ({ message, peers: its }));
}
