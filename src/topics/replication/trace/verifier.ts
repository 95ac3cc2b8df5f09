import type { EventOrder } from './order.js';
import type { TraceFault } from './rule.js';

/** A protocol's rules, applied to one log. The events are already known to be well-formed. */
export interface TraceVerifier<Event = never> {
  readonly order: EventOrder<Event>;
  readonly checker: { readonly summary: TraceSummary };
  /** Sentences that say what cannot be checked in this kind of log. */
  readonly unchecked: readonly string[];
  /** How to fix a violation, including header settings that may explain it. */
  hint(fault: TraceFault): string;
}

export const MERGED_HINT =
  '; if the log is merged from several files, add "order":"servers" to the header';

export const UNCHECKED_IF_MERGED =
  'Not checked with "order":"servers": whether a server acts too early relative to the others.';

/**
 * The size of an accepted trace, or of the part before the first fault. For Raft, a slot is an
 * index, a ballot is a term, and chosen means committed.
 */
export interface TraceSummary {
  /** Omitted for Multi-Paxos. */
  readonly protocol?: 'raft';
  readonly firstSlot: number;
  readonly servers: number;
  readonly events: number;
  readonly ballots: number;
  /** How many slots have a chosen value. */
  readonly chosen: number;
  /** The last slot that each server has executed, in header order, or `firstSlot - 1` if none. */
  readonly executed: readonly { readonly server: string; readonly slot: number }[];
  /** For an excerpt, the codes of the rules that it cannot decide. Its commits are only claims. */
  readonly undecided?: readonly string[];
}
