import type { Received } from '../../algorithm/algorithm.js';

/** Calls of `receive` in one round, which do not depend on each other. */
export interface ReceiveBatch<State = unknown, Message = unknown> {
  readonly round: number;
  /** Whether the resulting states are needed. After the last round, only decisions usually are. */
  readonly keepsStates: boolean;
  readonly steps: readonly {
    readonly state: State;
    readonly inbox: readonly Received<Message>[];
    /** Whether `decide` is called after `receive`. */
    readonly isAsked: boolean;
  }[];
  /** Must be called regularly, to restart the time limit, and for the last call that begins. */
  readonly onCall: (step: number, called: 'receive' | 'decide') => void;
}

/** Processes that are about to send in one round. */
export interface SendBatch<State = unknown> {
  readonly round: number;
  readonly n: number;
  readonly steps: readonly { readonly state: State; readonly process: number }[];
  /** As in `ReceiveBatch`. */
  readonly onCall: (step: number) => void;
}

/**
 * An algorithm in another process, which takes many steps per round trip. Both functions throw what
 * the first failing call throws, unless they say otherwise.
 */
export interface BatchedSteps<State = unknown, Message = unknown> {
  /** Makes the calls ahead of time, so that `send` then answers without a round trip. */
  prepareSends(batch: SendBatch<State>): void;
  /** Returns each step's next state and the result of `decide`, or undefined if the step threw. */
  receiveAll(
    batch: ReceiveBatch<State, Message>,
  ): readonly ({ readonly state: State; readonly answer: unknown } | undefined)[];
}

/** A process that has just been created, and the inbox of each round that it is to take part in. */
export interface HistoryToPlay<State = unknown, Message = unknown> {
  readonly state: State;
  readonly process: number;
  readonly inboxes: readonly (readonly Received<Message>[])[];
}

/** What a process did in a history. */
export interface PlayedHistory {
  /** The message to each process, indexed by round − 1. */
  readonly sent: readonly (readonly unknown[])[];
  /** The work of copying large messages, if that is slow, in the units of a `WorkMeter`. */
  readonly copyingWork?: number;
  /** The first result of `decide` that was not undefined. */
  readonly decision: { readonly answer: unknown; readonly round: number } | undefined;
}

/**
 * Makes all calls of several histories in one round trip. A history in which a call fails gives
 * undefined.
 * @param onStart is told which history has begun, like `onCall` in `ReceiveBatch`
 */
export type PlayHistories<State = unknown, Message = unknown> = (
  histories: readonly HistoryToPlay<State, Message>[],
  rounds: number,
  onStart: (index: number) => void,
) => readonly (PlayedHistory | undefined)[];
