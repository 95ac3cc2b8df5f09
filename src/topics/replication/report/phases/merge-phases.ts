import { fates } from '../../../../model/events/fates.js';
import type { RecordedEvent, Recording, Topic } from '../../protocol/run-recorder.js';

/*
 * Condenses a recorded Multi-Paxos run for a diagram with one lane per server, in which time runs
 * from left to right in columns. A message's topic is its kind and ballot.
 */

/** All that a server does in one phase of one ballot, for any number of slots. */
export interface MergedStep {
  readonly server: number;
  /**
   * The kind of message that the step sends, or another reaction. In an `arrival`, messages arrive
   * and the server does nothing yet, or nothing any more. In `lead`, a leader completes phase 1
   * with nothing to propose, and in `skip`, it begins a ballot without phase 1. In `learn`, a
   * server is told a chosen value, and in `ignore`, it does not act on a request.
   */
  readonly kind:
    | Topic['kind']
    | 'lead'
    | 'skip'
    | 'learn'
    | 'ignore'
    | 'resend'
    | 'arrival'
    | 'down'
    | 'crash'
    | 'recover';
  readonly ballot: string | undefined;
  /** Greater than the columns of the server's earlier steps, and of the steps it hears from. */
  readonly column: number;
  readonly events: RecordedEvent[];
  /** The messages that arrive, as indices into the run's messages. */
  readonly received: number[];
}

export interface MergedPhases {
  /** In the order in which they begin. */
  readonly steps: readonly MergedStep[];
  /** The step that sends each message. */
  readonly senders: ReadonlyMap<number, MergedStep>;
  /** The messages that are sent and never received, by their fate. */
  readonly undelivered: ReadonlyMap<number, 'lost' | 'in transit'>;
}

/**
 * Merges the steps that differ only in their slot, which is sound because slots are independent.
 * A step is never merged across a campaign, a crash, a recovery or a resend, nor across a step of
 * its server in another ballot. Otherwise, the steps keep their order from left to right.
 */
export function mergePhases(recording: Recording): MergedPhases {
  const merger = new Merger(recording);
  for (const moment of momentsOf(recording)) merger.add(moment);
  const outcomes = fates(recording.run);
  const undelivered = [...merger.senders.keys()]
    .filter((message) => outcomes[message] !== 'received')
    .map((it) => [it, outcomes[it] === 'lost' ? 'lost' : 'in transit'] as const);
  return { steps: [...merger.steps], senders: merger.senders, undelivered: new Map(undelivered) };
}

/** What one server receives, does and sends at one time. */
interface Moment {
  readonly server: number;
  readonly received: number[];
  readonly events: RecordedEvent[];
  readonly sent: number[];
}

function momentsOf({ run, acts }: Recording): readonly Moment[] {
  const moments: Moment[] = [];
  const at = (time: number, server: number): Moment =>
    (moments[time] ??= { server, received: [], events: [], sent: [] });
  for (const { time, server, event } of acts) at(time, server).events.push(event);
  for (const [server, log] of run.events.entries())
    for (const it of log)
      if ('message' in it)
        at(it.time!, server)[it.kind === 'send' ? 'sent' : 'received'].push(it.message);
  return Object.values(moments);
}

type Kind = MergedStep['kind'];

/** What the parts of one step have in common. */
type StepKey = Pick<MergedStep, 'server' | 'kind' | 'ballot'>;

/** The steps that no other step is merged across. */
const BARRIERS: readonly Kind[] = ['prepare', 'skip', 'crash', 'recover', 'resend'];

class Merger {
  readonly steps = new Set<MergedStep>();
  readonly senders = new Map<number, MergedStep>();
  /** Each server's steps, from left to right. */
  readonly #lanes: MergedStep[][];
  /** For each server, the steps that can still grow, by kind. They all have one ballot. */
  readonly #open: Map<Kind, MergedStep>[];
  readonly #topics: readonly Topic[];
  /** The column of the latest step. */
  #column = 0;

  constructor({ run, topics }: Recording) {
    this.#lanes = run.events.map(() => []);
    this.#open = run.events.map(() => new Map());
    this.#topics = topics;
  }

  /**
   * Call this in time order. A moment's received messages go to its first step. Each sent message
   * comes from the step of the same kind, or else from the last step, or else from a resend.
   */
  add({ server, received, events, sent }: Moment): void {
    const steps = new Map<Kind, MergedStep>();
    for (const event of events) {
      const step = this.#stepForEvent(server, event, steps.size === 0 ? received : []);
      step?.events.push(event);
      if (step) steps.set(step.kind, step);
    }
    if (steps.size === 0 && received.length > 0) this.#arrive(server, received);
    let defaultSender = [...steps.values()].at(-1);
    for (const message of sent) {
      const { kind } = this.#topics[message]!;
      defaultSender ??= this.#resend(server);
      this.senders.set(message, steps.get(kind) ?? defaultSender);
    }
  }

