import type { Crash, Execution, Omission } from '../../../kernel/model/execution.js';
import type { Model, Path } from '../../../kernel/model/model.js';
import { withFailures } from '../../../model/failures/omissions.js';
import { Definitions } from '../../../model/notation/definitions.js';
import { modelDiagnostic } from '../../../model/notation/explain-execution.js';
import { GrowingBuffer, isSpace } from '../../../support/input/bytes.js';
import {
  type Diagnostic,
  type Invalid,
  invalid,
  type Position,
  toInvalid,
} from '../../../support/input/diagnostic.js';
import { formatValidator } from '../../../support/input/json/document.js';
import { type Located, locateJson, parseLocated } from '../../../support/input/json/located.js';
import { parseQuickly } from '../../../support/input/json/quick-json.js';
import { MAX_VALUES } from '../../../support/input/json/size.js';
import { validator } from '../../../support/input/json/validate.js';
import { LINE_FEED, LineSplitter } from '../../../support/input/lines.js';
import type { ChainReader, LinkSyntax } from '../chain-reader.js';
import { type SuppliedModel, withDefaultProblem } from '../model-line.js';
import { type ChainHeader, pass, type ReadResult, type StepConsumer } from '../step.js';
import { closed, DocumentSplitter, type HeaderText, type Unclosed } from './document-splitter.js';
import { ExecutionScanner } from './json-scanner.js';
import { executionSchema, headerSchemas } from './schema.js';

const headerValidators = headerSchemas.map((schema) => formatValidator('chain', schema));
const executionFault = validator(executionSchema, 'run "sameview schema chain" to see the schema');

/** Maximum number of bytes of executions to buffer until the model is known. */
const MAX_PENDING = 256 * 1024 * 1024;

/** Memory overhead per buffered execution, in bytes. */
const PENDING_COST = 200;

/** An execution in the file. */
interface ExecutionData {
  readonly inputs: string;
  readonly crashes?: readonly Crash[];
  readonly omissions?: readonly Omission[];
  readonly witness?: number;
  readonly name?: string;
}

/**
 * Reads a chain in JSON, either as one document or as NDJSON (a header line, then one execution per
 * line). The first object determines the format, because an NDJSON header has no executions.
 *
 * `#document` splits that object, and calls `#begin` and `#element` if it has executions, then
 * `#close`, and `#rest` if more bytes follow. From then on, `#lines` splits the input. Either way,
 * executions reach `#execution`, which tries the fast `#scanner` before a JSON parser.
 */
export class JsonReader<Consumer extends StepConsumer> implements ChainReader<Consumer> {
  readonly limit = Number.POSITIVE_INFINITY;
  consumer: Consumer | undefined;
  readonly #document: DocumentSplitter;
  readonly #scanner = new ExecutionScanner();
  #lines: LineSplitter<ReadResult> | undefined;
  #model: Model | undefined;
  #isDocument = false;
  #objectEnd: Position = { line: 1, column: 1 };
  /** The index of the current execution. */
  #count = 0;
  #lastExecutionAt: Position | undefined;
  /** The executions that came before the model, and where each ends in `#pendingBytes`. */
  #pending: { readonly end: number; readonly at: Position }[] = [];
  #pendingBytes = new GrowingBuffer();

