import { withVote } from './acceptor.js';
import { type Ballot, type Cluster, nextBallot, quorum } from './cluster.js';
import { type Command, isAnswered, type SlotValue, sameValue } from './command.js';
import { learn } from './learner.js';
import { isAsked, type PaxosMessage, type Vote } from './message.js';
import {
  andThen,
  type ProposalReason,
  type Reaction,
  reactionOf,
  withMessages,
} from './reaction.js';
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

/** The next ballot of a server: higher than every ballot that it has used or promised. */
export function campaignBallot(
  { id, used, promised }: Server,
  { leaders, broken }: Cluster,
): Ballot {
  const above = Math.max(used, promised);
  return broken === 'reuse-ballot' ? nextBallot(0, 1, above) : nextBallot(id, leaders, above);
}

/**
 * Phase 1a: the server asks all others for a promise, in one message for all slots that it does not
 * know. Its own acceptor promises at once.
 */
export function campaign(
  server: Server,
  cluster: Cluster,
  ballot = campaignBallot(server, cluster),
): Reaction {
  const slots = unknownSlots(server, cluster);
  const found = server.votes.filter((vote) => isAsked(slots, vote.slot));
  const asking: Server = {
    ...server,
    promised: ballot,
    used: ballot,
    leading: { phase: 1, ballot, slots, by: [server.id], found },
  };
  const { id } = server;
  const begun = reactionOf(
    asking,
    { server: id, kind: 'campaign', ballot, slots },
    { server: id, kind: 'promise', ballot, slots },
  );
  if (cluster.broken === 'skip-phase-1')
    return andThen(begun, (it) => lead(it, ballot, [], cluster));
  const prepare = others(id, cluster).map(
    (to): PaxosMessage => ({ from: id, to, kind: 'prepare', ballot, slots }),
  );
  return andThen(withMessages(begun, prepare), (it) => leadWithQuorum(it, cluster));
}

/** The server receives a promise. With the promises of a quorum, phase 2 begins. */
export function receivePromise(
  server: Server,
  from: number,
  ballot: Ballot,
  votes: readonly Vote[],
  cluster: Cluster,
): Reaction {
  const { leading } = server;
  const isStale = leading?.ballot !== ballot && cluster.broken !== 'stale-promises';
  if (leading?.phase !== 1 || isStale || leading.by.includes(from)) return reactionOf(server);
  const found = votes.reduce((sum, vote) => withHigherVote(sum, vote, cluster), leading.found);
  return leadWithQuorum(
    { ...server, leading: { ...leading, by: withServer(leading.by, from), found } },
    cluster,
  );
}

/**
 * Keeps the vote with the highest ballot for each slot (slides). If a value was chosen before, it
 * is the value of that vote.
 */
function withHigherVote(found: PerSlot<Vote>, vote: Vote, { broken }: Cluster): PerSlot<Vote> {
  const known = atSlot(found, vote.slot);
  const isBetter =
    known === undefined ||
    (broken === 'lowest-ballot' ? vote.ballot < known.ballot : vote.ballot > known.ballot);
  return isBetter ? withSlot(found, vote) : found;
}

function leadWithQuorum(server: Server, cluster: Cluster): Reaction {
  const { leading } = server;
  if (leading?.phase !== 1 || leading.by.length < quorum(cluster)) return reactionOf(server);
  return lead(server, leading.ballot, leading.found, cluster);
}

/**
 * Breaks the rule that a quorum must answer: the server leads, and takes slots that were not
 * reported yet as empty.
 */
export function stopWaiting(server: Server, cluster: Cluster): Reaction {
  const { leading } = server;
  const isBroken = cluster.broken === 'unanswered-is-empty' && leading?.phase === 1;
  return isBroken ? lead(server, leading.ballot, leading.found, cluster) : reactionOf(server);
}

/**
 * Phase 2: proposes the reported values, fills the gaps, and goes on with the clients' commands.
 */
function lead(server: Server, ballot: Ballot, found: PerSlot<Vote>, cluster: Cluster): Reaction {
  const leading: Leading = { phase: 2, ballot, proposals: [] };
  const open = found.filter((vote) => atSlot(server.chosen, vote.slot) === undefined);
  const reported = open.reduce(
    (so, vote) => andThen(so, (it) => proposeReported(it, vote, cluster)),
    reactionOf({ ...server, leading }),
  );
  const last = Math.max(lastSlot(server.chosen), lastSlot(found));
  return andThen(cluster.fill === 'no-op' ? fillGaps(reported, last, cluster) : reported, (it) =>
    proposeCommands(it, cluster),
  );
}

function proposeReported(
  server: Server,
  { slot, ballot, value }: Vote,
  cluster: Cluster,
): Reaction {
  const own = cluster.broken === 'own-value' ? nextCommand(server) : undefined;
  if (own !== undefined) return propose(server, slot, own, { kind: 'command' }, cluster);
  return propose(server, slot, value, { kind: 'reported', ballot }, cluster);
}

function fillGaps(reaction: Reaction, last: number, cluster: Cluster): Reaction {
  let filled = reaction;
  for (let slot = freeSlot(filled.server); slot <= last; slot = freeSlot(filled.server)) {
    const gap = slot;
    filled = andThen(filled, (it) => propose(it, gap, 'no-op', { kind: 'gap' }, cluster));
  }
  return filled;
}

