import type { Cluster } from './cluster.js';
import { commandsOf } from './command.js';
import type { BreakableRule } from './rule.js';
import { newServer, type Server } from './server.js';

/**
 * A finite-state instance of the protocol: no ballot exceeds `ballots`, and there are at most
 * `crashes` crashes in total.
 */
export interface Instance {
  readonly cluster: Cluster & { readonly slots: number };
  readonly ballots: number;
  readonly crashes: number;
  /** The number of commands per leader. */
  readonly commands: number;
}

/** The initial state of the servers. */
export function startOf({ cluster, commands }: Instance): readonly Server[] {
  return newServers(cluster, commands);
}

/** Creates the servers, giving each potential leader `commands` commands to propose. */
export function newServers({ servers, leaders }: Cluster, commands: number): readonly Server[] {
  return Array.from({ length: servers }, (_, id) =>
    newServer(id, id < leaders ? commandsOf(id, commands) : []),
  );
}

/**
 * The default instance, which has every kind of failure and can be explored in seconds. With a
 * broken rule, returns the smallest instance that violates safety. The exception is
 * `promise-not-raised`, whose violation needs five servers, which are too many to explore.
 */
export function usualInstance(broken: BreakableRule | undefined): Instance {
  const defaults = broken === undefined ? DEFAULTS : { ...MINIMAL, ...NEEDED[broken] };
  const { servers, leaders, slots, ...bounds } = defaults;
  return { cluster: { servers, leaders, slots, fill: 'no-op', broken }, ...bounds };
}

const DEFAULTS = { servers: 3, leaders: 2, slots: 2, ballots: 2, crashes: 1, commands: 2 };

const MINIMAL = { servers: 3, leaders: 2, slots: 1, ballots: 2, crashes: 0, commands: 1 };

/** What each broken rule needs, beyond the minimal instance, to violate safety. */
const NEEDED: Partial<Record<BreakableRule, Partial<typeof MINIMAL>>> = {
  'lowest-ballot': { ballots: 3 },
  'forget-promise': { crashes: 1 },
  'gap-without-phase-1': { slots: 2, commands: 2 },
  'half-is-majority': { servers: 4 },
  'stale-promises': { ballots: 3 },
  'vote-without-ballot': { ballots: 3 },
  'execute-past-gap': { leaders: 1, slots: 2, ballots: 1, commands: 2 },
};
