import type { Message as Arrow, Event, Run } from '../../../model/events/run.js';
import { addToGroup } from '../../../support/collections/groups.js';
import type { BallotName, PrepareEvent, TraceEvent } from '../trace/event.js';
import { traceEventOf } from '../trace/trace-of.js';
import type { Cluster } from './cluster.js';
import { shortValue } from './command.js';
import type { PaxosMessage, Vote } from './message.js';
import { messageLabel, prepareLabel, promiseLabel, valueLabel } from './message-label.js';
import type { PaxosEvent } from './reaction.js';
import type { Server } from './server.js';
import { type Action, serverOf, step, type Transition } from './step.js';

/** A run, with what its messages and steps mean in the protocol. */
export interface Recording {
  readonly run: Run;
  /** The topic of each of the run's messages. */
  readonly topics: readonly Topic[];
  /** What the servers did, in order. The times are those of the run's events. */
  readonly acts: readonly TimedAct[];
}

/** A message's kind and ballot. A notification of a chosen value has no ballot. */
export interface Topic {
  readonly kind: PaxosMessage['kind'];
  readonly ballot?: BallotName | undefined;
}

interface TimedAct {
  readonly server: number;
  readonly time: number;
  readonly event: RecordedEvent;
}

/**
 * `lead` means that a simulated leader completes phase 1, but has nothing to propose yet, and
 * `skip` that it begins a ballot without phase 1. `down` means that a server crashed before the
 * recording began.
 */
export type RecordedEvent =
  | TraceEvent
  | { readonly event: 'lead' | 'skip'; readonly ballot: BallotName }
  | { readonly event: 'down' };

/** Replays actions in order. Returns each transition, and the whole sequence as a run. */
export function replay(
  cluster: Cluster,
  start: readonly Server[],
  actions: readonly Action[],
): { readonly steps: readonly Transition[]; readonly run: Run } {
  const { steps, run } = recordActions(cluster, start, actions);
  return { steps, run };
}

/** Like `replay`, but also returns what a phase diagram needs. */
export function recordActions(
  cluster: Cluster,
  start: readonly Server[],
  actions: readonly Action[],
): Recording & { readonly steps: readonly Transition[] } {
  const recorder = new RunRecorder(start.length, cluster.broken);
  let servers = start;
  const steps = actions.map((action) => {
    const after = step(cluster, servers, action);
    recorder.record(action, after);
    servers = after.servers;
    return after;
  });
  return { steps, ...recorder.recording() };
}

/** A send event. Later events may add more messages to it. */
interface SendEvent {
  readonly from: number;
  readonly topic: Topic;
  readonly label: string | undefined;
  readonly time: number;
  readonly sent: Event[];
}

const DOWN = 'down';

/**
 * Records simulated or logged events as a run that can be drawn, with the time of every event and
 * loss. Notifications of chosen values are unlabelled, because they follow a labelled decision.
 *
 * For each step, call `record` or `lose` in a simulation, or `infer` for a log. Follow it with
 * `endStep` if you need `lengths`. Read the results only after the last step, because a receipt can
 * add a message to an earlier send event.
 */
export class RunRecorder {
  /** Each server's events, in groups. A group is a single event, or a `SendEvent`'s `sent`. */
  readonly #logs: readonly (readonly Event[])[][];
  readonly #arrows: Arrow[] = [];
  readonly #topics: Topic[] = [];
  readonly #acts: TimedAct[] = [];
  /**
   * By message key: the latest send event, and the numbers of the copies in transit. A simulated
   * message's key is its JSON. `infer` lists the keys of logged messages.
   */
  readonly #sends = new Map<string, SendEvent>();
  readonly #inTransit = new Map<string, number[]>();
  /** The first send event of each known message. Its duplicates are drawn from there too. */
  readonly #originals = new Map<string, SendEvent>();
  /** The message key of each server's latest proposal for each slot. */
  readonly #proposals = new Map<string, string>();
  /** The latest logged "prepare" for each ballot, and for each ballot in a slot that it lists. */
  readonly #prepares = new Map<string, string>();
  /** Each simulated server's ballot, while it leads in phase 2. */
  readonly #leading = new Map<number, number | undefined>();
  /** The number of groups in each server's log at each call of `endStep`. */
  readonly #stepEnds: (readonly number[])[] = [];
  readonly #skipsPhaseOne: boolean;
  #time = 0;

  /** `broken` is the rule that simulated servers break, if any. */
  constructor(servers: number, broken?: Cluster['broken']) {
    this.#skipsPhaseOne = broken === 'skip-phase-1';
    this.#logs = Array.from({ length: servers }, () => []);
  }

