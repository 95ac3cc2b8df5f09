import type { Path } from '../../../../kernel/model/model.js';
import { firstFound } from '../../../../support/collections/first-found.js';
import { bytesOf, GrowingBuffer, readableText } from '../../../../support/input/bytes.js';
import {
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../../support/input/diagnostic.js';
import { type Located, locateJson } from '../../../../support/input/json/located.js';
import { JsonPositions, pointerOf, startingAt } from '../../../../support/input/json/positions.js';
import { parseQuickly } from '../../../../support/input/json/quick-json.js';
import { MAX_VALUES_IN_RUN } from '../../../../support/input/json/size.js';
import { LINE_FEED, MAX_LINE_BYTES } from '../../../../support/input/lines.js';
import type { Reader } from '../../../../support/input/reader.js';
import { catchTimeout } from '../../../../support/input/time-limit.js';
import { count, grouped, plural } from '../../../../support/text/count.js';
import { visible } from '../../../../support/text/escape.js';
import { quote } from '../../../../support/text/json.js';
import { recoveryCode } from '../../codes.js';
import type { RunFault } from '../../run-fault.js';
import { checkpointQuestion, isPlainCheckpoint } from '../checkpoint-texts.js';
import { damagedName } from '../damaged-name.js';
import { MAX_EVENTS, MAX_PROCESSES, tooManyProcesses } from '../limits.js';
import { checkpointNote, failedSpanNotes, listFirst, MAX_SHOWN } from '../notes.js';
import { blamedEvent, type RunResult, rejectRun } from '../result.js';
import { printedAsJson } from './console.js';
import { ESCAPE, type ExportPart, ExportSplitter } from './documents.js';
import { exportsIn, SUPPORTED, textExport, unknownExport } from './exporters.js';
import { type RunOfSpans, runOfSpans } from './run-of-spans.js';
import { type SpanSet, type StoredSpan, StoredSpans } from './stored-spans.js';
import type { PlaceInList, TracedSpan } from './traced-span.js';

/** Like the limits of `../limits.ts`, these keep an export within Node's default heap. */
const MAX_SPANS = 2_000_000;
const MAX_MEGABYTES = 128;

/**
 * Reads a run from exported spans in one or more documents, which may be mixed with other program
 * output. Only unfinished documents are kept in memory.
 *
 * Call `write` for each chunk, and then `end`. The input must end with a line feed.
 */
export class SpansReader implements Reader<RunResult> {
  readonly limit = Number.POSITIVE_INFINITY;
  readonly #spans: StoredSpans;
  /** The part of the current line that has arrived so far. */
  readonly #partialLine = new GrowingBuffer();
  readonly #splitter = new ExportSplitter();
  /** The first skipped parts, and their total number. */
  readonly #skipped = { first: [] as string[], count: 0 };
  /** Why the first document was skipped. Reported if no other document has a span. */
  #firstError: Invalid | undefined;
  /** Set if the text comes from an exporter whose format is not supported. */
  #unsupported: Invalid | undefined;
  #untimedSpans = 0;
  /** The first document, kept for locating errors. */
  #firstDocument: { readonly text: Uint8Array | undefined; readonly line: number } | undefined;

  constructor(
    checkpoint?: RegExp,
    readonly maximum = { spans: MAX_SPANS, events: MAX_EVENTS },
  ) {
    this.#spans = new StoredSpans(checkpoint);
  }

  write(chunk: Uint8Array): Invalid | undefined {
    const hasNoColourCodes = !chunk.includes(ESCAPE);
    for (let start = 0; start < chunk.length; ) {
      if (hasNoColourCodes && this.#partialLine.length === 0)
        start += this.#splitter.takeIndented(chunk, start);
      // This is 0 if the line continues in the next chunk.
      const end = chunk.indexOf(LINE_FEED, start) + 1;
      const slice = chunk.subarray(start, end || chunk.length);
      if (this.#splitter.size + this.#partialLine.length + slice.length > MAX_MEGABYTES * 1e6)
        return this.#tooLong();
      start += slice.length;
      if (end === 0) this.#partialLine.add(slice);
      const fault =
        end === 0 ? undefined : this.#read(this.#splitter.take(this.#partialLine.take(slice)));
      if (fault) return fault;
    }
    return undefined;
  }

  end(): RunResult {
    const fault = this.#read(this.#splitter.end());
    if (fault) return fault;
    return catchTimeout(startOf, () => {
      const set = this.#spans.close();
      this.#untimedSpans += set.untimed;
      const last = set.spans.at(-1);
      if (last === undefined) return this.#noSpans();

      const fault = this.#excess(last.line) ?? this.#unclearCheckpoints(set);
      const found = fault ?? runOfSpans(set, this.maximum.events);
      return 'kind' in found ? found : this.#resultOf(found, set);
    });
  }

  /** Asks about the names that mention a checkpoint, unless all are plain and none has failed. */
  #unclearCheckpoints({ spans }: SpanSet): Invalid | undefined {
    if (this.#spans.checkpoint) return undefined;
    const mentions = spans.flatMap((span) => [
      ...(span.checkpoint === undefined ? [] : [{ span, name: span.checkpoint }]),
      ...span.checkpoints.map(({ name }) => ({ span, name })),
    ]);
    const unclear = mentions.filter(({ span, name }) => span.isError || !isPlainCheckpoint(name));
    if (unclear[0] === undefined) return undefined;
    const names = [...new Set([...unclear, ...mentions])].map(({ name }) => name);
    return checkpointQuestion(names, this.#positionOf(unclear[0].span));
  }

  #noSpans(): Invalid {
    const message = `the export has no spans${this.#untimedSpans > 0 ? ' with timestamps' : ''}`;
    return (
      this.#unsupported ??
      this.#firstError ??
      invalid(recoveryCode('spans.empty'), startOf(1), message, SUPPORTED)
    );
  }

  #read(parts: Iterable<ExportPart>): Invalid | undefined {
    return firstFound(parts, (part) => {
      if (part.kind === 'text' && this.#spans.size === 0)
        this.#unsupported ??= textExport(readableText(part.text), startOf(part.line));
      return part.kind === 'text' ? this.#skip(part) : this.#readDocument(part);
    });
  }

  /** Programs also print unrelated text in braces, so only malformed spans are rejected. */
  #readDocument(part: ExportPart): Invalid | undefined {
    const text = asJson(part.text);
    const json = parseDocument(text, part);
    if (json.kind === 'value')
      return catchTimeout(startOf, () => this.#readSpans(json.value, { ...part, text }));
    if (part.kind === 'document' && SPAN_ID.test(readableText(text))) return json;
    this.#firstError ??= json;
    return this.#skip(part);
  }

  /** Stores a document's spans. Skips values in an unknown format, and rejects malformed ones. */
  #readSpans(document: unknown, part: ExportPart): Invalid | undefined {
    const { text, line, column, source } = part;
    for (const { value, path, exporter } of exportsIn(document)) {
      const at: Located['at'] = (inner) => positionIn(text, { line, column }, [...path, ...inner]);
      if (exporter === undefined) {
        this.#firstError ??= unknownExport(readableText(text.subarray(0, 1 << 16)), at([]));
        this.#skip(part, pointerOf(path));
        continue;
      }
      const fault = exporter.validate({ kind: 'value', value, at });
      if (fault) return toInvalid(fault);
      const excess = this.#store(exporter.spans(value as never, source), path, line);
      if (excess) return excess;
      // A line number no longer identifies the first document if another starts on that line.
      if (column > 1 && (this.#firstDocument?.line ?? line) === line)
        this.#firstDocument = { text: undefined, line };
      this.#firstDocument ??= {
        text: text.length > MAX_LINE_BYTES ? undefined : text.slice(),
        line,
      };
    }
    return undefined;
  }

  /** Stores the spans of the value at `path`, and stops as soon as the export is too large. */
  #store(spans: Iterable<TracedSpan | undefined>, path: Path, line: number): Invalid | undefined {
    for (const span of spans) {
      const damaged = span && damagedName(namesIn(span), () => startOf(line));
      if (damaged) return damaged;

      if (span) this.#spans.add(span, placeBelow(path, span), line);
      else this.#untimedSpans++;

      const excess = this.#excess(line);
      if (excess) return excess;
    }
    return undefined;
  }

  #skip({ kind, line, text }: ExportPart, pointer = ''): undefined {
    if (this.#skipped.count++ >= MAX_SHOWN) return;
    const what = pointer || quote(readableText(text.subarray(0, 200)).trim().replace(/\s+/g, ' '));
    this.#skipped.first.push(`line ${line} ${kind === 'cut-off' ? '(cut off)' : what}`);
  }

  #skippedNotes(): readonly string[] {
    const { first, count: all } = this.#skipped;
    return [
      ...(all === 0 ? [] : [`skipped: ${listFirst(first, all - first.length)}`]),
      ...(this.#untimedSpans === 0
        ? []
        : [`skipped: ${count(this.#untimedSpans, 'span')} without timestamps`]),
    ];
  }

  #tooLong(): Invalid {
    return invalid(
      recoveryCode('spans.too-large'),
      { line: this.#splitter.line, column: 1 },
      `this document or line is larger than ${MAX_MEGABYTES} MB`,
      'write one document per trace, each on its own line',
    );
  }

  /** Returns an error at `line` if the stored spans or their processes are too many. */
  #excess(line: number): Invalid | undefined {
    if (this.#spans.processCount > MAX_PROCESSES) return tooManyProcesses(startOf(line));
    if (this.#spans.size <= this.maximum.spans) return undefined;
    return invalid(
      recoveryCode('spans.too-large'),
      startOf(line),
      `the export has more than ${grouped(this.maximum.spans)} spans, links and checkpoints`,
      'export a shorter time range',
    );
  }

  #resultOf(found: RunOfSpans, { names, failedSpans }: SpanSet): RunResult {
    const { run, events } = found;
    const notes = [
      ...notesOn(found),
      ...failedSpanNotes(failedSpans.map(({ name }) => name)),
      ...this.#skippedNotes(),
    ];
    const withUnsavedCheckpoints = new Set(failedSpans.map(({ process }) => process));
    const placeOf = (fault: RunFault): Position =>
      this.#positionOf(blamedEvent(fault, events)!.span);
    const error = rejectRun(run, placeOf, names.map(visible), 'this message');
    return error ?? { kind: 'run', run, names, notes, withUnsavedCheckpoints };
  }

  /** A span's position. For most documents, only the line number is still known. */
  #positionOf({ line, list, index }: StoredSpan): Position {
    const path = [...list.split('/').slice(1), ...(index < 0 ? [] : [index])];
    return positionIn(
      this.#firstDocument?.line === line ? this.#firstDocument.text : undefined,
      startOf(line),
      path,
    );
  }
}

