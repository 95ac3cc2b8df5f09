import { Random } from '../../../support/random.js';
import type { Work } from '../../../support/work.js';
import type { Cluster } from '../protocol/cluster.js';
import { formatValue } from '../protocol/command.js';
import { newServers } from '../protocol/instance.js';
import type { PaxosMessage } from '../protocol/message.js';
import type { PaxosEvent } from '../protocol/reaction.js';
import type { RunRecorder } from '../protocol/run-recorder.js';
import type { Server } from '../protocol/server.js';
import { type Action, step } from '../protocol/step.js';
import { type SafetyViolation, violationIn } from '../protocol/violation.js';

/** The parameters of a random schedule. Probabilities are per step, from 0 to 1. */
export interface Schedule {
  readonly cluster: Cluster;
  readonly seed: number;
  /** The number of actions. */
  readonly steps: number;
  /** The number of client commands per leader. */
  readonly commands: number;
  readonly campaigns: number;
  readonly crashes: number;
  /** The probabilities that a message is lost or duplicated. */
  readonly loss: number;
  readonly duplication: number;
}

/** Probabilities at which every kind of fault occurs but the servers still make progress. */
export const EVERY_FAULT = {
  steps: 200,
  commands: 3,
  campaigns: 0.04,
  crashes: 0.02,
  loss: 0.1,
  duplication: 0.1,
} as const;

/** The final state and the events of a schedule. A schedule ends at the first violation. */
export interface Scheduled {
  readonly servers: readonly Server[];
  readonly events: readonly PaxosEvent[];
  readonly violation: SafetyViolation | undefined;
}

/**
 * Runs the protocol under a random schedule. Messages are reordered, lost and duplicated, and
 * servers campaign, crash and recover.
 */
export class RandomRun {
  readonly #random: Random;
  readonly #inTransit: PaxosMessage[] = [];
  #servers: readonly Server[];

  constructor(
    readonly schedule: Schedule,
    readonly recorder?: RunRecorder,
  ) {
    this.#random = new Random(schedule.seed);
    this.#servers = newServers(schedule.cluster, 0);
  }

  play(): Scheduled {
    const { cluster, commands, steps } = this.schedule;
    const requests = newServers(cluster, commands).flatMap(({ id, waiting }) =>
      waiting.map((command) => ({ kind: 'request', server: id, command }) as const),
    );
    const requested = new Set(requests.map(({ command }) => formatValue(command)));
    const unsentRequests = [...this.#random.shuffled(requests)];
    const events: PaxosEvent[] = [];
    let violation: SafetyViolation | undefined;
    for (let i = 0; i < steps && violation === undefined; i++) {
      const action = this.#next(unsentRequests);
      if (action === undefined) continue;
      const after = step(cluster, this.#servers, action);
      this.recorder?.record(action, after);
      this.#servers = after.servers;
      this.#inTransit.push(...after.sent);
      events.push(...after.events);
      if (after.events.some(({ kind }) => kind === 'chosen'))
        violation = violationIn(after.servers, (value) => requested.has(formatValue(value)));
    }
    return { servers: this.#servers, events, violation };
  }

  /** Usually picks a delivery, and occasionally a crash, campaign, request or resend. */
  #next(unsentRequests: Action[]): Action | undefined {
    const { cluster, campaigns, crashes } = this.schedule;
    const chance = this.#random.fraction();
    const server = this.#random.below(cluster.servers);
    if (chance < crashes)
      return { kind: this.#servers[server]?.isUp ? 'crash' : 'recover', server };
    if (chance < crashes + campaigns || !this.#servers.some(({ leading }) => leading))
      return { kind: 'campaign', server: this.#random.below(cluster.leaders) };
    if (chance > 0.95) return unsentRequests.pop() ?? { kind: 'resend', server };
    if (chance > 0.9 && cluster.broken === 'unanswered-is-empty')
      return { kind: 'stop-waiting', server };
    return this.#delivery();
  }

  #delivery(): Action | undefined {
    const { loss, duplication } = this.schedule;
    if (this.#inTransit.length === 0) return undefined;
    const place = this.#random.below(this.#inTransit.length);
    const message = this.#inTransit[place]!;
    const chance = this.#random.fraction();
    if (chance >= duplication) this.#inTransit.splice(place, 1);
    const arrives = chance < duplication || chance < 1 - loss;
    if (arrives && this.#servers[message.to]!.isUp) return { kind: 'deliver', message };
    this.recorder?.lose(message);
    return undefined;
  }
}

/** Totals over many random schedules. */
export interface ScheduleTotals {
  readonly schedules: number;
  readonly crashes: number;
  /** The number of times a server learned a chosen value, and the number of commands executed. */
  readonly learned: number;
  readonly executed: number;
  /** The schedule that violates safety, if any. It is always the last one that was run. */
  readonly found?: { readonly seed: number; readonly violation: SafetyViolation };
}

/**
 * Runs random schedules with consecutive seeds, starting at `seed`, until one violates safety.
 * Returns the totals and the last schedule's events. Yields the number of schedules run.
 */
export function* runSchedules(
  cluster: Cluster,
  { count, seed }: { readonly count: number; readonly seed: number },
): Work<{ readonly totals: ScheduleTotals; readonly last: readonly PaxosEvent[] }> {
  const totals = { schedules: 0, crashes: 0, learned: 0, executed: 0 };
  let last: readonly PaxosEvent[] = [];
  for (let next = seed; totals.schedules < count; next++) {
    const { events, violation } = new RandomRun({ ...EVERY_FAULT, cluster, seed: next }).play();
    const times = (kind: PaxosEvent['kind']) => events.filter((it) => it.kind === kind).length;
    totals.crashes += times('crash');
    totals.learned += times('chosen');
    totals.executed += times('execute');
    last = events;
    yield ++totals.schedules;
    if (violation) return { totals: { ...totals, found: { seed: next, violation } }, last };
  }
  return { totals, last };
}
