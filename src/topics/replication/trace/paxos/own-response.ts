import type { BallotRecord } from './ballot.js';
import { weightOf } from './quorum.js';
import type { ProposalRecord } from './slot.js';
import type { TraceState } from './state.js';

/*
 * A leader often counts itself without sending itself a message, so a log of messages lacks its own
 * promise and vote. These hints say so if nothing else is missing from a quorum.
 */

/** `promised` are the servers whose promises count so far. */
export function ownPromiseHint(
  state: TraceState,
  slot: number,
  ballot: BallotRecord,
  promised: readonly number[],
): string | undefined {
  const leader = leaderOf(ballot, slot);
  if (leader === undefined || ballot.promises.get(leader)?.at(slot)) return undefined;
  const { weights, promises } = state.voters(slot);
  if (weightOf([...promised, leader].map((id) => weights[id]!)) < promises) return undefined;
  return `if ${state.names[leader]} counts its own promise, log that as a "promise" event too`;
}

/** `proposals` are those that could have chosen the value in question. */
export function ownVoteHint(
  state: TraceState,
  slot: number,
  proposals: readonly ProposalRecord[],
): string | undefined {
  const { weights, accepts } = state.voters(slot);
  for (const proposal of proposals) {
    const leader = leaderOf(proposal.ballot, slot);
    if (leader === undefined || proposal.isAcceptedBy(leader)) continue;
    if (proposal.accepts + weights[leader]! >= accepts)
      return `if ${state.names[leader]} counts its own vote, log that as an "accept" event too`;
  }
  return undefined;
}

/** The owner of an integer ballot is known only if it has logged "prepare" or "propose". */
function leaderOf(ballot: BallotRecord, slot: number): number | undefined {
  return ballot.ownerId < 0 ? ballot.uses.at(slot)?.id : ballot.ownerId;
}
