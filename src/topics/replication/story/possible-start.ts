import { bisect } from '../../../support/collections/bisect.js';
import { firstFound } from '../../../support/collections/first-found.js';
import { list } from '../../../support/text/list.js';
import type { ReplicationCode } from '../codes.js';
import { type Ballot, ownerOf } from '../protocol/cluster.js';
import { sameValue, shortValue } from '../protocol/command.js';
import type { ServerVote } from '../protocol/message.js';
import { atSlot, type Server } from '../protocol/server.js';
import { type Acceptor, haveHistory } from './vote-history.js';

/** Why a state is unreachable, and which part of the state is at fault. */
interface ImpossibleStart {
  readonly code: ReplicationCode;
  readonly at: StartPart;
  readonly message: string;
  readonly hint: string;
}

/** A chosen slot, a server's vote in a slot, or a server's promise. */
export type StartPart =
  `chosen ${number}` | `vote of ${number} in ${number}` | `promise of ${number}`;

/** The initial state that a story (a scripted Multi-Paxos scenario) describes. */
interface Start {
  readonly servers: readonly Server[];
  /** The values that are listed as chosen. */
  readonly chosen: Server['chosen'];
  readonly leaders: number;
  /** The servers whose promise is stated. */
  readonly stated: ReadonlySet<number>;
}

/**
 * Completes a story's initial state, or explains why it is unreachable. An omitted promise defaults
 * to the lowest that the server must have made. If the votes need more promises, they are taken
 * first from servers that the story does not describe, and then from all servers without a stated
 * promise, using the lowest ballot that suffices. Slots that every server knows need no votes.
 */
export function possibleStart(start: Start): readonly Server[] | ImpossibleStart {
  const unstated = start.servers.filter(({ id }) => !start.stated.has(id));
  const undescribed = unstated.filter(
    ({ promised, votes }) => promised === 0 && votes.length === 0,
  );
  const ballots = [...new Set(ballotsIn(start.servers))].sort((a, b) => a - b);
  const least = withPromises(start, unstated, (server) => highestOwn(start, server));
  if (whyImpossible(least) === undefined) return least.servers;
  const raised = (servers: readonly Server[], ballot: Ballot): Start =>
    withPromises(least, servers, () => ballot);
  const highest = ballots.at(-1)!;
  const raisers =
    whyImpossible(raised(undescribed, highest)) === undefined ? undescribed : unstated;
  const wrong = whyImpossible(raised(raisers, highest));
  if (wrong !== undefined) return wrong;
  const isEnough = (i: number) => whyImpossible(raised(raisers, ballots[i]!)) === undefined;
  return raised(raisers, ballots[bisect(0, ballots.length - 1, isEnough)]!).servers;
}

/** Raises the promise of each server in `who` to at least the ballot that `promise` returns. */
function withPromises(
  start: Start,
  who: readonly Server[],
  promise: (server: Server) => Ballot,
): Start {
  const ids = new Set(who.map(({ id }) => id));
  const servers = start.servers.map((server) =>
    ids.has(server.id)
      ? { ...server, promised: Math.max(server.promised, promise(server)) }
      : server,
  );
  return { ...start, servers };
}

/** The server's highest own ballot in the story. It started that ballot, so it also promised it. */
function highestOwn({ servers, leaders }: Start, { id }: Server): Ballot {
  return Math.max(0, ...ballotsIn(servers).filter((it) => it > 0 && ownerOf(it, leaders) === id));
}

function ballotsIn(servers: readonly Server[]): readonly Ballot[] {
  return servers.flatMap(({ promised, votes }) => [promised, ...votes.map((it) => it.ballot)]);
}

function whyImpossible(start: Start): ImpossibleStart | undefined {
  const slots = new Set(start.servers.flatMap(({ votes }) => votes.map(({ slot }) => slot)));
  return (
    conflictingVotes(start) ??
    unstartedBallot(start) ??
    firstFound(start.chosen, (it) => notChosen(start, it)) ??
    firstFound([...slots], (slot) => withoutHistory(start, slot))
  );
}

function votesAt(servers: readonly Server[], slot: number): readonly ServerVote[] {
  return servers.flatMap(({ id, votes }) => {
    const vote = atSlot(votes, slot);
    return vote === undefined ? [] : [{ ...vote, server: id }];
  });
}