  /**
   * The step that an event belongs to. A leader's answers to itself have no step of their own.
   * Steps are named after the messages that they send, so a `propose` event belongs to an `accept`
   * step, and an `accept` event to an `accepted` step.
   */
  #stepForEvent(
    server: number,
    event: RecordedEvent,
    received: readonly number[],
  ): MergedStep | undefined {
    const named = 'ballot' in event ? event.ballot?.toString() : undefined;
    const ballot = named ?? this.#ballotOf(received[0]);
    const latestInBallot = (kind: Kind): MergedStep | undefined =>
      this.#lanes[server]!.findLast((it) => it.kind === kind && it.ballot === ballot);
    const step = (kind: Kind, earlier: readonly number[] = []): MergedStep =>
      this.#step({ server, kind, ballot }, [...earlier, ...received]);
    switch (event.event) {
      case 'prepare':
      case 'skip':
      case 'down':
      case 'crash':
      case 'recover':
        return step(event.event);
      case 'promise':
        return (received.length === 0 && latestInBallot('prepare')) || step('promise');
      case 'lead':
        return step('lead', this.#takeArrivals(server, 'promise', ballot));
      case 'propose':
        // Only the first step after phase 1 takes over the promises.
        if (latestInBallot('lead') ?? latestInBallot('accept')) return step('accept');
        return step('accept', this.#takeArrivals(server, 'promise', ballot));
      case 'accept':
        return (received.length === 0 && latestInBallot('accept')) || step('accepted');
      case 'chosen':
        if (this.#topics[received[0] ?? -1]?.kind === 'chosen') return step('learn');
        return step('chosen', this.#takeArrivals(server, 'accepted', ballot));
      case 'execute':
        return this.#lanes[server]!.findLast(({ kind }) => /^(chosen|learn|recover)$/.test(kind));
      default:
        return undefined;
    }
  }

  /** Only a leader sends without an event, and it does so in the ballot of its last campaign. */
  #resend(server: number): MergedStep {
    const campaign = this.#lanes[server]!.findLast(
      ({ kind }) => kind === 'prepare' || kind === 'skip',
    );
    return this.#step({ server, kind: 'resend', ballot: campaign?.ballot }, []);
  }

  /** Records messages that cause no event. A vote beyond the quorum joins the others. */
  #arrive(server: number, received: readonly number[]): void {
    const { kind } = this.#topics[received[0]!]!;
    const ballot = this.#ballotOf(received[0]);
    const chosen =
      kind === 'accepted' && this.#joinableStep({ server, kind: 'chosen', ballot }, received);
    const isRequest = kind === 'prepare' || kind === 'accept';
    if (chosen) chosen.received.push(...received);
    else this.#step({ server, kind: isRequest ? 'ignore' : 'arrival', ballot }, received);
  }

  /**
   * Removes the server's `arrival` steps for this kind of reply and ballot, since its last `chosen`
   * step. Returns their messages, which now belong to the step that acts on the quorum.
   */
  #takeArrivals(
    server: number,
    kind: Topic['kind'],
    ballot: string | undefined,
  ): readonly number[] {
    const lane = this.#lanes[server]!;
    const isAwaited = (it: MergedStep): boolean =>
      it.kind === 'arrival' &&
      it.ballot === ballot &&
      it.received.every((message) => this.#topics[message]!.kind === kind);
    const since = lane.findLastIndex((it) => it.kind === 'chosen') + 1;
    const recent = lane.splice(since);
    const arrivals = recent.filter(isAwaited);
    lane.push(...recent.filter((it) => !isAwaited(it)));
    for (const it of arrivals) this.steps.delete(it);
    if (arrivals.length > 0) this.#open[server]!.delete('arrival');
    return arrivals.flatMap((it) => it.received);
  }

  /** Adds messages to the matching step, which is new unless an earlier one can take them. */
  #step(key: StepKey, received: readonly number[]): MergedStep {
    const step = this.#joinableStep(key, received) ?? this.#begin(key, received);
    step.received.push(...received);
    return step;
  }

  /** An existing step that these messages can join, because they are all sent to its left. */
  #joinableStep(
    { server, kind, ballot }: StepKey,
    received: readonly number[],
  ): MergedStep | undefined {
    const step = this.#open[server]!.get(kind);
    if (step === undefined || step.ballot !== ballot) return undefined;
    const isLast = step === this.#lanes[server]!.at(-1);
    if (!isLast && (kind === 'arrival' || kind === 'resend')) return undefined;
    return this.#earliestColumn(received) <= step.column ? step : undefined;
  }

  #begin({ server, kind, ballot }: StepKey, received: readonly number[]): MergedStep {
    const [lane, open] = [this.#lanes[server]!, this.#open[server]!];
    const column = Math.max(
      this.#column,
      (lane.at(-1)?.column ?? -1) + 1,
      this.#earliestColumn(received),
    );
    const step = { server, kind, ballot, column, events: [], received: [] };
    if (BARRIERS.includes(kind)) for (const it of this.#open) it.clear();
    if (lane.at(-1)?.ballot !== ballot) open.clear();
    // An arrival may be taken back, so it must not delay other servers' steps.
    if (kind !== 'arrival') this.#column = column;
    this.steps.add(step);
    lane.push(step);
    open.set(kind, step);
    return step;
  }

  /** The first column in which all these messages can arrive. */
  #earliestColumn(received: readonly number[]): number {
    return received.reduce((most, it) => Math.max(most, this.senders.get(it)!.column + 1), 0);
  }

  #ballotOf(message: number | undefined): string | undefined {
    if (message === undefined) return undefined;
    return this.#topics[message]!.ballot?.toString() ?? this.senders.get(message)!.ballot;
  }
}
