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
export function campaign(own: Reaction, ballot = campaignBallot(own.server, own.cluster)): void {
  const { id, votes } = own.server;
  const slots = unknownSlots(own.server, own.cluster);
  const found = votes.filter((vote) => coversSlot(slots, vote.slot));
  own.change({ promised: ballot, used: ballot });
  own.log({ kind: 'campaign', ballot, slots });
  own.log({ kind: 'promise', ballot, slots });
  if (own.cluster.broken === 'skip-phase-1') lead(own, ballot, []);
  else {
    own.broadcast({ kind: 'prepare', ballot, slots });
    countPromises(own, { phase: 1, ballot, slots, by: [id], found });
  }
}

export function receivePromise(own: Reaction, { from, ballot, votes }: MessageOf<'promise'>): void {
  const { leading } = own.server;
  const isStale = leading?.ballot !== ballot && own.cluster.broken !== 'stale-promises';
  if (leading?.phase !== 1 || isStale || leading.by.includes(from)) return;
  const found = votes.reduce((sum, vote) => withHigherVote(sum, vote, own.cluster), leading.found);
  countPromises(own, { ...leading, by: withServer(leading.by, from), found });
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
function countPromises(own: Reaction, leading: Extract<Leading, { phase: 1 }>): void {
  if (leading.by.length < quorum(own.cluster)) own.change({ leading });
  else lead(own, leading.ballot, leading.found);
}

/**
 * Breaks the rule that a quorum must respond: the server starts leading and treats slots with no
 * report so far as empty.
 */
export function stopWaiting(own: Reaction): void {
  const { leading } = own.server;
  if (own.cluster.broken === 'unanswered-is-empty' && leading?.phase === 1)
    lead(own, leading.ballot, leading.found);
}

/** Phase 2: proposes the reported values, fills the gaps, and then proposes pending commands. */
function lead(own: Reaction, ballot: Ballot, found: PerSlot<Vote>): void {
  const { chosen } = own.server;
  own.change({ leading: { phase: 2, ballot, proposals: [] } });
  for (const vote of found) if (!atSlot(chosen, vote.slot)) proposeReported(own, vote);
  const last = Math.max(lastSlot(chosen), lastSlot(found));
  if (own.cluster.fill === 'no-op')
    for (let slot = freeSlot(own.server); slot <= last; slot = freeSlot(own.server))
      propose(own, slot, 'no-op', { kind: 'gap' });
  proposeCommands(own);
}

function proposeReported(own: Reaction, { slot, ballot, value }: Vote): void {
  const command = own.cluster.broken === 'own-value' ? nextCommand(own.server) : undefined;
  if (command === undefined) propose(own, slot, value, { kind: 'reported', ballot });
  else propose(own, slot, command, { kind: 'command' });
}

/** A leader proposes each pending command in the next free slot. */
export function proposeCommands(own: Reaction): void {
  if (own.server.leading?.phase !== 2) return;
  for (let command = nextCommand(own.server); command; command = nextCommand(own.server)) {
    const slot = freeSlot(own.server);
    if (slot > (own.cluster.slots ?? slot)) return;
    propose(own, slot, command, { kind: 'command' });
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
  const placed = [...server.chosen, ...pendingOf(server)];
  return server.waiting.find(
    (it) => !isAnswered(server.machine, it) && !placed.some(({ value }) => sameValue(value, it)),
  );
}

function pendingOf({ leading }: Server): PerSlot<PendingProposal> {
  return leading?.phase === 2 ? leading.proposals : [];
}

/**
 * Phase 2a: the leader sends a proposal to the other servers. Its own acceptor accepts immediately.
 */
function propose(own: Reaction, slot: number, value: SlotValue, why: ProposalReason): void {
  const vote = { ballot: own.server.leading!.ballot, slot, value };
  own.log({ kind: 'propose', ...vote, why });
  storeVote(own, vote);
  own.broadcast({ kind: 'accept', ...vote });
  countVotes(own, vote, [own.server.id]);
}

/** The leader learns that a server has accepted its proposal. */
export function receiveVote(own: Reaction, { from, ballot, slot }: MessageOf<'accepted'>): void {
  const proposal = atSlot(pendingOf(own.server), slot);
  if (proposal !== undefined && own.server.leading?.ballot === ballot)
    countVotes(own, { ballot, slot, value: proposal.value }, withServer(proposal.by, from));
}

/** A value is chosen once a quorum has accepted it in one ballot. The leader tells the others. */
function countVotes(own: Reaction, { ballot, slot, value }: Vote, by: readonly number[]): void {
  const proposals = withSlot(pendingOf(own.server), { slot, value, by });
  own.change({ leading: { phase: 2, ballot, proposals } });
  if (by.length < quorum(own.cluster)) return;
  learn(own, slot, value, ballot);
  own.broadcast({ kind: 'chosen', slot, value });
}

/** Messages may be lost, so a leader resends them to the servers that have not responded. */
export function resend(own: Reaction): void {
  const { leading, chosen } = own.server;
  if (leading?.phase === 1)
    own.broadcast({ kind: 'prepare', ballot: leading.ballot, slots: leading.slots }, leading.by);
  if (leading?.phase !== 2) return;
  for (const { slot, value, by } of leading.proposals)
    own.broadcast({ kind: 'accept', ballot: leading.ballot, slot, value }, by);
  for (const { slot, value } of chosen) own.broadcast({ kind: 'chosen', slot, value });
}

function withServer(by: readonly number[], server: number): readonly number[] {
  return by.includes(server) ? by : [...by, server].sort((a, b) => a - b);
}