  constructor(
    readonly start: (header: ChainHeader) => Consumer,
    readonly supplied: SuppliedModel,
  ) {
    this.#document = new DocumentSplitter({
      begin: (header) => this.#begin(header),
      element: (bytes, at) => this.#element(bytes, at),
      close: (header) => this.#close(header),
      rest: (bytes, at) => this.#rest(bytes, at),
    });
  }

  write(chunk: Uint8Array): ReadResult | undefined {
    this.#scanner.forget();
    return this.#lines ? this.#lines.write(chunk) : this.#document.write(chunk);
  }

  /** What another reader needs to parse later lines on their own. Only NDJSON allows that. */
  get linkSyntax(): LinkSyntax | undefined {
    const hasLines = this.#lines !== undefined && !this.#isDocument && this.#count > 0;
    return hasLines ? { model: this.#model!, isJson: true, first: 0 } : undefined;
  }

  /** Counts lines and links that were checked elsewhere, and are not passed to `write`. */
  skip(lines: number, links: number): void {
    this.#lines?.skip(lines);
    this.#count += links;
  }

  end(): ReadResult {
    const open = this.#document.end();
    if (open) return this.#truncated(open);
    return {
      kind: 'complete',
      at: this.#lastExecutionAt
        ? { ...this.#lastExecutionAt, pointer: this.#pointer(this.#count - 1) }
        : this.#document.position,
    };
  }

  /**
   * Says why the object is not closed: because of an earlier mistake, or because the file was cut
   * off.
   */
  #truncated({ header, element, end }: Unclosed): ReadResult {
    for (const parsed of [
      this.#parseHeader(header),
      ...(element ? [this.#locate(element.bytes, element.at)] : []),
    ])
      if (parsed.kind === 'invalid' && !isAtEnd(parsed.diagnostic.at, end)) return parsed;
    return invalid(
      'format.syntax',
      end,
      'unexpected end of JSON input',
      'check whether the file was truncated',
    );
  }

  /**
   * Executions are checked as they arrive if the model is known. Otherwise (for example, when the
   * keys are sorted) they are buffered.
   */
  #begin(header: HeaderText): ReadResult | undefined {
    this.#isDocument = true;
    const soFar = this.#parseHeader(closed(header));
    if (soFar.kind === 'invalid') return soFar;
    const fault = headerFault(soFar);
    // Missing fields may still follow the executions, so schema errors are left to `#close`.
    if (fault?.code === 'format.schema') return undefined;
    return fault ? toInvalid(fault) : this.#setModel(soFar);
  }

  #close(header: HeaderText): ReadResult | undefined {
    const parsed = this.#parseHeader(header);
    if (parsed.kind === 'invalid') return parsed;
    const fault = headerFault(parsed);
    if (fault) return toInvalid(fault);
    return this.#model ? undefined : (this.#setModel(parsed) ?? this.#readPending());
  }

  #parseHeader({ bytes, shift }: HeaderText): Located | Invalid {
    return parseLocated(bytes, shift);
  }

  #setModel(header: Located): ReadResult | undefined {
    const model = withDefaultProblem((header.value as { model: Model }).model, this.supplied);
    const fault = modelDiagnostic(model, (key) => header.at(['model', key]));
    if (fault) return toInvalid(fault);
    this.#model = model;
    const at = (path: Path): Position => header.at(['model', ...path]);
    const definitions = new Definitions(model, 0);
    this.consumer = this.start({ model, definitions, at, isPartial: false });
    return undefined;
  }

  #element(bytes: Uint8Array, at: Position): ReadResult | undefined {
    if (bytes.length === 0)
      return invalid('format.syntax', at, 'expected an execution', 'remove the extra comma');
    if (this.#model) return this.#execution(bytes, 0, bytes.length, at);
    this.#pendingBytes.add(bytes);
    const end = this.#pendingBytes.length;
    const count = this.#pending.push({ end, at });
    if (end + count * PENDING_COST <= MAX_PENDING) return undefined;
    const limit = `${MAX_PENDING / 2 ** 20} MiB`;
    const message = `the executions before the model exceed the memory limit of ${limit}`;
    return invalid('format.too-long', at, message, 'move "executions" after all other fields');
  }

  #readPending(): ReadResult | undefined {
    const { bytes } = this.#pendingBytes;
    let start = 0;
    for (const { end, at } of this.#pending) {
      const execution = bytes.subarray(start, end);
      const stop = this.#execution(execution, 0, execution.length, at);
      if (stop) return stop;
      start = end;
    }
    this.#pending = [];
    this.#pendingBytes = new GrowingBuffer();
    return undefined;
  }

  /** Rejects text after a document, and reads the lines after a header. */
  #rest(bytes: Uint8Array, at: Position): ReadResult | undefined {
    this.#objectEnd = at;
    this.#lines = new LineSplitter(
      (buffer, start, end, line, isScanned) => this.#line(buffer, start, end, line, isScanned),
      at.line,
      (buffer, start) => this.#endOfLine(buffer, start),
    );
    return this.#lines.write(bytes);
  }

  /**
   * Scans the execution on the line that begins at `start`. Returns the end of the line, or −1 if
   * the scanner cannot read it.
   */
  #endOfLine(bytes: Uint8Array, start: number): number {
    const end = this.#scanner.scan(bytes, start);
    return end >= 0 && bytes[end] === LINE_FEED ? end : -1;
  }

  #line(
    bytes: Uint8Array,
    start: number,
    end: number,
    line: number,
    isScanned: boolean,
  ): ReadResult | undefined {
    let first = start;
    while (first < end && isSpace(bytes[first]!)) first++;
    if (first === end) return undefined;
    if (this.#isDocument || line === this.#objectEnd.line) {
      const at = {
        line,
        column: (line === this.#objectEnd.line ? this.#objectEnd.column : 1) + first - start,
      };
      return invalid(
        'format.syntax',
        at,
        `unexpected text after the ${this.#isDocument ? 'document' : 'header'}`,
        this.#isDocument ? 'delete that text' : 'put each execution on a line of its own',
      );
    }
    return this.#execution(bytes, start, end, { line, column: 1 }, isScanned);
  }

  /** `isScanned` means that `#scanner` already holds this execution. The scanner drops names. */
  #execution(
    bytes: Uint8Array,
    start: number,
    end: number,
    at: Position,
    isScanned = false,
  ): ReadResult | undefined {
    const { labels } = this.consumer!;
    const isRead = labels !== 'outline' && (isScanned || this.#scan(bytes, start, end));
    if (!isRead || (labels === 'written' && this.#scanner.hasName))
      return this.#parseExecution(bytes.subarray(start, end), at);
    const { execution, witness } = this.#scanner;
    const located = (): Located | Invalid => this.#locate(bytes.subarray(start, end), at);
    return this.#pass(execution, witness, undefined, at, located);
  }

  #scan(bytes: Uint8Array, start: number, end: number): boolean {
    let last = end;
    while (last > start && isSpace(bytes[last - 1]!)) last--;
    return this.#scanner.scan(bytes, start) === last;
  }

  /** Parses an execution that the scanner cannot read. Positions are computed only on an error. */
  #parseExecution(bytes: Uint8Array, at: Position): ReadResult | undefined {
    const value = parseQuickly(bytes, MAX_VALUES);
    if (value !== undefined && !executionFault({ kind: 'value', value, at: () => at }))
      return this.#passData(value as ExecutionData, at, () => this.#locate(bytes, at));
    const parsed = this.#locate(bytes, at);
    if (parsed.kind === 'invalid') return parsed;
    const fault = executionFault(parsed);
    if (fault) return toInvalid(fault);
    return this.#passData(parsed.value as ExecutionData, at, () => parsed);
  }

  #passData(
    { inputs, crashes = [], omissions = [], witness, name }: ExecutionData,
    at: Position,
    located: () => Located | Invalid,
  ): ReadResult | undefined {
    const execution = withFailures(Array.from(inputs, inputOf), crashes, omissions);
    return this.#pass(execution, witness, name, at, located);
  }

  /** @param located parses the execution again, with the positions of its parts */
  #pass(
    execution: Execution,
    witness: number | undefined,
    label: string | undefined,
    at: Position,
    located: () => Located | Invalid,
  ): ReadResult | undefined {
    const locate = (path: Path): Position => {
      const parsed = located();
      return parsed.kind === 'value' ? parsed.at(path) : at;
    };
    const sign = this.#count === 0 ? undefined : '~';
    const stop = pass(
      {
        kind: 'step',
        execution,
        witness,
        sign,
        gap: undefined,
        label,
        at,
        text: undefined,
        locate,
      },
      this.consumer!,
    );
    this.#lastExecutionAt = at;
    this.#count++;
    return stop;
  }

  /** Parses an execution's text and records the positions of its parts. */
  #locate(bytes: Uint8Array, at: Position): Located | Invalid {
    return locateJson(bytes, at, { pointer: this.#pointer(this.#count) });
  }

  /**
   * The JSON pointer to an execution in the document. In NDJSON each line is a value of its own.
   */
  #pointer(index: number): string {
    return this.#isDocument ? `/executions/${index}` : '';
  }
}

/** Checks the header. Earlier versions allow fewer model fields. */
function headerFault(header: Located): Diagnostic | undefined {
  const { version } = (header.value ?? {}) as { version?: unknown };
  return (headerValidators[Number(version) - 1] ?? headerValidators.at(-1)!)(header);
}

/** The value of a digit. The model rejects anything else. */
function inputOf(digit: string): number {
  return /[0-9]/.test(digit) ? Number(digit) : Number.NaN;
}

function isAtEnd(at: Position | undefined, end: Position): boolean {
  return at?.line === end.line && at.column >= end.column;
}
