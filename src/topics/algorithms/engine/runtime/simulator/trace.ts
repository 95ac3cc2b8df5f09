import type { Execution } from '../../../../../kernel/model/execution.js';
import { DEFAULT_NAMES } from '../../../../../support/text/names.js';
import type { Algorithm } from '../../../algorithm/algorithm.js';
import { isUndecided } from '../../../algorithm/decided-value.js';
import { describeFully, safeSnippet } from '../../../algorithm/describe.js';
import { type Display, displayed } from '../../../algorithm/display.js';
import type { Phrase } from '../../../algorithm/phrase.js';
import { signedMessage } from '../message-text.js';
import { MAX_TEXT_LENGTH, shownText } from '../shown-text.js';
import type { Simulator } from './simulator.js';
import { runWatched } from './watched.js';

/** A message, and the processes that it is sent to or comes from, in increasing order. */
export interface TracedMessage {
  readonly message: string;
  /** A more readable text, such as {0, 1} for a bundled algorithm's bit mask 3. */
  readonly shown?: string;
  /** The same text, if it may name processes. */
  readonly shownPhrase?: Phrase;
  readonly peers: readonly number[];
}

/** The parts of a step that led to a wrong decision. Messages are listed by the other process. */
export interface TraceMarks {
  readonly sends: readonly number[];
  /** This includes the senders whose message is missing, if that matters. */
  readonly receives: readonly number[];
  readonly state: boolean;
  readonly decides: boolean;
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
  /** A more readable text for the state of a bundled algorithm. */
  readonly shownState?: string;
  /** The same text, if it may name processes. */
  readonly statePhrase?: Phrase;
  /** The result of `decide`, or undefined if it was not called. */
  readonly decides: string | undefined;
  /** Present in a counterexample, if some part of this step led to the wrong decision. */
  readonly marks?: TraceMarks;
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
  const { algorithm } = simulator;
  const stateText = (it: unknown) => textsOf(algorithm, 'state', it, describe);
  const messageText = (it: unknown): Texts => {
    const texts = textsOf(algorithm, 'message', it, describe);
    const signed = signedMessage(algorithm, simulator.model, it);
    return signed === undefined ? texts : { ...texts, shown: signed };
  };
  const notes = Array.from({ length: rounds + 1 }, () => Array.from({ length: n }, emptyNotes));
  runWatched(simulator, execution, {
    sent: (p, round, to, message) => {
      notes[round]![p]!.sends[to] = message === undefined ? undefined : messageText(message);
    },
    stepped(p, round, inbox, state) {
      const note = notes[round]![p]!;
      for (const { from, message } of inbox) note.receives[from] = messageText(message);
      note.state = stateText(state);
    },
    answered: (p, round, answer) => {
      notes[round]![p]!.decides = isUndecided(answer, simulator.model)
        ? 'nothing'
        : describe(answer);
    },
  });
  return notes.map((roundNotes, round) => ({ round, steps: roundNotes.flatMap(stepOf) }));
}

interface Texts {
  readonly text: string;
  readonly shown: Phrase | undefined;
}

function textsOf(
  algorithm: Algorithm,
  kind: keyof Display,
  value: unknown,
  describe: (value: unknown) => string,
): Texts {
  const show = kind === 'state' ? algorithm.showState : algorithm.showMessage;
  const own = () => {
    try {
      return String(show!(value));
    } catch {
      // The function need not cope with what a Byzantine process sends.
      return describe(value);
    }
  };
  const shown = displayed(algorithm, kind, value);
  return {
    text: show ? safeSnippet(own, MAX_TEXT_LENGTH) : describe(value),
    shown,
  };
}

/** Message texts, keyed by the other process. */
type ByPeer = (Texts | undefined)[];

interface Notes {
  readonly sends: ByPeer;
  readonly receives: ByPeer;
  state: Texts | undefined;
  decides: string | undefined;
}

function emptyNotes(): Notes {
  return { sends: [], receives: [], state: undefined, decides: undefined };
}

/** Empty if the process crashed in an earlier round. */
function stepOf({ sends, receives, state, decides }: Notes, process: number): TracedStep[] {
  const step = {
    process,
    sends: groupMessages(sends),
    receives: groupMessages(receives),
    state: state?.text,
    ...(state?.shown && { shownState: shownText(state.shown, DEFAULT_NAMES) }),
    ...(typeof state?.shown === 'object' && { statePhrase: state.shown }),
    decides,
  };
  return state === undefined && step.sends.length === 0 ? [] : [step];
}

/** Groups equal messages, and lists all their peers. */
function groupMessages(messages: ByPeer): readonly TracedMessage[] {
  const groups = new Map<string, TracedMessage>();
  for (const [peer, texts] of messages.entries()) {
    if (texts === undefined) continue;
    const { text: message, shown } = texts;
    const peers = [...(groups.get(message)?.peers ?? []), peer];
    groups.set(message, {
      message,
      ...(shown && { shown: shownText(shown, DEFAULT_NAMES) }),
      ...(typeof shown === 'object' && { shownPhrase: shown }),
      peers,
    });
  }
  return [...groups.values()];
}
