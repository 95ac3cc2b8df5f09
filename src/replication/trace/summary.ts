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
