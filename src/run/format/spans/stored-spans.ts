import { Interned } from '../../../collections/interned.js';
import type { PlaceInList, SpanEvent, TracedSpan } from './traced-span.js';

/** What a run needs of a span. There can be millions of them, so names are numbers. */
export interface StoredSpan
  extends Pick<TracedSpan, 'kind' | 'start' | 'end' | 'isAnswered' | 'mayShareId'>,
    PlaceInList {
  readonly id: number;
  readonly causes: readonly number[];
  readonly process: number;
  /** Its name, if the whole span is a checkpoint. */
  readonly checkpoint: string | undefined;
  /** The checkpoints in it. */
  readonly checkpoints: readonly SpanEvent[];
  /** The line on which its document begins. */
  readonly line: number;
}

interface TracedProcess {
  readonly service: string;
  readonly instance: string;
}

/** The spans of an export, as they are read. */
export class StoredSpans {
  readonly all: StoredSpan[] = [];
  #ids = new Interned<string>((id) => id);
  readonly #processes = new Interned<TracedProcess>((it) => `${it.service}\n${it.instance}`);
  #list = '';

  constructor(readonly checkpoint: RegExp) {}

  add(span: TracedSpan, place: PlaceInList, line: number): void {
    const { id, causes, kind, start, end, isAnswered, mayShareId } = span;
    // Most documents with a line of their own look alike, so that they can share the pointer.
    if (place.list !== this.#list) this.#list = place.list;
    const checkpoints = span.events.filter(({ name }) => this.checkpoint.test(name));
    this.all.push({
      id: this.#ids.numberOf(id),
      causes: causes.map((it) => this.#ids.numberOf(it)),
      process: this.#processes.numberOf(span),
      kind,
      start,
      end,
      isAnswered,
      mayShareId,
      checkpoint: this.checkpoint.test(span.name) ? span.name : undefined,
      checkpoints: checkpoints.length === 0 ? NONE : checkpoints,
      line,
      list: this.#list,
      index: place.index,
    });
  }

  /** Ends the reading: the ids are forgotten, because they take as much memory as the run. */
  close(): void {
    this.#ids = new Interned((id) => id);
  }

  /** The service of each process; if it has several processes, also which of them. */
  processNames(): readonly string[] {
    const all = Array.from({ length: this.#processes.size }, (_, p) => this.#processes.item(p));
    const processes = new Map<string, number>();
    for (const { service } of all) processes.set(service, 1 + (processes.get(service) ?? 0));
    return all.map(({ service, instance }) =>
      processes.get(service) === 1 ? service : `${service} ${instance}`.trim(),
    );
  }
}

const NONE: readonly SpanEvent[] = [];
