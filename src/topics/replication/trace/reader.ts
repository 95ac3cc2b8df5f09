import { readableText } from '../../../support/input/bytes.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
  START,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import { formatValidator } from '../../../support/input/json/document.js';
import { withoutSchemaKey } from '../../../support/input/json/format-properties.js';
import { type Located, locateJson } from '../../../support/input/json/located.js';
import { validator } from '../../../support/input/json/validate.js';
import { LineSplitter } from '../../../support/input/lines.js';
import type { Reader } from '../../../support/input/reader.js';
import { plural } from '../../../support/text/count.js';
import { sortedJson } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { replicationCode } from '../codes.js';
import { etcdVerifier } from './etcd/checker.js';
import { etcdEventIn } from './etcd/event.js';
import type { RaftEvent, TraceEvent, TraceHeader } from './event.js';
import { type EventReader, etcdReader, eventReader } from './event-reader.js';
import { EventSources } from './event-sources.js';
import { headerFault } from './header-fault.js';
import { withExactIntegers } from './large-integers.js';
import { LateStart } from './late-start.js';
import type { LogRecord } from './line-parser.js';
import { MappedValues } from './mapped-fields.js';
import type { Halt, Logged } from './order.js';
import { TRACE_RULES } from './paxos/rules.js';
import { paxosVerifier } from './paxos/verifier.js';
import { RaftChecker, raftVerifier } from './raft/checker.js';
import { FallingCommit } from './raft/falling-commit.js';
import { RaftHistory } from './raft/history.js';
import { fieldPosition, RecordSplitter } from './record-splitter.js';
import { isRule, type TraceFault } from './rule.js';
import { headerSchema } from './schema.js';
import { SkippedLines } from './skipped-lines.js';
import { UsageMistakes } from './usage-mistakes.js';
import type { TraceVerifier } from './verifier.js';

/**
 * The result of reading a trace: every event follows the rules, an event violates a rule, or the
 * input is not a trace.
 */
export type ReadTrace =
  | { readonly kind: 'complete' }
  | { readonly kind: 'broken'; readonly diagnostic: Diagnostic }
  | Invalid;

export type HeaderResult = { readonly kind: 'header'; readonly header: TraceHeader } | Invalid;

/** Settings for reading a log. */
export interface TraceSettings {
  /** Omit this if the log starts with its own header. */
  readonly header?: TraceHeader | undefined;
  /** Overrides the parser in the header's mapping. */
  readonly parser?: readonly string[] | undefined;
  /** Like the header's field of that name. */
  readonly excerpt?: true | undefined;
  /** For several logs in a row: the lines before each. This implies `"order":"servers"`. */
  readonly fileStarts?: readonly number[] | undefined;
  /** The names of the logs, in their order. */
  readonly fileNames?: readonly string[];
  /** How a hint says to declare an excerpt, if not in the header. */
  readonly excerptAdvice?: string;
  /** Extra advice to append to the hint if the log has no header. */
  readonly missingHeaderAdvice?: string;
  /** The log is not a live stream, so reading past a fault for a better hint cannot block. */
  readonly mayReadAhead?: boolean;
}

/** Parses a header that is in a separate file. */
export function parseHeader(bytes: Uint8Array): HeaderResult {
  const json = locateJson(bytes, START);
  if (json.kind === 'invalid') return json;
  const wrong = headerDiagnostic(json, FIRST_LINE);
  if (wrong) return toInvalid(wrong);
  return {
    kind: 'header',
    header: withExactIntegers(readableText(bytes), json.value as TraceHeader),
  };
}

/**
 * Reads a trace of either protocol: splits it into records, maps them to events, checks those. Call
 * `write` with each chunk until it returns a result, and call `end` if it never does.
 *
 * The header comes from the settings or the first record, and selects the verifier. An etcd trace
 * needs no header, and is recognised by its first event.
 */
