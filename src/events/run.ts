import type { OmissionKind } from '../kernel/model/model.js';

/**
 * A message of a run. `round` (from 1) is the round of a synchronous run; `label` is its name or
 * its content. A message without a receive event is `lost`, or it reached a process that takes no
 * further step, or it is still on its way.
 */
export interface Message {
  readonly from: number;
  readonly to: number;
  readonly lost: boolean;
  /**
   * Which process lost the message: the sender by an omission to send, or the receiver by an
   * omission to receive. Left out: the sender crashed before the message got out.
   */
  readonly omitted?: OmissionKind;
  readonly round?: number;
  readonly label?: string;
  /**
   * The message belongs to the protocol and not to the application, such as a marker: what its
   * receiver does later does not depend on it.
   */
  readonly control?: boolean;
}

/**
 * One event of one process. `message` is an index into the run's messages; rounds count from 1 and
 * are left out where the run has none.
 */
export type Event =
  | { readonly kind: 'init'; readonly value: string }
  | { readonly kind: 'send'; readonly message: number }
  | { readonly kind: 'receive'; readonly message: number }
  | { readonly kind: 'compute'; readonly round?: number }
  | { readonly kind: 'decide'; readonly value: string }
  | { readonly kind: 'checkpoint'; readonly label?: string }
  | { readonly kind: 'crash'; readonly round?: number };

/** Event number `index` (from 0) of `process`. */
export interface EventPosition {
  readonly process: number;
  readonly index: number;
}

/** A process that is faulty because it omits messages, whether or not one is lost by it. */
export interface Omitter {
  readonly process: number;
  readonly kind: OmissionKind;
}

/** What happened: for each process (p0 first) its events in the order in which they occurred. */
export interface Run {
  readonly events: readonly (readonly Event[])[];
  readonly messages: readonly Message[];
  /** The processes that omit messages, in their order. Left out: none. */
  readonly omitters?: readonly Omitter[];
}
