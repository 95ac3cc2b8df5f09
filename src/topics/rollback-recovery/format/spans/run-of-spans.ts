import type { Event, Message, Run } from '../../../../model/events/run.js';
import { groupBy } from '../../../../support/collections/groups.js';
import { Interner } from '../../../../support/collections/interner.js';
import { searchEach } from '../../../../support/input/time-limit.js';
import { CHECKPOINT as CHECKPOINT_WORD } from '../notes.js';
import type { PlaceInList, SpanEvent, TracedSpan } from './traced-span.js';
import { fullIds } from './truncated-ids.js';

/** A run event, with its time on the local clock and the span that it comes from. */
interface TimedEvent {
  readonly event: Event;
  readonly span: StoredSpan;
  readonly time: bigint;
  readonly side: Side;
  /** The name of a checkpoint. */
  readonly text?: string;
}

/** Whether an event is at the start of its span, during the span, or at its end. */
type Side = 'start' | 'within' | 'end';

export interface RunOfSpans {
  readonly run: Run;
  readonly names: readonly string[];
  /** Per process, p0 first. */
  readonly events: readonly (readonly TimedEvent[])[];
  /** The number of causes that are missing from the export. */
  readonly missing: number;
}

/**
 * Builds a run from spans. A span whose parent or link is in another process has received a message
 * from it, and a server also replies to its client. Timestamps are compared only within a process,
 * so clock skew does not matter.
 */
export function runOfSpans(spans: StoredSpans): RunOfSpans {
  const builder = new RunBuilder(spans);
  for (const span of spans.all)
    for (const cause of builder.causesOf(span)) builder.addMessages(cause, span);
  for (const span of spans.all) builder.addLocalEvents(span);
  return builder.end();
}

const CHECKPOINT: Event = { kind: 'checkpoint' };
const COMPUTE: Event = { kind: 'compute' };

/** Maximum depth of a span's chain of causes, for the purpose of ordering events. */
const MAX_DEPTH = 1000;

/**
 * Collects each process's events. A span's causes are its parent and its linked spans.
 *
 * Add all messages first, because `addLocalEvents` must know which spans have none. Then add the
 * local events, and call `end`.
 */
class RunBuilder {
  readonly #names: readonly string[];
  readonly #events: readonly TimedEvent[][];
  readonly #byId: StoredSpan[] = [];
  /** Server spans that share their client's id, as Zipkin allows, by that id and their process. */
  readonly #sharing = new Map<number, Map<number, StoredSpan>>();
  readonly #messages: Message[] = [];
  readonly #spansWithEvents = new Set<StoredSpan>();
  #missing = 0;

  constructor(spans: StoredSpans) {
    this.#names = spans.processNames();
    this.#events = this.#names.map(() => []);
    for (const span of spans.all) if (!span.mayShareId) this.#byId[span.id] = span;
    for (const span of spans.all) {
      if (!span.mayShareId) continue;
      const { id, process } = span;
      if (this.#byId[id]?.kind !== 'client') this.#byId[id] = span;
      else this.#sharing.set(id, (this.#sharing.get(id) ?? new Map()).set(process, span));
    }
  }

  /**
   * Missing causes are undefined. A server span that shares its client's id is caused by that
   * client. A reference to a shared id means the server span in this process, or else the client
   * span if that is in this process, or else the first server span.
   */
  causesOf({ id: ownId, causes, process, mayShareId }: StoredSpan): (StoredSpan | undefined)[] {
    if (mayShareId && this.#sharing.has(ownId)) return [this.#byId[ownId]];
    return causes.map((id) => {
      const [span, servers] = [this.#byId[id], this.#sharing.get(id)];
      if (servers === undefined) return span;
      return (
        servers.get(process) ?? (span?.process === process ? span : servers.values().next().value)
      );
    });
  }

  /** Adds the messages between a span and one of its causes, if they are in different processes. */
  addMessages(cause: StoredSpan | undefined, span: StoredSpan): void {
    if (cause === undefined) this.#missing++;
    if (cause === undefined || cause.process === span.process) return;
    this.#send(cause, span, 'start');
    if (cause.kind === 'client' && span.kind === 'server' && cause.isAnswered)
      this.#send(span, cause, 'end');
  }

  /** Adds a span's checkpoints. A span without checkpoints or messages is just a computation. */
  addLocalEvents(span: StoredSpan): void {
    for (const { name, time } of span.checkpoints)
      this.#add({ event: CHECKPOINT, span, time, side: 'within', text: name });
    if (span.checkpoint !== undefined)
      this.#add({ event: CHECKPOINT, span, time: span.end, side: 'end', text: span.checkpoint });
    else if (!this.#spansWithEvents.has(span)) this.#addAt(span, 'end', COMPUTE);
  }

  end(): RunOfSpans {
    for (const log of this.#events)
      log.sort((a, b) =>
        a.time === b.time ? this.#rankOf(a) - this.#rankOf(b) : a.time < b.time ? -1 : 1,
      );
    const run = {
      events: this.#events.map((log) => log.map(({ event }) => event)),
      messages: this.#messages,
    };
    return { run, names: this.#names, events: this.#events, missing: this.#missing };
  }

  /** Both ends of a message are at the start of their spans, or both at the end. */
  #send(from: StoredSpan, to: StoredSpan, side: 'start' | 'end'): void {
    const ends = { from: from.process, to: to.process, lost: false };
    const message = this.#messages.push(ends) - 1;
    this.#addAt(from, side, { kind: 'send', message });
    this.#addAt(to, side, { kind: 'receive', message });
  }

  #addAt(span: StoredSpan, side: 'start' | 'end', event: Event): void {
    this.#add({ event, span, time: span[side], side });
  }

  #add(event: TimedEvent): void {
    this.#events[event.span.process]!.push(event);
    this.#spansWithEvents.add(event.span);
  }

  /**
   * Breaks ties between simultaneous events: span starts come first, then events within spans, then
   * span ends. A cause starts before its effects, and ends after them.
   */
  #rankOf({ span, side }: TimedEvent): number {
    if (side === 'within') return MAX_DEPTH;
    const depth = this.#depthOf(span);
    return side === 'start' ? depth : 2 * MAX_DEPTH - depth;
  }

  #depthOf(span: StoredSpan): number {
    const causeOf = (it: StoredSpan) => this.causesOf(it)[0];
    let depth = 0;
    for (let up = causeOf(span); up && depth < MAX_DEPTH - 1; up = causeOf(up)) depth++;
    return depth;
  }
}

/** The span data that a run needs. There can be millions of spans, so names are interned. */
export interface StoredSpan
  extends Pick<TracedSpan, 'kind' | 'start' | 'end' | 'isAnswered' | 'mayShareId'>,
    PlaceInList {
  id: number;
  causes: readonly number[];
  readonly process: number;
  /** The span's name, if the whole span is a checkpoint. */
  checkpoint: string | undefined;
  /** The checkpoints within the span. */
  checkpoints: readonly SpanEvent[];
  /** The line on which its document begins. */
  readonly line: number;
}

type TracedProcess = Pick<TracedSpan, 'service' | 'instance'>;

/** The spans of an export. Call `add` for each span, and `close` before `runOfSpans`. */
export class StoredSpans {
  readonly all: StoredSpan[] = [];
  #ids = new Interner<string>((id) => id);
  readonly #processes = new Interner<TracedProcess>((it) => `${it.service}\n${it.instance}`);
  #lastListPointer = '';
  /** Spans whose names have not yet been tested against the checkpoint pattern. */
  readonly #unfiltered: StoredSpan[] = [];

