import type { Work } from '../../../support/work.js';
import type { Cluster } from '../protocol/cluster.js';
import { newServers } from '../protocol/instance.js';
import type { PaxosMessage } from '../protocol/message.js';
import type { Server } from '../protocol/server.js';
import { type Action, step } from '../protocol/step.js';

/** The servers and the messages in transit, oldest first. Each message is delivered once. */
export interface Configuration {
  readonly servers: readonly Server[];
  readonly underway: readonly PaxosMessage[];
}

/**
 * An infinite schedule in which every message is delivered and no server crashes, but nothing is
 * chosen. After `prefix`, `loop` returns to its starting state with every ballot higher by `shift`,
 * so it can repeat forever.
 */
export interface Lasso {
  readonly cluster: Cluster;
  readonly start: Configuration;
  readonly prefix: readonly Action[];
  readonly loop: readonly Action[];
  readonly shift: number;
}

/** Maximum number of actions to try. Each stores a configuration; six leaders need far fewer. */
export const MAX_ACTIONS = 10_000;

/**
 * Searches for a livelock between leaders. Messages are delivered oldest first, except that a
 * higher `prepare` reaches each server before it can accept a value. Requires at least two leaders
 * and three servers. Returns undefined if no state repeats within `limit` actions. Yields the
 * number of actions tried.
 */
export function* duel(cluster: Cluster, limit = MAX_ACTIONS): Work<Lasso | undefined> {
  const start: Configuration = { servers: newServers(cluster, 1), underway: [] };
  const actions: Action[] = [];
  const seen = new Map<string, { readonly actions: number; readonly base: number }>();
  for (let now = start; actions.length <= limit; ) {
    const base = baseOf(now, cluster);
    const key = JSON.stringify(shifted(now, -base));
    const before = seen.get(key);
    if (before !== undefined) {
      const loop = actions.splice(before.actions);
      return { cluster, start, prefix: actions, loop, shift: base - before.base };
    }
    seen.set(key, { actions: actions.length, base });
    const action = adversary(now, cluster);
    actions.push(action);
    now = follow(now, action, cluster);
    yield actions.length;
  }
  return undefined;
}

/** The adversary's next action. */
function adversary({ servers, underway }: Configuration, { leaders }: Cluster): Action {
  const [oldest] = underway;
  if (oldest === undefined) return { kind: 'campaign', server: 0 };
  const isAccepted =
    oldest.kind === 'accept' && (servers[oldest.to]?.promised ?? 0) <= oldest.ballot;
  if (!isAccepted) return { kind: 'deliver', message: oldest };
  const higher = underway.find(
    (it) => it.kind === 'prepare' && it.to === oldest.to && it.ballot > oldest.ballot,
  );
  return higher === undefined
    ? { kind: 'campaign', server: (oldest.from + 1) % leaders }
    : { kind: 'deliver', message: higher };
}

/** The configuration after an action. A delivered message is no longer in transit. */
export function follow(
  { servers, underway }: Configuration,
  action: Action,
  cluster: Cluster,
): Configuration {
  const after = step(cluster, servers, action);
  const place =
    action.kind === 'deliver' ? underway.findIndex((it) => sameMessage(it, action.message)) : -1;
  if (action.kind === 'deliver' && place < 0)
    throw new Error('a message is delivered that is not underway');
  return {
    servers: after.servers,
    underway: [...(place < 0 ? underway : underway.toSpliced(place, 1)), ...after.sent],
  };
}

function sameMessage(a: PaxosMessage, b: PaxosMessage): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/**
 * The amount to shift ballots down by. It is a multiple of the number of leaders, so every ballot
 * keeps its owner.
 */
function baseOf({ servers }: Configuration, { leaders }: Cluster): number {
  const highest = Math.max(...servers.map(({ promised }) => promised));
  return Math.floor(highest / leaders) * leaders;
}

/**
 * Shifts every ballot except 0 by this amount. The protocol only compares ballots, so the shifted
 * configuration behaves the same way.
 */
export function shifted<T>(data: T, by: number): T {
  return JSON.parse(JSON.stringify(data), (key, value: unknown) => {
    const isBallot =
      (key === 'ballot' || key === 'promised' || key === 'used') && typeof value === 'number';
    return isBallot && value !== 0 ? value + by : value;
  });
}