  /**
   * Builds the run. A crash is a crash event if the server stays down, and a checkpoint otherwise.
   */
  run(): Run {
    const events = this.#logs.map((log) => log.flat());
    for (const log of events) {
      const last = log.at(-1);
      if (last?.kind === 'checkpoint' && last.label === DOWN)
        log.splice(-1, 1, { kind: 'crash', time: last.time! });
    }
    return { events, messages: this.#arrows };
  }

  recording(): Recording {
    return { run: this.run(), topics: this.#topics, acts: this.#acts };
  }

  /** The number of events at each server at the end of each completed step. */
  lengths(): readonly (readonly number[])[] {
    const sums = this.#logs.map((log) => {
      const counts = [0];
      for (const { length } of log) counts.push(counts.at(-1)! + length);
      return counts;
    });
    return this.#stepEnds.map((entries) => entries.map((count, p) => sums[p]![count]!));
  }

  endStep(): void {
    this.#stepEnds.push(this.#logs.map((log) => log.length));
  }

  /** Records that a server is down from the start. Call this before the first step. */
  startDown(server: number): void {
    this.#time++;
    this.#recordAct(server, { event: 'down' });
  }

  /**
   * Records an action whose messages are known. A message delivered twice is drawn as sent twice.
   */
  record(action: Action, { servers, sent, events }: Transition): void {
    const server = serverOf(action);
    if (action.kind === 'deliver') this.#ensureSent(action.message);
    this.#time++;
    if (action.kind === 'deliver') this.#receive(server, JSON.stringify(action.message));
    if (events[0]?.kind === 'campaign') this.#add(server, { kind: 'compute' });
    for (const event of events) this.#recordSimulated(servers[server]!, event);
    for (const message of sent) this.#sendSimulated(message, labelOf(message, events));
    this.#noteLeading(servers[server]!, events);
  }

  #recordSimulated({ id, votes }: Server, event: PaxosEvent): void {
    if (this.#skipsPhaseOne && 'slots' in event) {
      // The leader asks nobody for a promise, and ignores its own votes too.
      if (event.kind === 'campaign') this.#recordAct(id, { event: 'skip', ballot: event.ballot });
      return;
    }

