import type { RoundSnapshot } from './algorithm.js';

/** What a search can do to call a custom property or a check in another process less often. */
export interface RemotePredicate {
  /**
   * Makes these calls in one round trip, so that the predicate then answers without one. It stops
   * at the first violation or exception, which the predicate reports once it is asked.
   * @param onCall must be called regularly, to restart the time limit
   */
  prepare(snapshots: readonly RoundSnapshot[], onCall: () => void): void;
  /** The only processes whose inputs it can read. Undefined if it may read any. */
  readonly inputsRead?: readonly number[] | undefined;
}

const remotes = new WeakMap<object, RemotePredicate | undefined>();

/** Declares whether a function stands for a predicate in another process, and returns it. */
export function withRemote<Holds extends object>(
  holds: Holds,
  remote: RemotePredicate | undefined,
): Holds {
  remotes.set(holds, remote);
  return holds;
}

/** Undefined for a predicate that runs in this thread. */
export function remoteOf(holds: object): RemotePredicate | undefined {
  return remotes.get(holds);
}
