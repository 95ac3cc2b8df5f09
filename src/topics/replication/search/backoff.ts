import { Random } from '../../../support/random.js';
import type { Work } from '../../../support/work.js';
import type { Cluster } from '../protocol/cluster.js';
import { newServers } from '../protocol/instance.js';
import { type Action, react, serverOf } from '../protocol/step.js';

/**
 * Strategies for when a pre-empted leader retries. All times are in message delays.
 * - `impatient`: immediately.
 * - `random back-off`: after a random delay, from a range that doubles with each attempt.
 * - `leader lease`: once the leader it made a promise to has had time to decide.
 */
export const BACK_OFFS = ['impatient', 'random back-off', 'leader lease'] as const;

export type BackOff = (typeof BACK_OFFS)[number];

export interface ContestOptions {
  readonly cluster: Cluster;
  readonly backOff: BackOff;
  readonly seed: number;
  /** The time limit for a contest, in message delays. */
  readonly horizon: number;
}

/**
 * The outcome of a contest: when a server first learned a chosen value (undefined if none did), and
 * the number of campaigns.
 */
export interface Contest {
  readonly decided: number | undefined;
  readonly campaigns: number;
}

/**
 * The lease duration, which must outlast the slowest decision. A decision takes two round trips,
 * and each message takes 1 ± 0.2 delays.
 */
const [LEASE, JITTER] = [6, 0.2] as const;

/**
 * Simulates leaders that all campaign within one message delay on a lossless network, until a
 * server learns a chosen value.
 */
export function contest({ cluster, backOff, seed, horizon }: ContestOptions): Contest {
  const random = new Random(seed);
  const due: { readonly at: number; readonly action: Action }[] = [];
  // `lease` is the time until which the server defers to another leader.
  const peers = newServers(cluster, 1).map((server) => ({ server, tries: 0, lease: 0 }));
  let decided: number | undefined;

  const plan = (at: number, action: Action): void => {
    due.splice(due.findLastIndex((it) => it.at <= at) + 1, 0, { at, action });
  };
  const pauseAfter = (tries: number): number =>
    backOff === 'random back-off' ? random.fraction() * 2 ** Math.min(tries, 10) : 0;
  const take = (at: number, action: Action): void => {
    const peer = peers[serverOf(action)]!;
    const wasLeading = peer.server.leading !== undefined;
    const { server, sent, events } = react(cluster, peer.server, action);
    peer.server = server;
    if (server.chosen.length > 0) decided = at;
    for (const message of sent)
      plan(at + (1 - JITTER + 2 * JITTER * random.fraction()), { kind: 'deliver', message });
    if (action.kind === 'campaign') peer.tries++;
    else if (events.some(({ kind }) => kind === 'promise')) {
      if (backOff === 'leader lease') peer.lease = at + LEASE;
      if (wasLeading) plan(at + pauseAfter(peer.tries), { kind: 'campaign', server: server.id });
    }
  };

  for (let server = 0; server < cluster.leaders; server++)
    plan(random.fraction(), { kind: 'campaign', server });
  while (decided === undefined && due[0] !== undefined && due[0].at <= horizon) {
    const { at, action } = due.shift()!;
    const { lease } = peers[serverOf(action)]!;
    if (action.kind === 'campaign' && lease > at) plan(lease, action);
    else take(at, action);
  }
  return { decided, campaigns: peers.reduce((sum, { tries }) => sum + tries, 0) };
}

/** All contests for one back-off strategy. */
export interface Contests {
  readonly backOff: BackOff;
  readonly contests: readonly Contest[];
}

/** Runs the same `trials` contests with each back-off strategy. Yields the number completed. */
export function* runContests(
  cluster: Cluster,
  { trials, horizon, seed }: Readonly<Record<'trials' | 'horizon' | 'seed', number>>,
): Work<readonly Contests[]> {
  const all: Contests[] = [];
  for (const backOff of BACK_OFFS) {
    const contests: Contest[] = [];
    for (let i = 0; i < trials; i++) {
      contests.push(contest({ cluster, backOff, seed: seed + i, horizon }));
      yield all.length * trials + contests.length;
    }
    all.push({ backOff, contests });
  }
  return all;
}

/** The fraction of contests decided by `time`. */
export function decidedBy(contests: readonly Contest[], time: number): number {
  const done = contests.filter(({ decided }) => decided !== undefined && decided <= time);
  return done.length / contests.length;
}
