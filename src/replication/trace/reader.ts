import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
  refused,
} from '../../input/diagnostic.js';
import { formatValidator } from '../../input/document.js';
import { LineCutter, LONGEST } from '../../input/lines.js';
import { locateJson } from '../../input/located.js';
import { parseQuickly } from '../../input/quick-json.js';
import type { Reader } from '../../input/reader.js';
import { isBlank } from '../../input/space.js';
import { bytesOf } from '../../input/utf8.js';
import { validator } from '../../input/validate.js';
import { TraceChecker } from './checker.js';
import type { TraceEvent, TraceHeader, TraceMapping } from './event.js';
import { isTraceEvent } from './fields.js';
import { headerFault } from './header-fault.js';
import { mapped, nameIn, originalPath } from './mapping.js';
import { PassedLines } from './passed-lines.js';
import { TraceRecorder } from './recorder.js';
import { isRule, TRACE_RULES, type TraceFault } from './rule.js';
import { eventSchema, headerSchema } from './schema.js';

/**
 * How the reading of a trace ended: all events keep the rules, one breaks a rule, or this is not a
 * trace.
 */
export type ReadTrace =
  | { readonly kind: 'complete' }
  | { readonly kind: 'broken'; readonly diagnostic: Diagnostic }
  | Invalid;

const FIRST_LINE =
  'a trace begins with a line such as ' +
  '{"format":"sameview/replication-trace","version":1,"servers":["p0","p1","p2"]}';
const ONE_PER_LINE = `a trace has one object on each line, as jq -c '.[]' writes them`;
const wrongFormat = validator(
  { type: 'object', properties: { format: headerSchema.properties.format }, required: ['format'] },
  FIRST_LINE,
);
const wrongHeader = formatValidator('replication-trace', headerSchema);
const wrongEvent = validator(eventSchema, '"sameview schema replication-trace" prints the schema');

/** Reads a header that stands in a file of its own. */
export function parseHeader(bytes: Uint8Array): HeaderResult {
  const json = locateJson(bytes, START);
  if (json.kind === 'invalid') return json;
  const wrong = wrongFormat(json) ?? wrongHeader(json);
  if (wrong) return refused(wrong);
  const header = json.value as TraceHeader;
  const broken = headerFault(header);
  return broken
    ? invalid(broken.code, json.at(broken.path), broken.message)
    : { kind: 'header', header };
}

export type HeaderResult = { readonly kind: 'header'; readonly header: TraceHeader } | Invalid;

/** Reads a trace line by line, and checks each event when it comes. */
export class TraceReader implements Reader<ReadTrace> {
  readonly limit = Number.POSITIVE_INFINITY;
  checker: TraceChecker | undefined;
  mapping: TraceMapping | undefined;
  /** The lines that are not events, as the mapping of the header says. */
  readonly passedOver = new PassedLines();
  /** Notes each event that keeps the rules, if the caller wants to see them. */
  recorder: TraceRecorder | undefined;
  readonly #lines = new LineCutter<ReadTrace>((bytes, start, end, line) =>
    this.#line(bytes.subarray(start, end), line),
  );

  /** With a header, all lines are events. */
  constructor(
    header?: TraceHeader,
    readonly isRecorded = false,
  ) {
    if (header !== undefined) this.#begin(header);
  }

  write(chunk: Uint8Array): ReadTrace | undefined {
    return this.#lines.write(chunk);
  }

  end(): ReadTrace {
    if (this.checker) return { kind: 'complete' };
    return invalid('format.syntax', START, 'the input is empty', FIRST_LINE);
  }

  #line(bytes: Uint8Array, line: number): ReadTrace | undefined {
    if (isBlank(bytes)) return undefined;
    if (line === 1 && isStartOfList(bytes))
      return invalid('format.syntax', START, 'this is a list in JSON', ONE_PER_LINE);
    if (this.checker === undefined) return this.#header(bytes, line);
    const event = this.mapping ? this.#mapped(bytes, line, this.mapping) : eventOf(bytes, line);
    if (event === undefined || 'kind' in event) return event;
    const broken = this.checker.push(event, line);
    if (broken === undefined) {
      this.recorder?.push(event);
      return undefined;
    }
    const path = this.mapping ? originalPath(broken.path, this.mapping) : broken.path;
    return stopped({ ...broken, path }, bytes, line);
  }

  /** The event that a line of another log tells; undefined if it tells none. */
  #mapped(
    bytes: Uint8Array,
    line: number,
    mapping: TraceMapping,
  ): TraceEvent | Invalid | undefined {
    const json = parseQuickly(bytes, LONGEST);
    if (json === undefined) return locateJson(bytes, { line, column: 1 }) as Invalid;
    const event = mapped(json, mapping);
    if (event === undefined) this.passedOver.add(json, nameIn(json, mapping), line);
    return event === undefined || isTraceEvent(event) ? event : incomplete(event, bytes, line);
  }

  #begin(header: TraceHeader): void {
    this.checker = new TraceChecker(header);
    this.mapping = header.mapping;
    if (this.isRecorded) this.recorder = new TraceRecorder(header);
  }

  #header(bytes: Uint8Array, line: number): ReadTrace | undefined {
    const json = locateJson(bytes, { line, column: 1 });
    if (json.kind === 'invalid') return json;
    const wrong = wrongFormat(json) ?? wrongHeader(json);
    if (wrong) return refused(wrong);
    const header = json.value as TraceHeader;
    const broken = headerFault(header);
    if (broken) return stopped(broken, bytes, line);
    this.#begin(header);
    return undefined;
  }
}

const START: Position = { line: 1, column: 1 };

function isStartOfList(bytes: Uint8Array): boolean {
  return bytes[0] === 0x5b && isBlank(bytes.subarray(1));
}

/** The event in a line. One that is wrong is parsed again, to say where. */
function eventOf(bytes: Uint8Array, line: number): TraceEvent | Invalid {
  const value = parseQuickly(bytes, LONGEST);
  if (isTraceEvent(value)) return value;
  const json = locateJson(bytes, { line, column: 1 });
  if (json.kind === 'invalid') return json;
  const wrong = wrongEvent(json);
  return wrong ? refused(wrong) : (json.value as TraceEvent);
}

/** What a line lacks to be the event that the mapping takes it for. */
function incomplete(event: object, bytes: Uint8Array, line: number): Invalid {
  const start = { line, column: 1 };
  const original = locateJson(bytes, start);
  if (original.kind === 'invalid') return original;
  const json = locateJson(bytesOf(JSON.stringify(event)), start);
  const wrong = json.kind === 'value' ? wrongEvent(json) : undefined;
  const { event: kind } = event as { readonly event?: string };
  return refused({
    code: 'trace.mapping',
    at: start,
    message: `this line is an event "${kind}", but ${wrong?.message ?? 'it is wrong'}`,
    hint: 'the mapping in the header says where each field stands',
  });
}

/** Finds the place of a fault. */
function stopped({ code, path, message }: TraceFault, bytes: Uint8Array, line: number): ReadTrace {
  const start = { line, column: 1 };
  const json = locateJson(bytes, start);
  const at = json.kind === 'value' ? json.at(path) : start;
  return isRule(code)
    ? { kind: 'broken', diagnostic: diagnosticOf(code, at, message, TRACE_RULES[code]) }
    : invalid(code, at, message);
}
