import { sameTraceValue, showValue, type TraceValue } from '../event.js';
import type { BallotRecord } from './ballot.js';

/** A proposal in a ballot and a slot, and the servers that have accepted it. */
export class ProposalRecord {
  /** The line of the "propose" event, or 0 while the proposal is known only from acceptances. */
  proposedIn = 0;
  /** The line on which each server accepted the proposal, or 0 if it has not. */
  readonly acceptedIn: number[];
  /** The weight of the servers that have accepted it. */
  accepts = 0;
  /** Whether those servers form a quorum. */
  isChosen = false;

  /** `line` is the first line that mentions the proposal. */
  constructor(
    readonly ballot: BallotRecord,
    readonly value: TraceValue,
    readonly line: number,
    servers: number,
  ) {
    this.acceptedIn = new Array<number>(servers).fill(0);
  }

  isAcceptedBy(server: number): boolean {
    return this.acceptedIn[server]! > 0;
  }

  /** Whether the server accepted this proposal, or could have learned that it was chosen. */
  mayBeKnownTo(server: number): boolean {
    return this.isChosen || this.isAcceptedBy(server);
  }
}

/** A slot in the trace so far: one instance of consensus. */
export class SlotRecord {
  readonly proposals: ProposalRecord[] = [];
  chosen: ProposalRecord | undefined;
  /** The line of the acceptance that completed the quorum. */
  chosenIn = 0;
  /** Whether the first server to execute the slot applied its command; undefined before that. */
  isApplied: boolean | undefined;
  executedIn = 0;

  find(ballot: BallotRecord): ProposalRecord | undefined {
    return this.proposals.find((proposal) => proposal.ballot === ballot);
  }

  /** The proposals of a value, in any ballot or in the given one. */
  proposing(value: TraceValue, ballot?: BallotRecord): readonly ProposalRecord[] {
    return this.proposals.filter(
      (it) => sameTraceValue(it.value, value) && (ballot === undefined || it.ballot === ballot),
    );
  }

  /** The proposal with the highest ballot, below `limit` if given, that a server has accepted. */
  acceptedBy(server: number, limit?: BallotRecord): ProposalRecord | undefined {
    let found: ProposalRecord | undefined;
    for (const proposal of this.proposals) {
      const isAsked =
        proposal.isAcceptedBy(server) && (limit === undefined || proposal.ballot.isBelow(limit));
      if (isAsked && (found === undefined || found.ballot.isBelow(proposal.ballot)))
        found = proposal;
    }
    return found;
  }
}

export function showVote(value: TraceValue, ballot: BallotRecord, slot: number): string {
  return `${showValue(value)} in ballot ${ballot.name} in slot ${slot}`;
}