const startOf = (line: number): Position => ({ line, column: 1 });

/** The names and identifiers that tell spans and processes apart. */
function namesIn({ id, causes, process }: TracedSpan): readonly string[] {
  return [id, ...causes, process.namespace, process.service, process.instance];
}

const SPAN_ID = /"(?:span_?id|traceId|resourceSpans)"/i;

/**
 * Converts a span that Node printed to JSON. Its keys are unquoted, so no quote (0x22) follows the
 * first brace (0x7b). Any other text is returned as it is.
 */
function asJson(text: Uint8Array): Uint8Array {
  const start = text.indexOf(0x7b);
  const first = text.find((byte, i) => i > start && byte > 0x20);
  const isPrintedByNode = first !== 0x22 && /\straceId: '/.test(readableText(text));
  return isPrintedByNode ? bytesOf(printedAsJson(readableText(text))) : text;
}

/** If the text is unavailable, a value is located only by its JSON pointer. */
function positionIn(text: Uint8Array | undefined, start: Position, path: Path): Position {
  if (text === undefined) return { ...start, pointer: pointerOf(path) };
  return new JsonPositions(text, startingAt(start)).at(path);
}

/**
 * Where a span is in its document, given the `path` of the value that it was read from. `list` is a
 * JSON pointer. If the span is in no list, it points to the span itself, and `index` is −1.
 */