/** Finds two servers that accepted different values for the same slot and ballot. */
function conflictingVotes({ servers }: Start): ImpossibleStart | undefined {
  return firstFound(servers, ({ id, votes }) =>
    firstFound(votes, ({ slot, ballot, value }) => {
      const other = votesAt(servers.slice(0, id), slot).find(
        (it) => it.ballot === ballot && !sameValue(it.value, value),
      );
      return (
        other && {
          code: 'story.vote-ballot',
          at: `vote of ${id} in ${slot}`,
          message:
            `p${other.server} and p${id} accepted different values for slot ${slot} in ` +
            `ballot ${ballot}: ` +
            `${shortValue(other.value)} and ${shortValue(value)}`,
          hint: 'use the same value, because a leader proposes only one per slot and ballot',
        }
      );
    }),
  );
}

/**
 * Finds a ballot that is in use although its owner has not promised it, and so never started it.
 */
function unstartedBallot({ servers, leaders }: Start): ImpossibleStart | undefined {
  const used = ballotsIn(servers).filter((it) => it > 0);
  return firstFound(used, (ballot) => {
    const owner = servers[ownerOf(ballot, leaders)]!;
    if (owner.promised >= ballot) return undefined;
    return {
      code: 'story.ballot-owner',
      at: `promise of ${owner.id}`,
      message:
        `ballot ${ballot} is in use and belongs to p${owner.id}, but p${owner.id} has promised ` +
        `only ${owner.promised}`,
      hint: 'raise "promised", because a server promises each ballot that it starts',
    };
  });
}

/**
 * Rejects a value listed as chosen if no quorum accepted it, or if a server later accepted a
 * different value. The votes may be omitted if every server knows the value.
 */
function notChosen(
  { servers }: Start,
  { slot, value }: Server['chosen'][number],
): ImpossibleStart | undefined {
  const votes = votesAt(servers, slot);
  const isKnown = servers.every((server) => atSlot(server.chosen, slot) !== undefined);
  if (isKnown && votes.length === 0) return undefined;
  const ballots = votes.filter((it) => sameValue(it.value, value)).map(({ ballot }) => ballot);
  const since = ballots.sort((a, b) => b - a)[Math.floor(servers.length / 2)];
  if (since === undefined)
    return {
      code: 'story.not-chosen',
      at: `chosen ${slot}`,
      message: `${shortValue(value)} is chosen for slot ${slot}, but no quorum has accepted it`,
      hint: 'list votes from a quorum, or omit all votes if every server knows the value',
    };
  const against = votes.find((it) => it.ballot >= since && !sameValue(it.value, value));
  return (
    against && {
      code: 'story.vote-against',
      at: `vote of ${against.server} in ${slot}`,
      message:
        `p${against.server} accepted a different value for slot ${slot} after ` +
        `${shortValue(value)} was chosen`,
      hint: 'use the chosen value in every later ballot',
    }
  );
}

/** Finds votes for a slot that no run of the protocol can produce together. */
function withoutHistory(start: Start, slot: number): ImpossibleStart | undefined {
  const { servers, leaders, chosen } = start;
  const isChosen = atSlot(chosen, slot) !== undefined;
  const isPossible = (votes: readonly ServerVote[], mustBeChosen = false): boolean =>
    haveHistory(acceptorsOf(servers, votes), leaders, mustBeChosen);
  const all = votesAt(servers, slot);
  if (isPossible(all, isChosen)) return undefined;
  const conflict = all.reduce((left, vote) => {
    const without = left.filter((it) => it !== vote);
    return isPossible(without) ? left : without;
  }, all);
  const last = conflict.reduce((a, b) => (b.ballot >= a.ballot ? b : a));
  return { at: `vote of ${last.server} in ${slot}`, ...conflictText(slot, conflict) };
}

function acceptorsOf(
  servers: readonly Server[],
  votes: readonly ServerVote[],
): readonly Acceptor[] {
  return servers.map(({ id, promised }) => {
    const vote = votes.find(({ server }) => server === id);
    return { promised, vote: vote && { ballot: vote.ballot, value: shortValue(vote.value) } };
  });
}

function conflictText(slot: number, votes: readonly ServerVote[]): Omit<ImpossibleStart, 'at'> {
  const who = list(
    votes.map((it) => `p${it.server} accepted ${shortValue(it.value)} in ballot ${it.ballot}`),
  );
  if (votes.length === 1)
    return {
      code: 'story.vote-unpromised',
      message: `for slot ${slot}, ${who}, but no quorum has promised that ballot`,
      hint: 'raise "promised" on a quorum, because a leader needs those promises to propose',
    };
  return {
    code: 'story.votes-conflict',
    message: `no run can produce these votes for slot ${slot}: ${who}`,
    hint: 'if a lower ballot may have chosen a value, use that value in every higher ballot',
  };
}
