import { storeVote } from './acceptor.js';
import { type Ballot, type Cluster, nextBallot, quorum } from './cluster.js';
import { type Command, isAnswered, type SlotValue, sameValue } from './command.js';
import { learn } from './learner.js';
import { coversSlot, type MessageOf, type Vote } from './message.js';
import type { ProposalReason, Reaction } from './reaction.js';
import {
  atSlot,
  type Leading,
  lastSlot,
  type PendingProposal,
  type PerSlot,
  type Server,
  unknownSlots,
  withSlot,
} from './server.js';

/*
 * The proposer role of a simulated Multi-Paxos server. `reaction` collects the server's new state,
 * messages and events. `broken` names the rule that the cluster breaks on purpose, if any. `by`
 * lists the servers that have responded, and `found` holds the highest reported vote in each slot.
 */

/** A server's next ballot, which is higher than every ballot it has used or promised. */
export function campaignBallot(
  { id, used, promised }: Server,
  { leaders, broken }: Cluster,
): Ballot {
  const above = Math.max(used, promised);
  return broken === 'reuse-ballot' ? nextBallot(0, 1, above) : nextBallot(id, leaders, above);
}

/**
 * Phase 1a: the server asks every other server for a promise. One message covers all slots whose
 * chosen value it does not know. Its own acceptor promises immediately.
 */
export function campaign(
  reaction: Reaction,
  ballot = campaignBallot(reaction.server, reaction.cluster),
): void {
  const { id, votes } = reaction.server;
  const slots = unknownSlots(reaction.server, reaction.cluster);
  const found = votes.filter((vote) => coversSlot(slots, vote.slot));
  reaction.change({ promised: ballot, used: ballot });
  reaction.log({ kind: 'campaign', ballot, slots });
  reaction.log({ kind: 'promise', ballot, slots });
  if (reaction.cluster.broken === 'skip-phase-1') lead(reaction, ballot, []);
  else {
    reaction.broadcast({ kind: 'prepare', ballot, slots });
    countPromises(reaction, { phase: 1, ballot, slots, by: [id], found });
  }
}

export function receivePromise(
  reaction: Reaction,
  { from, ballot, votes }: MessageOf<'promise'>,
): void {
  const { leading } = reaction.server;
  const isStale = leading?.ballot !== ballot && reaction.cluster.broken !== 'stale-promises';
  if (leading?.phase !== 1 || isStale || leading.by.includes(from)) return;
  const found = votes.reduce(
    (sum, vote) => withHigherVote(sum, vote, reaction.cluster),
    leading.found,
  );
  countPromises(reaction, { ...leading, by: withServer(leading.by, from), found });
}

/**
 * Keeps the highest-ballot vote for each slot. If a value has already been chosen, that vote
 * carries it.
 */
function withHigherVote(found: PerSlot<Vote>, vote: Vote, { broken }: Cluster): PerSlot<Vote> {
  const known = atSlot(found, vote.slot);
  const isBetter =
    known === undefined ||
    (broken === 'lowest-ballot' ? vote.ballot < known.ballot : vote.ballot > known.ballot);
  return isBetter ? withSlot(found, vote) : found;
}

/** Starts phase 2 once a quorum has promised. */
function countPromises(reaction: Reaction, leading: Extract<Leading, { phase: 1 }>): void {
  if (leading.by.length < quorum(reaction.cluster)) reaction.change({ leading });
  else lead(reaction, leading.ballot, leading.found);
}

/**
 * Breaks the rule that a quorum must respond: the server starts leading and treats slots with no
 * report so far as empty.
 */
export function stopWaiting(reaction: Reaction): void {
  const { leading } = reaction.server;
  if (reaction.cluster.broken === 'unanswered-is-empty' && leading?.phase === 1)
    lead(reaction, leading.ballot, leading.found);
}

/** Phase 2: proposes the reported values, fills the gaps, and then proposes pending commands. */
function lead(reaction: Reaction, ballot: Ballot, found: PerSlot<Vote>): void {
  const { chosen } = reaction.server;
  reaction.change({ leading: { phase: 2, ballot, proposals: [] } });
  for (const vote of found) if (!atSlot(chosen, vote.slot)) proposeReported(reaction, vote);
  const last = Math.max(lastSlot(chosen), lastSlot(found));
  if (reaction.cluster.fill === 'no-op')
    for (let slot = freeSlot(reaction.server); slot <= last; slot = freeSlot(reaction.server))
      propose(reaction, slot, 'no-op', { kind: 'gap' });
  proposeCommands(reaction);
}

