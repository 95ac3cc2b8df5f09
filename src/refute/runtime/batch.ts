import type { Received } from '../algorithm/algorithm.js';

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
  /** Must be called as each call begins, so that a time limit applies to that call alone. */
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
