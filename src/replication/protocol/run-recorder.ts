import { addToGroup } from '../../collections/groups.js';
import type { Message as Arrow, Event, Run } from '../../events/run.js';
import type { TraceEvent } from '../trace/event.js';
import { shortName, traceEventOf } from '../trace/trace-of.js';
import type { Cluster } from './cluster.js';
import { messageLabel, type PaxosMessage } from './message.js';
import type { Server } from './server.js';
import { type Action, serverOf, step, type Transition } from './step.js';

/** Replays actions in order. Returns each transition, and the whole sequence as a run. */
export function replay(
  cluster: Cluster,
  start: readonly Server[],
  actions: readonly Action[],
): { readonly steps: readonly Transition[]; readonly run: Run } {
  const recorder = new RunRecorder(start.length);
  let servers = start;
  const steps = actions.map((action) => {
    const after = step(cluster, servers, action);
    recorder.record(action, after);
    servers = after.servers;
    return after;
  });
  return { steps, run: recorder.run() };
}

/** A send event. Later events may add more messages to it. */
interface Sending {
  readonly from: number;
  readonly label: string | undefined;
  readonly sent: Event[];
}

const DOWN: Event = { kind: 'checkpoint', label: 'down' };

/**
 * Records simulated or logged events as a run that can be drawn. Phase-2 responses and
 * notifications of chosen values are unlabelled, because the diagram shows their effects.
 */
export class RunRecorder {
  readonly #logs: readonly (readonly Event[])[][];
  readonly #arrows: Arrow[] = [];
  /** By message content: the latest send event, and the numbers of the copies in transit. */
  readonly #sendings = new Map<string, Sending>();
  readonly #underway = new Map<string, number[]>();
  /** The first send event of each known message. Its duplicates are drawn from there too. */
  readonly #originals = new Map<string, Event[]>();
  /** Each server's latest proposal for each slot. */
  readonly #proposals = new Map<string, string>();
  readonly #steps: (readonly number[])[] = [];

  constructor(servers: number) {
    this.#logs = Array.from({ length: servers }, () => []);
  }

  /**
   * Builds the run. A crash is a crash event if the server stays down, and a checkpoint otherwise.
   */
  run(): Run {
    const events = this.#logs.map((log) => log.flat());
    for (const log of events) if (log.at(-1) === DOWN) log.splice(-1, 1, { kind: 'crash' });
    return { events, messages: this.#arrows };
  }

  /** The number of events at each server at the end of each completed step. */
  lengths(): readonly (readonly number[])[] {
    const sums = this.#logs.map((log) => {
      const counts = [0];
      for (const { length } of log) counts.push(counts.at(-1)! + length);
      return counts;
    });
    return this.#steps.map((entries) => entries.map((count, p) => sums[p]![count]!));
  }

  endStep(): void {
    this.#steps.push(this.#logs.map((log) => log.length));
  }

  /**
   * Records an action whose messages are known. A message delivered twice is drawn as sent twice.
   */
  record(action: Action, { sent, events }: Transition): void {
    const server = serverOf(action);
    if (action.kind === 'deliver') {
      const key = JSON.stringify(action.message);
      // The message may already have been in transit when recording began.
      if (!this.#sendings.has(key)) this.#post(action.message);
      this.#receive(server, key);
    }
    if (events[0]?.kind === 'campaign') this.#add(server, { kind: 'compute' });
    for (const event of events) this.#mark(server, traceEventOf(event));
    for (const message of sent) this.#post(message);
  }

  #post(message: PaxosMessage): void {
    const [key, { kind, from, to }] = [JSON.stringify(message), message];
    const isLabelled = kind !== 'accepted' && kind !== 'chosen';
    this.#offer(from, key, isLabelled ? messageLabel(message) : undefined);
    this.#send(key, to);
    if (!this.#originals.has(key)) this.#originals.set(key, this.#sendings.get(key)!.sent);
  }

  /** Marks one copy of a message as lost. */
  lose(message: PaxosMessage): void {
    const number = this.#underway.get(JSON.stringify(message))?.shift();
    if (number !== undefined) this.#arrows[number] = { ...this.#arrows[number]!, lost: true };
  }

  /**
   * Infers messages from a logged event. A server that promises or accepts must have received the
   * request, and responses arrive when the leader uses them.
   */
  infer(server: number, it: TraceEvent): void {
    const [ballot, slot] = [`@${'ballot' in it && it.ballot}`, `${'slot' in it && it.slot}`];
    if (it.event === 'prepare') this.#offer(server, ballot, `1a ${ballot}`);
    else if (it.event === 'promise') this.#answer(server, ballot, '1b');
    else if (it.event === 'accept') this.#answer(server, slot + ballot);
    else if (it.event === 'propose') {
      this.#collect(server, ballot);
      this.#offer(server, slot + ballot, `2a ${slot}:${shortName(it.value)}`);
      this.#proposals.set(`${server} ${slot}`, slot + ballot);
    } else if (it.event === 'chosen') {
      const proposal = this.#proposals.get(`${server} ${slot}`);
      if (proposal === undefined) this.#receive(server, slot);
      else this.#collect(server, proposal);
    }
    this.#mark(server, it);
    if (it.event === 'chosen' && !this.#sendings.has(slot)) this.#offer(server, slot);
  }

  #mark(server: number, it: TraceEvent): void {
    if (it.event === 'crash') this.#add(server, DOWN);
    if (it.event === 'recover') this.#add(server, { kind: 'checkpoint', label: 'up' });
    if (it.event === 'chosen')
      this.#add(server, { kind: 'decide', value: `${it.slot} ${shortName(it.value)}` });
  }

  #add(server: number, ...events: Event[]): Event[] {
    this.#logs[server]!.push(events);
    return events;
  }

  #offer(from: number, key: string, label?: string): void {
    this.#sendings.set(key, { from, label, sent: this.#add(from) });
  }

  #send(key: string, to: number): void {
    const { from, label, sent } = this.#sendings.get(key)!;
    const message = this.#arrows.push({ from, to, lost: false, ...(label && { label }) }) - 1;
    const original = sent.length > 0 ? this.#originals.get(key) : undefined;
    (original ?? sent).splice(original ? 1 : sent.length, 0, { kind: 'send', message });
    addToGroup(this.#underway, key, message);
  }

  /** Records a receipt and returns the sender, or undefined if no other server sent the message. */
  #receive(server: number, key: string): number | undefined {
    const { from = server } = this.#sendings.get(key) ?? {};
    if (from === server) return undefined;
    if (!this.#underway.get(key)?.length) this.#send(key, server);
    this.#add(server, { kind: 'receive', message: this.#underway.get(key)!.shift()! });
    return from;
  }

  #answer(server: number, key: string, label?: string): void {
    const to = this.#receive(server, key);
    if (to === undefined) return;
    this.#offer(server, `${to} for ${key}`, label);
    this.#send(`${to} for ${key}`, to);
  }

  #collect(server: number, key: string): void {
    for (const message of this.#underway.get(`${server} for ${key}`)?.splice(0) ?? [])
      this.#add(server, { kind: 'receive', message });
  }
}