    // A leader may already have accepted its own proposals, which its promise did not report.
    const isEarlier = ({ ballot }: Vote): boolean => 'slots' in event && ballot < event.ballot;
    const reported = event.kind === 'promise' ? votes.filter(isEarlier) : [];
    this.#recordAct(id, traceEventOf(event, reported));
  }

  #noteLeading({ id, leading }: Server, events: readonly PaxosEvent[]): void {
    const ballot = leading?.phase === 2 ? leading.ballot : undefined;
    const isNew = ballot !== undefined && ballot !== this.#leading.get(id);
    if (isNew && events.length === 0) this.#recordAct(id, { event: 'lead', ballot });
    this.#leading.set(id, ballot);
  }

  /** Marks one copy of a message as lost. */
  lose(message: PaxosMessage): void {
    this.#ensureSent(message);
    const number = this.#takeFromTransit(JSON.stringify(message), message.to);
    this.#arrows[number] = { ...this.#arrows[number]!, lost: true, lostAt: ++this.#time };
  }

  /** A message may already have been in transit when recording began. */
  #ensureSent(message: PaxosMessage): void {
    if (this.#sends.has(JSON.stringify(message))) return;
    this.#time++;
    this.#sendSimulated(message, labelOf(message, []));
  }

  #sendSimulated(message: PaxosMessage, label: string | undefined): void {
    const key = JSON.stringify(message);
    const ballot = 'ballot' in message ? message.ballot : undefined;
    this.#addSendEvent(message.from, key, { kind: message.kind, ballot }, label);
    this.#addArrow(key, message.to);
    if (!this.#originals.has(key)) this.#originals.set(key, this.#sends.get(key)!);
  }

  /**
   * Infers messages from a logged event. A server that promises or accepts must have received the
   * request, and responses arrive when the leader uses them.
   *
   * For ballot 5 and slot 3, the message keys are `prepare @5` (or `prepare 3@5` for that slot
   * alone), `3@5` for the proposal, `0 for 3@5` for the responses to server 0, and `3` for the
   * notification of the chosen value.
   */
  infer(server: number, it: TraceEvent): void {
    const [ballot, slot] = [`@${'ballot' in it && it.ballot}`, `${'slot' in it && it.slot}`];
    this.#time++;
    if (it.event === 'prepare') this.#prepare(server, ballot, it);
    else if (it.event === 'promise') {
      const label = promiseLabel(it.ballot, it.accepted ?? []);
      this.#answer(server, this.#prepareFor(ballot, it.slots?.[0]), 'promise', label);
    } else if (it.event === 'accept')
      this.#answer(server, slot + ballot, 'accepted', `accepted ${valueLabel(it)}`);
    else if (it.event === 'propose') {
      this.#receiveResponses(server, this.#prepareFor(ballot, it.slot));
      const topic = { kind: 'accept', ballot: it.ballot } as const;
      this.#addSendEvent(server, slot + ballot, topic, `accept ${valueLabel(it)}`);
      this.#proposals.set(`${server} ${slot}`, slot + ballot);
    } else if (it.event === 'chosen') {
      const proposal = this.#proposals.get(`${server} ${slot}`);
      if (proposal === undefined) this.#receive(server, slot);
      else this.#receiveResponses(server, proposal);
    }
    this.#recordAct(server, it);
    if (it.event === 'chosen' && !this.#sends.has(slot))
      this.#addSendEvent(server, slot, { kind: 'chosen' });
  }

  /** If each slot has its own phase 1, several requests can have the same ballot. */
  #prepare(server: number, ballot: string, it: PrepareEvent): void {
    const slots = it.from === undefined ? (it.slots ?? []) : [];
    const key = `prepare ${slots}${ballot}`;
    for (const slot of ['', ...slots]) this.#prepares.set(slot + ballot, key);
    this.#addSendEvent(
      server,
      key,
      { kind: 'prepare', ballot: it.ballot },
      prepareLabel(it.ballot),
    );
  }

  #prepareFor(ballot: string, slot: number | undefined): string {
    return this.#prepares.get(slot + ballot) ?? this.#prepares.get(ballot) ?? ballot;
  }

  #recordAct(server: number, it: RecordedEvent): void {
    this.#acts.push({ server, time: this.#time, event: it });
    if (it.event === 'crash' || it.event === 'down')
      this.#add(server, { kind: 'checkpoint', label: DOWN });
    if (it.event === 'recover') this.#add(server, { kind: 'checkpoint', label: 'up' });
    if (it.event === 'chosen') this.#add(server, { kind: 'decide', value: valueLabel(it) });
  }

  #add(server: number, event: Event): void {
    this.#logs[server]!.push([{ ...event, time: this.#time }]);
  }

  /** Adds a send event without messages. `#addArrow` adds one as each receiver becomes known. */
  #addSendEvent(from: number, key: string, topic: Topic, label?: string): void {
    const sent: Event[] = [];
    this.#logs[from]!.push(sent);
    this.#sends.set(key, { from, topic, label, time: this.#time, sent });
  }

  /** Puts one copy of a message in transit. Its send event must already exist. */
  #addArrow(key: string, to: number): void {
    const latest = this.#sends.get(key)!;
    const original = latest.sent.length > 0 ? this.#originals.get(key) : undefined;
    const { from, topic, label, time, sent } = original ?? latest;
    const message = this.#arrows.push({ from, to, lost: false, ...(label && { label }) }) - 1;
    this.#topics.push(topic);
    sent.push({ kind: 'send', message, time });
    addToGroup(this.#inTransit, key, message);
  }

  /** Takes the oldest copy of a message out of transit. If there is none, a duplicate is sent. */
  #takeFromTransit(key: string, to: number): number {
    if (!this.#inTransit.get(key)?.length) this.#addArrow(key, to);
    return this.#inTransit.get(key)!.shift()!;
  }

  /** Records a receipt and returns the sender, or undefined if no other server sent the message. */
  #receive(server: number, key: string): number | undefined {
    const { from = server } = this.#sends.get(key) ?? {};
    if (from === server) return undefined;
    this.#add(server, { kind: 'receive', message: this.#takeFromTransit(key, server) });
    return from;
  }

  /** Receives the request with this key and responds, if it came from another server. */
  #answer(server: number, key: string, kind: Topic['kind'], label: string): void {
    const to = this.#receive(server, key);
    if (to === undefined) return;
    const { ballot } = this.#sends.get(key)!.topic;
    this.#addSendEvent(server, `${to} for ${key}`, { kind, ballot }, label);
    this.#addArrow(`${to} for ${key}`, to);
  }

  #receiveResponses(server: number, key: string): void {
    for (const message of this.#inTransit.get(`${server} for ${key}`)?.splice(0) ?? [])
      this.#add(server, { kind: 'receive', message });
  }
}

/** An `accepted` message has no value, so its label takes the value from its sender's events. */
function labelOf(message: PaxosMessage, events: readonly PaxosEvent[]): string | undefined {
  if (message.kind === 'chosen') return undefined;
  const vote = message.kind === 'accepted' && events.find((it) => it.kind === 'accept');
  if (!vote) return messageLabel(message);
  return `accepted ${valueLabel({ slot: vote.slot, value: shortValue(vote.value) })}`;
}