export class TraceReader implements Reader<ReadTrace> {
  readonly limit = Number.POSITIVE_INFINITY;
  readonly skipped = new SkippedLines();
  readonly sources: EventSources;
  header: TraceHeader | undefined;
  verifier: TraceVerifier | undefined;
  /** The events, if the caller asked to record them: `kept` for Multi-Paxos, `history` for Raft. */
  kept: TraceEvent[] | undefined;
  history: RaftHistory | undefined;
  /** The event at which the check stopped. */
  halt: Halt | undefined;
  /** Whether any event so far has a command. In a Raft log, they are optional. */
  hasCommands = false;
  isEtcd = false;
  #mappedValues: MappedValues | undefined;
  #remarksAtHalt: readonly string[] | undefined;
  /** Raft only: looks for logging mistakes that would explain a fault, to give a better hint. */
  #mistakes: UsageMistakes | undefined;
  #lateStart: LateStart | undefined;
  #commits: FallingCommit | undefined;
  #eventReader: EventReader | undefined;
  /** Used to skip repeated headers, because each of several concatenated files may have one. */
  #headerText: string | undefined;
  #headerJson: string | undefined;
  #hasEvents = false;
  #isExcerpt = false;
  /** The error in a header that the caller supplied. */
  readonly #headerError: Invalid | undefined;
  /** The error in the first record, which is dropped if the log turns out to be an etcd trace. */
  #firstRecordError: Invalid | undefined;
  readonly #records = new RecordSplitter(
    (record) => this.#take(record),
    this.skipped,
    (text, line) => this.#mistakes?.starts.text(text, line),
  );
  readonly #lines = new LineSplitter<ReadTrace>((bytes, start, end, line) => {
    // Each file may end in a record that is cut off.
    if (this.settings.fileStarts?.includes(line - 1)) this.#records.end();
    return this.#records.line(bytes.subarray(start, end), line);
  });

  constructor(
    readonly settings: TraceSettings,
    readonly isRecording: boolean,
  ) {
    this.sources = new EventSources(settings.fileNames, settings.fileStarts);
    const wrong = settings.header && headerFault(settings.header);
    if (wrong) this.#headerError = invalid(replicationCode(wrong.code), undefined, wrong.message);
    else if (settings.header) this.#begin(settings.header);
  }

  write(chunk: Uint8Array): ReadTrace | undefined {
    const ended = this.#headerError ?? this.#lines.write(chunk);
    // Lines still queued for the parser precede the line that ended reading, so they go first.
    const result = this.#records.flush() ?? ended;
    // In an excerpt, the events that are held back do not depend on the unreadable line.
    if (result && this.#isExcerpt && !this.halt) this.#stopAt(this.verifier!.order.end());
    // Once an event has broken a rule, nothing after it changes the verdict.
    return (
      result && (this.halt ? this.#verdict(this.halt, false) : (this.#firstRecordError ?? result))
    );
  }

  end(): ReadTrace {
    if (this.halt) return this.#verdict(this.halt, true);
    const cutOff = this.#records.end();
    if (this.#firstRecordError) return this.#firstRecordError;
    // A truncated last record is only an error if no event precedes it.
    if (cutOff && !this.#hasEvents) return cutOff;
    if (this.verifier) {
      this.#stopAt(this.verifier.order.end());
      if (this.halt) return this.#verdict(this.halt, true);
      return this.#mappedValues?.error() ?? { kind: 'complete' };
    }
    const { first } = this.skipped.text;
    const message = first ? 'the log is plain text and has no header' : 'the input is empty';
    return invalid(
      'format.syntax',
      { line: first || 1, column: 1 },
      message,
      this.#missingHeaderHint,
    );
  }

  /** Remarks on the lines that were read, up to the event at which the check stopped. */
  get remarks(): readonly string[] {
    const remark = this.#commits?.remark;
    return (
      this.#remarksAtHalt ?? [
        ...this.sources.remarks,
        ...this.skipped.remarks,
        ...(remark ? [remark] : []),
      ]
    );
  }

  get #missingHeaderHint(): string {
    const advice = this.settings.missingHeaderAdvice;
    return advice === undefined ? FIRST_LINE : `${FIRST_LINE}; ${advice}`;
  }

  /** Handles one record. Here and in the methods that it calls, undefined means "keep reading". */
  #take(record: LogRecord): ReadTrace | undefined {
    if (record.text === this.#headerText) return void this.#mistakes?.starts.banner(record.line);
    if (this.settings.fileStarts && this.#headerText && isHeader(record.value))
      return this.#compareHeader(record);
    const { header } = this;
    const mayBeEtcd =
      !this.#hasEvents && (!header || (header.protocol === 'raft' && !header.mapping));
    const isEtcd = mayBeEtcd && etcdEventIn(record.value);
    if (isEtcd && !header && this.settings.fileStarts)
      return invalid('format.syntax', { line: record.line, column: 1 }, NO_SERVERS, SERVERS_HINT);
    if (isEtcd) this.#beginEtcd();
    else if (mayBeEtcd && (this.#firstRecordError || isLoggerLine(record.value)))
      return this.#skipWhileAwaitingEtcd(record);
    return this.#read(record);
  }

  /** Skips the header of a later file, unless it differs in more than its layout. */
  #compareHeader({ value, line }: LogRecord): Invalid | undefined {
    if (sortedJson(withoutSchemaKey(value)) === this.#headerJson)
      return void this.#mistakes?.starts.banner(line);
    return invalid('format.schema', { line, column: 1 }, OTHER_HEADER, OTHER_HEADER_HINT);
  }

  #read(record: LogRecord): ReadTrace | undefined {
    if (this.#eventReader === undefined) return this.#readHeader(record);
    const logged = this.#eventReader.read(record);
    // The record is either not an event, or a malformed one.
    if (logged === undefined || 'kind' in logged) return logged;
    if (!this.#commits && (this.settings.excerpt || this.header?.excerpt))
      return invalid(
        replicationCode('trace.protocol'),
        { line: record.line, column: 1 },
        NO_EXCERPTS,
      );
    this.#hasEvents = true;
    this.hasCommands ||= 'value' in logged.event;
    this.skipped.commands.observe(logged.event, record);
    this.#mappedValues?.observe(logged.event, record.line);
    this.sources.add(logged.event, record.line);
    this.#commits?.observe(logged.event as RaftEvent, record.line);
    this.#lateStart?.observe(logged as Logged<RaftEvent>);
    this.#mistakes?.observe(logged.event as RaftEvent, record.line);
    if (!this.halt) this.#stopAt(this.verifier!.order.add(logged as Logged<never>));
    const { halt } = this;
    return halt && !this.#needsRest(halt) ? this.#verdict(halt, false) : undefined;
  }

  /** Whether to read on after a fault. A live stream is only read on as an excerpt. */
  #needsRest({ event, fault }: Halt): boolean | undefined {
    const late = this.#lateStart;
    if (!this.settings.mayReadAhead) return late?.evidence(fault) !== undefined && !late.halt;
    return late?.isPossible || this.#mistakes?.needsRest(event as RaftEvent, fault);
  }

  /** Skips a line that may precede an etcd trace. Keeps the first error in case none follows. */
  #skipWhileAwaitingEtcd(record: LogRecord): Invalid | undefined {
    this.#firstRecordError ??= this.#read(record) as Invalid;
    this.skipped.addText(record.line);
    return this.skipped.text.count > MAX_BEFORE_ETCD ? this.#firstRecordError : undefined;
  }

  #readHeader(record: LogRecord): ReadTrace | undefined {
    const { value, text } = record;
    const wrong = headerDiagnostic(
      { kind: 'value', value, at: (path) => fieldPosition(record, path) },
      this.#missingHeaderHint,
    );
    // Such a header is well-formed, but describes an unsafe system.
    if (wrong?.code === 'trace.quorums-disjoint')
      return {
        kind: 'broken',
        diagnostic: { ...wrong, hint: TRACE_RULES['trace.quorums-disjoint'] },
      };
    if (wrong) return toInvalid(wrong);
    this.#headerText = text;
    this.#headerJson = sortedJson(withoutSchemaKey(value));
    this.#begin(withExactIntegers(text, value as TraceHeader));
    return undefined;
  }

  #begin(given: TraceHeader): void {
    const { parser, excerpt, fileStarts } = this.settings;
    const header = {
      ...given,
      ...(parser && { mapping: { ...given.mapping, parser } }),
      ...(excerpt && { excerpt }),
      ...(fileStarts && { order: 'servers' as const }),
    };
    this.header = header;
    this.#mappedValues = new MappedValues(header);
    this.#records.use(header.mapping);
    this.#eventReader = eventReader(header, this.skipped, this.sources);
    if (header.protocol === 'raft') {
      if (this.isRecording) this.history = new RaftHistory();
      const checker = new RaftChecker(header, this.history);
      this.verifier = raftVerifier(header, checker);
      this.#commits = new FallingCommit();
      this.#isExcerpt = checker.state.isExcerpt;
      if (this.#isExcerpt) return;
      this.#mistakes = new UsageMistakes(checker.state);
      this.#lateStart = new LateStart(checker.state, this.history && new RaftHistory());
    } else {
      if (this.isRecording) this.kept = [];
      this.verifier = paxosVerifier(header, this.kept);
    }
  }

  /** An etcd trace needs no header, because servers are added as they appear. */
  #beginEtcd(): void {
    this.isEtcd = true;
    this.#firstRecordError = undefined;
    this.#mistakes = undefined;
    this.#lateStart = undefined;
    this.#commits = undefined;
    this.#records.use();
    this.#eventReader = etcdReader(this.skipped);
    if (this.isRecording) this.history = new RaftHistory();
    this.verifier = etcdVerifier(this.header ?? { protocol: 'raft', servers: [] }, this.history);
  }

  #stopAt(halt: Halt | undefined): void {
    if (halt === undefined) return;
    this.halt = halt;
    this.#remarksAtHalt = this.remarks;
    this.history?.stopAt(halt.record.line);
  }

  #verdict({ event, record, fault, others = [] }: Halt, isFullyRead: boolean): ReadTrace {
    const { code, message } = fault;
    const at = fieldPosition(record, this.#eventReader!.pathOf(event, fault.path));
    if (!isRule(code)) return invalid(replicationCode(code), at, message, fault.hint);
    if (isFullyRead) this.#lateStart?.end();
    const evidence = this.#lateStart?.evidence(fault);
    if (evidence) return this.#excerptVerdict(evidence, at);
    const lines = `${plural(others.length, 'line')} ${list(others.map(String))}`;
    const also =
      others.length > 0 ? `; the cause may be at ${lines}, where other servers are blocked` : '';
    const mistakeHint = this.#mistakes?.hint(event as RaftEvent, fault, record.line, isFullyRead);
    const hint = mistakeHint ?? this.verifier!.hint(fault) + also;
    return {
      kind: 'broken',
      diagnostic: diagnosticOf(
        replicationCode(code),
        at,
        message + (isFullyRead ? this.#silence(code) : ''),
        hint + this.#historyHint(fault, event),
      ),
    };
  }

  /** A quorum may only seem to be missing because a server's log is. */
  #silence(code: string): string {
    const silent = this.sources.silentServers(this.verifier!.checker.summary);
    if (
      !code.endsWith('-without-quorum') ||
      this.header?.order !== 'servers' ||
      silent.length === 0
    )
      return '';
    return `; there is no event from ${list(silent)}, so a log may be missing`;
  }

  /** The verdict on a log that evidently starts late: a violation in it, or else an error. */
  #excerptVerdict(evidence: string, at: Position): ReadTrace {
    const { halt, verifier, history } = this.#lateStart!;
    if (halt === undefined)
      return invalid(
        replicationCode('trace.start'),
        at,
        `the log is an excerpt, because ${evidence}`,
        this.#excerptAdvice,
      );
    [this.verifier, this.history] = [verifier, history];
    [this.#mistakes, this.#lateStart] = [undefined, undefined];
    this.#stopAt(halt);
    return this.#verdict(halt, true);
  }

  /** What to add to a hint if the events before the log could matter. */
  #historyHint(fault: TraceFault, event: object): string {
    const late = this.#lateStart;
    if (!late?.mayExplain(fault, event as RaftEvent)) return '';
    const advice = `; if the log begins in mid-run, ${this.#excerptAdvice}`;
    const { record, fault: certain } = late.halt ?? {};
    return certain && isRule(certain.code)
      ? `${advice}. Either way, line ${record!.line} violates ${certain.code}: ${certain.message}`
      : advice;
  }

  get #excerptAdvice(): string {
    return this.settings.excerptAdvice ?? 'add "excerpt":true to the header';
  }
}