/** A leader proposes all waiting commands, each for the next free slot. */
export function proposeCommands(server: Server, cluster: Cluster): Reaction {
  let reaction = reactionOf(server);
  for (
    let next = nextProposal(server, cluster);
    next !== undefined;
    next = nextProposal(reaction.server, cluster)
  ) {
    const { slot, command } = next;
    reaction = andThen(reaction, (it) => propose(it, slot, command, { kind: 'command' }, cluster));
  }
  return reaction;
}

function nextProposal(
  server: Server,
  { slots }: Cluster,
): { readonly slot: number; readonly command: Command } | undefined {
  if (server.leading?.phase !== 2) return undefined;
  const [slot, command] = [freeSlot(server), nextCommand(server)];
  return command === undefined || slot > (slots ?? slot) ? undefined : { slot, command };
}

/** The first slot without a chosen or proposed value. */
function freeSlot({ chosen, leading }: Server): number {
  const taken = new Set(
    [...chosen, ...(leading?.phase === 2 ? leading.proposals : [])].map((it) => it.slot),
  );
  let slot = 1;
  while (taken.has(slot)) slot++;
  return slot;
}

/** The first request that is not yet proposed or chosen. */
function nextCommand({ waiting, chosen, leading, machine }: Server): Command | undefined {
  const placed = [...chosen, ...(leading?.phase === 2 ? leading.proposals : [])];
  return waiting.find(
    (command) =>
      !isAnswered(machine, command) && !placed.some(({ value }) => sameValue(value, command)),
  );
}

/** Phase 2a: the leader proposes a value to all others. Its own acceptor accepts at once. */
function propose(
  server: Server,
  slot: number,
  value: SlotValue,
  why: ProposalReason,
  cluster: Cluster,
): Reaction {
  const { id, leading } = server;
  if (leading?.phase !== 2) throw new Error(`p${id} proposes without leading`);
  const { ballot } = leading;
  const proposals = withSlot(leading.proposals, { slot, value, by: [id] });
  const voted: Server = {
    ...server,
    votes: withVote(server.votes, { slot, ballot, value }, cluster),
    leading: { ...leading, proposals },
  };
  const asked = others(id, cluster).map(
    (to): PaxosMessage => ({ from: id, to, kind: 'accept', ballot, slot, value }),
  );
  const proposed = reactionOf(
    voted,
    { server: id, kind: 'propose', ballot, slot, value, why },
    { server: id, kind: 'accept', ballot, slot, value },
  );
  return andThen(withMessages(proposed, asked), (it) => countVotes(it, slot, cluster));
}

/** The leader hears that a server has accepted its proposal. */
export function receiveAccepted(
  server: Server,
  from: number,
  ballot: Ballot,
  slot: number,
  cluster: Cluster,
): Reaction {
  const { leading } = server;
  const proposal =
    leading?.phase === 2 && leading.ballot === ballot ? atSlot(leading.proposals, slot) : undefined;
  if (leading?.phase !== 2 || proposal === undefined) return reactionOf(server);
  const proposals = withSlot(leading.proposals, { ...proposal, by: withServer(proposal.by, from) });
  return countVotes({ ...server, leading: { ...leading, proposals } }, slot, cluster);
}

/**
 * A value is chosen once a quorum has accepted it with the same ballot. The leader tells the
 * others.
 */
function countVotes(server: Server, slot: number, cluster: Cluster): Reaction {
  const { id, leading } = server;
  const proposal = leading?.phase === 2 ? atSlot(leading.proposals, slot) : undefined;
  if (leading === undefined || proposal === undefined || proposal.by.length < quorum(cluster))
    return reactionOf(server);
  const { value } = proposal;
  const told = others(id, cluster).map(
    (to): PaxosMessage => ({ from: id, to, kind: 'chosen', slot, value }),
  );
  return withMessages(learn(server, slot, value, leading.ballot, cluster), told);
}

/** A leader repeats its messages to the servers that have not answered: messages may be lost. */
export function resend(server: Server, cluster: Cluster): Reaction {
  const { id, leading } = server;
  if (leading === undefined) return reactionOf(server);
  const { ballot } = leading;
  const to = (by: readonly number[]): readonly number[] =>
    others(id, cluster).filter((other) => !by.includes(other));
  if (leading.phase === 1)
    return withMessages(
      reactionOf(server),
      to(leading.by).map((it) => ({
        from: id,
        to: it,
        kind: 'prepare',
        ballot,
        slots: leading.slots,
      })),
    );
  const asked = leading.proposals.flatMap(
    ({ slot, value, by }: PendingProposal & { slot: number }) =>
      to(by).map((it): PaxosMessage => ({ from: id, to: it, kind: 'accept', ballot, slot, value })),
  );
  const told = server.chosen.flatMap(({ slot, value }) =>
    to([]).map((it): PaxosMessage => ({ from: id, to: it, kind: 'chosen', slot, value })),
  );
  return withMessages(reactionOf(server), [...asked, ...told]);
}

function others(id: number, { servers }: Cluster): readonly number[] {
  return Array.from({ length: servers }, (_, i) => i).filter((other) => other !== id);
}

function withServer(by: readonly number[], server: number): readonly number[] {
  return by.includes(server) ? by : [...by, server].sort((a, b) => a - b);
}