function proposeReported(reaction: Reaction, { slot, ballot, value }: Vote): void {
  const command =
    reaction.cluster.broken === 'own-value' ? nextCommand(reaction.server) : undefined;
  if (command === undefined) propose(reaction, slot, value, { kind: 'reported', ballot });
  else propose(reaction, slot, command, { kind: 'command' });
}

/** A leader proposes each pending command in the next free slot. */
export function proposeCommands(reaction: Reaction): void {
  if (reaction.server.leading?.phase !== 2) return;
  for (
    let command = nextCommand(reaction.server);
    command;
    command = nextCommand(reaction.server)
  ) {
    const slot = freeSlot(reaction.server);
    if (slot > (reaction.cluster.slots ?? slot)) return;
    propose(reaction, slot, command, { kind: 'command' });
  }
}

/** The first slot without a chosen or proposed value. */
function freeSlot(server: Server): number {
  const taken = new Set([...server.chosen, ...pendingOf(server)].map((it) => it.slot));
  let slot = 1;
  while (taken.has(slot)) slot++;
  return slot;
}

/** The first request that is not yet proposed or chosen. */
function nextCommand(server: Server): Command | undefined {
  const placed = [...server.chosen, ...pendingOf(server)].map(({ value }) => value);
  // A placed request is usually the same object, which is much faster to find than an equal one.
  const objects = new Set(placed);
  return server.waiting.find(
    (it) =>
      !objects.has(it) &&
      !isAnswered(server.machine, it) &&
      !placed.some((value) => sameValue(value, it)),
  );
}

function pendingOf({ leading }: Server): PerSlot<PendingProposal> {
  return leading?.phase === 2 ? leading.proposals : [];
}

/**
 * Phase 2a: the leader sends a proposal to the other servers. Its own acceptor accepts immediately.
 */
function propose(reaction: Reaction, slot: number, value: SlotValue, why: ProposalReason): void {
  const vote = { ballot: reaction.server.leading!.ballot, slot, value };
  reaction.log({ kind: 'propose', ...vote, why });
  storeVote(reaction, vote);
  reaction.broadcast({ kind: 'accept', ...vote });
  countVotes(reaction, vote, [reaction.server.id]);
}

/** The leader learns that a server has accepted its proposal. */
export function receiveVote(
  reaction: Reaction,
  { from, ballot, slot }: MessageOf<'accepted'>,
): void {
  const proposal = atSlot(pendingOf(reaction.server), slot);
  if (proposal !== undefined && reaction.server.leading?.ballot === ballot)
    countVotes(reaction, { ballot, slot, value: proposal.value }, withServer(proposal.by, from));
}

/** A value is chosen once a quorum has accepted it in one ballot. The leader tells the others. */
function countVotes(
  reaction: Reaction,
  { ballot, slot, value }: Vote,
  by: readonly number[],
): void {
  const proposals = withSlot(pendingOf(reaction.server), { slot, value, by });
  reaction.change({ leading: { phase: 2, ballot, proposals } });
  if (by.length < quorum(reaction.cluster)) return;
  learn(reaction, slot, value, ballot);
  reaction.broadcast({ kind: 'chosen', slot, value });
}

/** Messages may be lost, so a leader resends them to the servers that have not responded. */
export function resend(reaction: Reaction): void {
  const { leading, chosen } = reaction.server;
  if (leading?.phase === 1)
    reaction.broadcast(
      { kind: 'prepare', ballot: leading.ballot, slots: leading.slots },
      leading.by,
    );
  if (leading?.phase !== 2) return;
  for (const { slot, value, by } of leading.proposals)
    reaction.broadcast({ kind: 'accept', ballot: leading.ballot, slot, value }, by);
  for (const { slot, value } of chosen) reaction.broadcast({ kind: 'chosen', slot, value });
}

function withServer(by: readonly number[], server: number): readonly number[] {
  return by.includes(server) ? by : [...by, server].sort((a, b) => a - b);
}