  constructor(readonly checkpoint: RegExp) {}

  add(span: TracedSpan, place: PlaceInList, line: number): void {
    const { id, causes, kind, start, end, isAnswered, mayShareId } = span;
    // Most single-line documents have the same structure, so they can share the pointer.
    if (place.list !== this.#lastListPointer) this.#lastListPointer = place.list;
    this.all.push({
      id: this.#ids.numberOf(id),
      causes: causes.map((it) => this.#ids.numberOf(it)),
      process: this.#processes.numberOf(span),
      kind,
      start,
      end,
      isAnswered,
      mayShareId,
      // Every name counts as a checkpoint until `#filterNames` has tested it.
      checkpoint: span.name,
      checkpoints: span.events,
      line,
      list: this.#lastListPointer,
      index: place.index,
    });
    if (this.#unfiltered.push(this.all.at(-1)!) >= BATCH_SIZE) this.#filterNames();
  }

  /** Keeps only checkpoint names. On a timeout, the reported offset is the span's line number. */
  #filterNames(): void {
    const isCheckpoint = (name = '') => name.search(this.checkpoint) >= 0;
    const filter = (span: StoredSpan) => {
      const checkpoints = span.checkpoints.filter(({ name }) => isCheckpoint(name));
      span.checkpoints = checkpoints.length === 0 ? NONE : checkpoints;
      if (!isCheckpoint(span.checkpoint)) span.checkpoint = undefined;
    };
    const spans = this.#unfiltered.splice(0);
    if (this.checkpoint === CHECKPOINT_WORD) spans.forEach(filter);
    else searchEach(spans, 0, filter, ({ line }) => line);
  }

  /** Finishes reading and discards the ids, because they take as much memory as the run. */
  close(): void {
    this.#filterNames();
    // Older tracers truncate trace ids to 64 bits, so map those ids to their full form.
    const full = fullIds(this.#ids.size, (index) => this.#ids.item(index));
    if (full.size > 0)
      for (const span of this.all) {
        span.id = full.get(span.id) ?? span.id;
        span.causes = span.causes.map((id) => full.get(id) ?? id);
      }
    this.#ids = new Interner((id) => id);
  }

  /** Names each process after its service, adding the instance if the service has several. */
  processNames(): readonly string[] {
    const all = Array.from({ length: this.#processes.size }, (_, p) => this.#processes.item(p));
    const processes = groupBy(all, (it) => it.service);
    return all.map(({ service, instance }) =>
      processes.get(service)!.length === 1 ? service : `${service} ${instance}`.trim(),
    );
  }
}

/** Spans are tested in batches, because setting up a time limit per span is too costly. */
const BATCH_SIZE = 512;

const NONE: readonly SpanEvent[] = [];