const OTHER_HEADER = 'this header differs from that of another log';
const OTHER_HEADER_HINT = 'give every log the same header, with its lists in the same order';

function isHeader(value: unknown): boolean {
  return Object(value).format === 'sameview/replication-trace';
}

const NO_SERVERS = 'several etcd traces need a header that lists the servers';
const SERVERS_HINT = 'write one with "protocol":"raft" and "servers", and pass it with --header';

const NO_EXCERPTS = 'only a Raft log can be an excerpt, not a Paxos or etcd trace';

/** Maximum number of other logger lines before the first etcd event. */
const MAX_BEFORE_ETCD = 1000;

function isLoggerLine(line: object): boolean {
  return 'level' in line && !('format' in line);
}

const FIRST_LINE =
  'start the trace with a header such as ' +
  '{"format":"sameview/replication-trace","version":1,"servers":["p0","p1","p2"]}';
const validateFormat = validator(
  { type: 'object', properties: { format: headerSchema.properties.format }, required: ['format'] },
  FIRST_LINE,
);
const validateHeader = formatValidator('replication-trace', headerSchema);

function headerDiagnostic(json: Located, missingHeaderHint: string): Diagnostic | undefined {
  const missing = validateFormat(json);
  if (missing) return { ...missing, hint: missingHeaderHint };
  const wrong = validateHeader(json);
  if (wrong) return wrong;
  const broken = headerFault(json.value as TraceHeader);
  return broken && diagnosticOf(replicationCode(broken.code), json.at(broken.path), broken.message);
}
