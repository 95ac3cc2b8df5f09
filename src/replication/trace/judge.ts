import type { EventOrder } from './order.js';
import type { TraceFault } from './rule.js';

/** The rules of a protocol, applied to one log. Its events have been checked for their shape. */
export interface TraceJudge<Event = never> {
  readonly order: EventOrder<Event>;
  readonly checker: { readonly summary: TraceSummary };
  /** What cannot be checked in such a log, in sentences. */
  readonly unchecked: readonly string[];
  /** Why a rule matters, and how a right system may seem to break it. */
  hint(fault: TraceFault): string;
}

export const IF_MERGED =
  '; if the log is merged from several files, add "order":"servers" to the header';

export const UNCHECKED_IF_MERGED =
  'Not checked with "order":"servers": whether a server acts too early relative to the others.';

/**
 * The size of an accepted trace, or of the part before the first fault. For Raft, a slot is an
 * index, a ballot is a term, and chosen means committed.
 */
export interface TraceSummary {
  /** Left out for Multi-Paxos. */
  readonly protocol?: 'raft';
  readonly firstSlot: number;
  readonly servers: number;
  readonly events: number;
  readonly ballots: number;
  /** How many slots have a chosen value. */
  readonly chosen: number;
  /**
   * Through which slot each server has executed, in the order of the header; the number before the
   * first slot where it has executed nothing.
   */
  readonly executed: readonly { readonly server: string; readonly slot: number }[];
}
