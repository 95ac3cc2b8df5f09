import { Random } from '../../random.js';
import type { Run } from '../../run/run.js';
import type { Work } from '../../work.js';
import type { Cluster } from '../protocol/cluster.js';
import { commandsOf, formatValue } from '../protocol/command.js';
import type { PaxosMessage } from '../protocol/message.js';
import type { PaxosEvent } from '../protocol/reaction.js';
import { RunRecorder } from '../protocol/run-recorder.js';
import { newServer, type Server } from '../protocol/server.js';
import { type Action, step } from '../protocol/step.js';
import { type SafetyViolation, violationIn } from '../protocol/violation.js';

/** What may go wrong in a random schedule; chances are from 0 to 1, each per step. */
export interface Schedule {
  readonly cluster: Cluster;
  readonly seed: number;
  /** How many actions there are. */
  readonly steps: number;
  /** How many commands the clients of each would-be leader send. */
  readonly commands: number;
  readonly campaigns: number;
  readonly crashes: number;
  /** Chances that a message is lost, or comes twice. */
  readonly loss: number;
  readonly duplication: number;
}

/** All that can go wrong does, and yet there is progress. */
export const EVERY_FAULT = {
  steps: 200,
  commands: 3,
  campaigns: 0.04,
  crashes: 0.02,
  loss: 0.1,
  duplication: 0.1,
} as const;

/**
 * What came of a schedule: what the servers did, in the order of time, where it ended, and the
 * first violation if there was one, with which it ends.
 */
export interface Scheduled {
  readonly servers: readonly Server[];
  readonly events: readonly PaxosEvent[];
  readonly violation: SafetyViolation | undefined;
  readonly run: Run;
}

/**
 * Runs the protocol in an order that chance chooses: messages overtake each other, get lost or come
 * twice, servers try to lead, crash and recover.
 */
export function randomSchedule(schedule: Schedule): Scheduled {
  return new Chance(schedule).play();
}

class Chance {
  readonly #random: Random;
  readonly #recorder: RunRecorder;
  readonly #underway: PaxosMessage[] = [];
  readonly #events: PaxosEvent[] = [];
  #servers: readonly Server[];
  readonly #requests: readonly Action[];
  readonly #requested: ReadonlySet<string>;
  #violation: SafetyViolation | undefined;

  constructor(readonly schedule: Schedule) {
    const { servers, leaders } = schedule.cluster;
    const commands = Array.from({ length: leaders }, (_, id) => commandsOf(id, schedule.commands));
    this.#requests = commands.flatMap((all, server) =>
      all.map((command): Action => ({ kind: 'request', server, command })),
    );
    this.#requested = new Set(commands.flat().map(formatValue));
    this.#random = new Random(schedule.seed);
    this.#recorder = new RunRecorder(servers);
    this.#servers = Array.from({ length: servers }, (_, id) => newServer(id));
  }

  play(): Scheduled {
    const later = [...this.#random.shuffled(this.#requests)];
    for (let i = 0; i < this.schedule.steps && this.#violation === undefined; i++) {
      const action = this.#next(later);
      if (action !== undefined) this.#act(action);
    }
    return {
      servers: this.#servers,
      events: this.#events,
      violation: this.#violation,
      run: this.#recorder.run(),
    };
  }

  /**
   * Crashes, campaigns, requests and repetitions now and then; otherwise some message that is
   * underway.
   */
  #next(later: Action[]): Action | undefined {
    const { cluster, campaigns, crashes } = this.schedule;
    const chance = this.#random.fraction();
    const server = this.#random.below(cluster.servers);
    if (chance < crashes)
      return { kind: this.#servers[server]?.isUp ? 'crash' : 'recover', server };
    if (chance < crashes + campaigns || !this.#servers.some(({ leading }) => leading))
      return { kind: 'campaign', server: this.#random.below(cluster.leaders) };
    if (chance > 0.95) return later.pop() ?? { kind: 'resend', server };
    if (chance > 0.9 && cluster.broken === 'unanswered-is-empty')
      return { kind: 'stop-waiting', server };
    return this.#delivery();
  }

  #delivery(): Action | undefined {
    const { loss, duplication } = this.schedule;
    if (this.#underway.length === 0) return undefined;
    const place = this.#random.below(this.#underway.length);
    const message = this.#underway[place]!;
    const chance = this.#random.fraction();
    if (chance >= duplication) this.#underway.splice(place, 1);
    if (chance < duplication || chance < 1 - loss) return { kind: 'deliver', message };
    this.#recorder.lose(message);
    return undefined;
  }

  #act(action: Action): void {
    if (action.kind === 'deliver' && !this.#servers[action.message.to]?.isUp)
      this.#recorder.lose(action.message);
    else this.#take(action);
  }

  #take(action: Action): void {
    const after = step(this.schedule.cluster, this.#servers, action);
    this.#recorder.record(action, after);
    this.#servers = after.servers;
    if (after.events.some(({ kind }) => kind === 'chosen'))
      this.#violation = violationIn(this.#servers, (value) =>
        this.#requested.has(formatValue(value)),
      );
    this.#underway.push(...after.sent);
    this.#events.push(...after.events);
  }
}

/** What happened in many random schedules, all together. */
export interface ScheduleTotals {
  readonly schedules: number;
  readonly crashes: number;
  /** How often a server learned what is chosen, and how often it executed a command. */
  readonly learned: number;
  readonly executed: number;
  /** The schedule that violates safety, if there is one; it is the last one. */
  readonly found?: { readonly seed: number; readonly violation: SafetyViolation };
}

/**
 * Runs random schedules with the seeds from `seed` on, until one violates safety. Returns the
 * totals and what happened in the last schedule. Yields how many schedules were run.
 */
export function* runSchedules(
  cluster: Cluster,
  { count, seed }: { readonly count: number; readonly seed: number },
): Work<{ readonly totals: ScheduleTotals; readonly last: readonly PaxosEvent[] }> {
  let totals: ScheduleTotals = { schedules: 0, crashes: 0, learned: 0, executed: 0 };
  let last: readonly PaxosEvent[] = [];
  while (totals.schedules < count && totals.found === undefined) {
    const next = seed + totals.schedules;
    const schedule = randomSchedule({ ...EVERY_FAULT, cluster, seed: next });
    totals = added(totals, schedule, next);
    last = schedule.events;
    yield totals.schedules;
  }
  return { totals, last };
}

function added(
  totals: ScheduleTotals,
  { events, violation }: Scheduled,
  seed: number,
): ScheduleTotals {
  const times = (kind: PaxosEvent['kind']): number =>
    events.filter((it) => it.kind === kind).length;
  return {
    schedules: totals.schedules + 1,
    crashes: totals.crashes + times('crash'),
    learned: totals.learned + times('chosen'),
    executed: totals.executed + times('execute'),
    ...(violation === undefined ? {} : { found: { seed, violation } }),
  };
}
