import { Interner } from '../../../../support/collections/interner.js';
import { searchEach } from '../../../../support/input/time-limit.js';
import { MENTIONS_CHECKPOINT } from '../checkpoint-texts.js';
import { mergeRecords, type SpanRecord } from './merge-records.js';
import { processKey, processNames, sameProcesses } from './processes.js';
import type { PlaceInList, SpanEvent, TracedProcess, TracedSpan } from './traced-span.js';
import { fullIds } from './truncated-ids.js';

/** A span with everything that its records say. */
export type StoredSpan = Readonly<SpanRecord> & { readonly start: bigint };

/** The contents of an export. */
export interface SpanSet {
  readonly spans: readonly StoredSpan[];
  /** The name of each process. */
  readonly names: readonly string[];
  /** The number of spans that were left out because they have no timestamp. */
  readonly untimed: number;
  /** The spans with an error status that would otherwise be checkpoints. */
  readonly failedSpans: readonly UnsavedCheckpoint[];
}

interface UnsavedCheckpoint {
  readonly process: number;
  readonly name: string;
}

/** Collects the records of an export. Call `add` for each of them, and then `close`. */
export class StoredSpans {
  readonly #records: SpanRecord[] = [];
  #ids = new Interner<string>((id) => id);
  readonly #processes = new Interner<TracedProcess>(processKey);
  #extraItems = 0;
  #lastListPointer = '';
  /** Records whose names have not yet been tested against the checkpoint pattern. */
  readonly #unfiltered: SpanRecord[] = [];

  /** Without a pattern, every name that mentions a checkpoint is kept. */
  constructor(readonly checkpoint: RegExp | undefined) {}

  /**
   * The number of records, plus their checkpoints and the causes after the first, each of which
   * takes about as much memory. Checkpoints are counted in batches, and the last ones by `close`.
   */
  get size(): number {
    return this.#records.length + this.#extraItems;
  }

  /** The number of distinct processes that the records name. */
  get processCount(): number {
    return this.#processes.size;
  }

  add(span: TracedSpan, place: PlaceInList, line: number): void {
    const { kind, start, duration, status, isError, operation, mayShareId, events } = span;
    // Most single-line documents have the same structure, so they can share the pointer.
    if (place.list !== this.#lastListPointer) this.#lastListPointer = place.list;
    const record: SpanRecord = {
      id: this.#ids.numberOf(span.id),
      causes: span.causes.map((it) => this.#ids.numberOf(it)),
      process: this.#processes.numberOf(span.process),
      kind,
      start,
      duration,
      firstEvent: start === undefined ? earliestOf(events) : undefined,
      status,
      isError,
      operation,
      mayShareId,
      // Every name counts as a checkpoint until `#filterNames` has tested it.
      checkpoint: span.name,
      checkpoints: events,
      line,
      list: this.#lastListPointer,
      index: place.index,
    };
    this.#records.push(record);
    this.#extraItems += Math.max(0, span.causes.length - 1);
    if (this.#unfiltered.push(record) >= BATCH_SIZE) this.#filterNames();
  }

  /** Keeps only checkpoint names. On a timeout, the reported offset is the span's line number. */
  #filterNames(): void {
    const isCheckpoint = (name = '') => name.search(this.checkpoint ?? MENTIONS_CHECKPOINT) >= 0;
    const filter = (span: SpanRecord) => {
      const checkpoints = span.checkpoints.filter(({ name }) => isCheckpoint(name));
      span.checkpoints = checkpoints.length === 0 ? NONE : checkpoints;
      this.#extraItems += checkpoints.length;
      if (!isCheckpoint(span.checkpoint)) span.checkpoint = undefined;
    };
    const spans = this.#unfiltered.splice(0);
    if (this.checkpoint === undefined) spans.forEach(filter);
    else searchEach(spans, 0, filter, ({ line }) => line);
  }

  close(): SpanSet {
    this.#filterNames();
    this.#resolveIds();
    const written = itemsOf(this.#processes);
    const same = sameProcesses(written);
    for (const record of this.#records) record.process = same[record.process] ?? record.process;

    const merged = mergeRecords(this.#records, ({ process }) => written[process]?.service !== '');
    const processes = new Interner<number>(String);
    const spans: StoredSpan[] = [];
    const failedSpans: UnsavedCheckpoint[] = [];
    for (const span of merged) {
      span.start ??= span.firstEvent;
      if (!hasStart(span)) continue;
      span.process = processes.numberOf(span.process);
      if (span.checkpoint !== undefined && span.isError) {
        failedSpans.push({ process: span.process, name: span.checkpoint });
        span.checkpoint = undefined;
      }
      spans.push(span);
    }

    const names = processNames(itemsOf(processes).map((index) => this.#processes.item(index)));
    const untimed = merged.length - spans.length;
    return { spans, names, untimed, failedSpans };
  }

  /** Discards the texts of the ids, because they take as much memory as the run. */
  #resolveIds(): void {
    // Older tracers truncate trace ids to 64 bits, so map those ids to their full form.
    const full = fullIds(this.#ids.size, (index) => this.#ids.item(index));
    if (full.size > 0)
      for (const record of this.#records) {
        record.id = full.get(record.id) ?? record.id;
        record.causes = record.causes.map((id) => full.get(id) ?? id);
      }
    this.#ids = new Interner((id) => id);
  }
}

/** Spans are tested in batches, because setting up a time limit per span is too costly. */
const BATCH_SIZE = 512;

const NONE: readonly SpanEvent[] = [];

function earliestOf(events: readonly SpanEvent[]): bigint | undefined {
  return events.toSorted((a, b) => Number(a.time - b.time))[0]?.time;
}

function itemsOf<T>(interner: Interner<T>): readonly T[] {
  return Array.from({ length: interner.size }, (_, index) => interner.item(index));
}

function hasStart(span: SpanRecord): span is SpanRecord & StoredSpan {
  return span.start !== undefined;
}

export function endOf({ start, duration = 0n }: StoredSpan): bigint {
  return start + duration;
}
