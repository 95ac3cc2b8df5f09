import { Random } from '../../random.js';
import type { Work } from '../../work.js';
import type { Cluster } from '../protocol/cluster.js';
import { commandsOf } from '../protocol/command.js';
import { newServer, type Server } from '../protocol/server.js';
import { type Action, serverOf, step } from '../protocol/step.js';

/**
 * When a leader that was pre-empted tries again. All times are in message delays.
 * - `impatient`: at once.
 * - `random back-off`: after a random time, from a span that doubles with every try.
 * - `leader lease`: once the leader that has its promise has had time to decide.
 */
export const BACK_OFFS = ['impatient', 'random back-off', 'leader lease'] as const;

export type BackOff = (typeof BACK_OFFS)[number];

export interface ContestOptions {
  readonly cluster: Cluster;
  readonly backOff: BackOff;
  readonly seed: number;
  /** After so much time without a decision it is given up. */
  readonly horizon: number;
}

/**
 * The outcome: when a server first knew that a value is chosen, undefined if none did; and how
 * often servers tried to lead.
 */
export interface Contest {
  readonly decided: number | undefined;
  readonly campaigns: number;
}

/**
 * A decision takes four delays, phase 1 and phase 2 there and back; a lease lasts longer than that
 * at its slowest. A message takes 1 ± 0.2.
 */
const [LEASE, JITTER] = [6, 0.2] as const;

/**
 * Would-be leaders that all begin within one delay, over a network that loses nothing, until a
 * server knows that a value is chosen.
 */
export function contest(options: ContestOptions): Contest {
  return new LeaderContest(options).run();
}

interface PlannedAction {
  readonly at: number;
  readonly action: Action;
}

class LeaderContest {
  readonly #random: Random;
  readonly #due: PlannedAction[] = [];
  readonly #tries: number[];
  /** Until when each server lets another lead. */
  readonly #leases: number[];
  #servers: readonly Server[];

  constructor(readonly options: ContestOptions) {
    const { servers, leaders } = options.cluster;
    this.#random = new Random(options.seed);
    this.#servers = Array.from({ length: servers }, (_, id) =>
      newServer(id, id < leaders ? commandsOf(id, 1) : []),
    );
    this.#tries = this.#servers.map(() => 0);
    this.#leases = this.#servers.map(() => 0);
    for (let server = 0; server < leaders; server++)
      this.#plan(this.#random.fraction(), { kind: 'campaign', server });
  }

  run(): Contest {
    for (
      let next = this.#next();
      next !== undefined && next.at <= this.options.horizon;
      next = this.#next()
    ) {
      this.#act(next);
      if (this.#servers.some(({ chosen }) => chosen.length > 0)) return this.#result(next.at);
    }
    return this.#result(undefined);
  }

  #result(decided: number | undefined): Contest {
    return { decided, campaigns: this.#tries.reduce((sum, tries) => sum + tries, 0) };
  }

  #act({ at, action }: PlannedAction): void {
    const id = serverOf(action);
    const lease = this.#leases[id]!;
    if (action.kind === 'campaign' && lease > at) this.#plan(lease, action);
    else this.#take(at, id, action);
  }

  #take(at: number, id: number, action: Action): void {
    const wasLeading = this.#servers[id]?.leading !== undefined;
    const { servers, sent, events } = step(this.options.cluster, this.#servers, action);
    this.#servers = servers;
    for (const message of sent) this.#plan(at + this.#delay(), { kind: 'deliver', message });
    if (action.kind === 'campaign') this.#tries[id]!++;
    else if (events.some(({ kind }) => kind === 'promise')) this.#yield(at, id, wasLeading);
  }

  /** A server has promised something to another leader. */
  #yield(at: number, id: number, wasLeading: boolean): void {
    const { backOff } = this.options;
    if (backOff === 'leader lease') this.#leases[id] = at + LEASE;
    if (!wasLeading) return;
    const wait =
      backOff === 'random back-off'
        ? this.#random.fraction() * 2 ** Math.min(this.#tries[id]!, 10)
        : 0;
    this.#plan(at + wait, { kind: 'campaign', server: id });
  }

  #delay(): number {
    return 1 - JITTER + 2 * JITTER * this.#random.fraction();
  }

  #plan(at: number, action: Action): void {
    const place = this.#due.findLastIndex((it) => it.at <= at);
    this.#due.splice(place + 1, 0, { at, action });
  }

  #next(): PlannedAction | undefined {
    return this.#due.shift();
  }
}

/** All contests of one way to try again. */
export interface Contests {
  readonly backOff: BackOff;
  readonly contests: readonly Contest[];
}

export interface ContestsOptions {
  /** How many contests there are of each way to try again. */
  readonly trials: number;
  /** In message delays: a contest without a decision ends then. */
  readonly horizon: number;
  readonly seed: number;
}

/** Holds the same contests under every way to try again. Yields how many were held. */
export function* holdContests(
  cluster: Cluster,
  { trials, horizon, seed }: ContestsOptions,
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

/** The share of contests that were decided by a time. */
export function decidedBy(contests: readonly Contest[], time: number): number {
  return (
    contests.filter(({ decided }) => decided !== undefined && decided <= time).length /
    contests.length
  );
}