function placeBelow(path: Path, { place }: TracedSpan): PlaceInList {
  if (place) return { list: pointerOf(path) + place.list, index: place.index };
  const index = path.at(-1);
  return typeof index === 'number'
    ? { list: pointerOf(path.slice(0, -1)), index }
    : { list: pointerOf(path), index: -1 };
}

function notesOn({ run, events, missing, unordered, skipped }: RunOfSpans): readonly string[] {
  const checkpoints = events.flatMap((log) =>
    log.flatMap(({ text }) => (text === undefined ? [] : [text])),
  );
  return [
    `read spans from ${count(events.length, 'process')}, with ` +
      `${count(run.messages.length, 'message')}`,
    checkpointNote(checkpoints),
    ...(unordered === 0
      ? []
      : [
          `timestamps cannot order ${count(unordered, 'checkpoint')} and nearby messages: ` +
            'assuming the order that rolls back further' +
            (skipped === 0 ? '' : `, and skipping ${skipped} for which no order is safe`),
        ]),
    ...(missing === 0
      ? []
      : [
          `${count(missing, 'parent or linked span')} ${plural(missing, 'is', 'are')} not in ` +
            `the export`,
        ]),
  ];
}

/** Parses a part's text. The splitter has counted its colons, which saves time. */
function parseDocument(text: Uint8Array, part: ExportPart): Omit<Located, 'at'> | Invalid {
  const value = parseQuickly(text, MAX_VALUES_IN_RUN, text === part.text ? part.colons : undefined);
  if (value !== undefined) return { kind: 'value', value };
  const { line, column } = part;
  return locateJson(
    bytesOf(readableText(text)),
    { line, column },
    { maxValues: MAX_VALUES_IN_RUN },
  );
}
