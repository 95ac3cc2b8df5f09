import type { OmissionKind } from '../../kernel/model/model.js';

/**
 * A message in a run. `round` counts from 1 and applies to synchronous runs. `label` is its name or
 * content. A message without a receive event is `lost`, reached a process that takes no further
 * step, or is still in transit.
 */
export interface Message {
  readonly from: number;
  readonly to: number;
  readonly lost: boolean;
  /** When the message is lost, if the run's events have a `time`. */
  readonly lostAt?: number;
  /**
   * Which process omitted the message: the sender (send omission) or the receiver (receive
   * omission). Absent if the sender crashed before sending it.
   */
  readonly omitted?: OmissionKind;
  /** Set if a Byzantine sender deviates from the algorithm. A withheld message is also `lost`. */
  readonly tampered?: 'forged' | 'withheld';
  readonly round?: number;
  readonly label?: string;
  /**
   * True for a control message, such as a marker. The receiver's later behaviour does not depend on
   * it.
   */
  readonly control?: boolean;
}

/**
 * An event at one process. `message` is an index into the run's messages. Rounds count from 1 and
 * are omitted if the run has none. `time` orders the events of all processes, if that order is
 * known. Events with the same time are one step of one process.
 */
export type Event = { readonly time?: number } & (
  | { readonly kind: 'init'; readonly value: string }
  | { readonly kind: 'send'; readonly message: number }
  | { readonly kind: 'receive'; readonly message: number }
  | { readonly kind: 'compute'; readonly round?: number }
  | { readonly kind: 'decide'; readonly value: string }
  | { readonly kind: 'checkpoint'; readonly label?: string }
  | { readonly kind: 'crash'; readonly round?: number }
);

/** Event number `index` (from 0) of `process`. */
export interface EventPosition {
  readonly process: number;
  readonly index: number;
}

/** A process with omission failures, whether or not it actually omits a message. */
export interface Omitter {
  readonly process: number;
  readonly kind: OmissionKind;
}

/** The events of each process in order, starting with p0, and the messages between them. */
export interface Run {
  readonly events: readonly (readonly Event[])[];
  readonly messages: readonly Message[];
  /** The processes with omission failures, in order. Defaults to none. */
  readonly omitters?: readonly Omitter[];
  /** The Byzantine processes, in order. Defaults to none. */
  readonly byzantine?: readonly number[];
}
