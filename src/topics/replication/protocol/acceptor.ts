import { coversSlot, type MessageOf, type Vote } from './message.js';
import type { Reaction } from './reaction.js';
import { type Server, withSlot } from './server.js';

/*
 * The acceptor role of a simulated Multi-Paxos server. `reaction` collects the server's new state,
 * messages and events. `broken` names the rule that the cluster breaks on purpose, if any.
 */

/**
 * Phase 1b: the server promises to reject lower ballots and reports what it has accepted in the
 * requested slots. One message can cover infinitely many slots. A repeated request is answered
 * again until phase 2 begins.
 */
export function promise(reaction: Reaction, { from, ballot, slots }: MessageOf<'prepare'>): void {
  const { promised, votes } = reaction.server;
  if (ballot < promised) return;
  if (ballot === promised && votes.some((vote) => vote.ballot === ballot)) return;
  reaction.change({ promised: ballot, leading: leadingAfter(reaction.server, ballot) });
  reaction.log({ kind: 'promise', ballot, slots });
  reaction.send(from, {
    kind: 'promise',
    ballot,
    votes: votes.filter((it) => coversSlot(slots, it.slot)),
  });
}

/** Phase 2b: the server accepts the value, unless it has promised a higher ballot. */
export function accept(
  reaction: Reaction,
  { from, ballot, slot, value }: MessageOf<'accept'>,
): void {
  const { promised } = reaction.server;
  const { broken } = reaction.cluster;
  if (ballot < promised && broken !== 'accept-any-ballot') return;
  reaction.change({
    promised: broken === 'promise-not-raised' ? promised : Math.max(ballot, promised),
    leading: leadingAfter(reaction.server, ballot),
  });
  storeVote(reaction, { slot, ballot, value });
  reaction.send(from, { kind: 'accepted', ballot, slot });
}

/** An acceptor keeps its last vote for each slot. */
export function storeVote(reaction: Reaction, { slot, ballot, value }: Vote): void {
  const stored = {
    slot,
    ballot: reaction.cluster.broken === 'vote-without-ballot' ? 0 : ballot,
    value,
  };
  reaction.change({ votes: withSlot(reaction.server.votes, stored) });
  reaction.log({ kind: 'accept', ballot, slot, value });
}

/** A server stops leading when it takes part in a ballot higher than its own. */
function leadingAfter({ leading }: Server, ballot: number): Server['leading'] {
  return leading !== undefined && leading.ballot < ballot ? undefined : leading;
}
