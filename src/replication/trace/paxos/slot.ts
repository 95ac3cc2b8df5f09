import { sameTraceValue, showValue, type TraceValue } from '../event.js';
import type { BallotRecord } from './ballot.js';

/** A proposal in a ballot and a slot, and the servers that have accepted it. */
export class ProposalRecord {
  /** The line with the event "propose"; 0 while only acceptances show that there was one. */
  proposedIn = 0;
  /** For each server the line in which it has accepted the proposal; 0 if it has not. */
  readonly acceptedIn: number[];
  /** The weight of the servers that have accepted it. */
  accepts = 0;
  /** Whether they are a quorum. */
  isChosen = false;

  /** `line` is the first one that mentions the proposal. */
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

  /** Whether a server has accepted it, or can have learnt that it is chosen. */
  mayBeKnownTo(server: number): boolean {
    return this.isChosen || this.isAcceptedBy(server);
  }
}

/** A slot in the trace so far: one instance of consensus. */
export class SlotRecord {
  readonly proposals: ProposalRecord[] = [];
  chosen: ProposalRecord | undefined;
  /** The line in which the last server of a quorum has accepted it. */
  chosenIn = 0;
  /** Whether the first server to execute the slot applied its command; undefined before that. */
  isApplied: boolean | undefined;
  executedIn = 0;

  find(ballot: BallotRecord): ProposalRecord | undefined {
    for (const proposal of this.proposals) if (proposal.ballot === ballot) return proposal;
    return undefined;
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
