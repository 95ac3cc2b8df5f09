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
export function promise(own: Reaction, { from, ballot, slots }: MessageOf<'prepare'>): void {
  const { promised, votes } = own.server;
  if (ballot < promised) return;
  if (ballot === promised && votes.some((vote) => vote.ballot === ballot)) return;
  own.change({ promised: ballot, leading: leadingAfter(own.server, ballot) });
  own.log({ kind: 'promise', ballot, slots });
  own.send(from, {
    kind: 'promise',
    ballot,
    votes: votes.filter((it) => coversSlot(slots, it.slot)),
  });
}

/** Phase 2b: the server accepts the value, unless it has promised a higher ballot. */
export function accept(own: Reaction, { from, ballot, slot, value }: MessageOf<'accept'>): void {
  const { promised } = own.server;
  const { broken } = own.cluster;
  if (ballot < promised && broken !== 'accept-any-ballot') return;
  own.change({
    promised: broken === 'promise-not-raised' ? promised : Math.max(ballot, promised),
    leading: leadingAfter(own.server, ballot),
  });
  storeVote(own, { slot, ballot, value });
  own.send(from, { kind: 'accepted', ballot, slot });
}

/** An acceptor keeps its last vote for each slot. */
export function storeVote(own: Reaction, { slot, ballot, value }: Vote): void {
  const stored = { slot, ballot: own.cluster.broken === 'vote-without-ballot' ? 0 : ballot, value };
  own.change({ votes: withSlot(own.server.votes, stored) });
  own.log({ kind: 'accept', ballot, slot, value });
}

/** A server stops leading when it takes part in a ballot higher than its own. */
function leadingAfter({ leading }: Server, ballot: number): Server['leading'] {
  return leading !== undefined && leading.ballot < ballot ? undefined : leading;
}
