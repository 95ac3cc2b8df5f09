import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
} from '../../input/diagnostic.js';
import { decode } from '../../input/encoding.js';
import type { ModelGrammar, ModelLine } from '../../input/header.js';
import { LINE_FEED, type TextLine, typedPosition, typedSpan } from '../../input/lines.js';
import { Reading } from '../../input/reading.js';
import type { FastPath, Normalizer, TextGrammar } from '../../input/text-reader.js';
import type { Model } from '../../kernel/model/model.js';
import { Definitions } from '../../model/notation/definitions.js';
import { modelDiagnostic } from '../../model/notation/explain-execution.js';
import type { LinkSyntax, ParsedChain } from './chain-reader.js';
import { plainLine, plainNotation, wrapSeparator } from './markup.js';
import { chainModel, completeModel, isPartial, modelGrammar } from './model-line.js';
import { parseLine } from './parse-line.js';
import {
  type ChainSink,
  modelForSink,
  type ReadResult,
  type ReadStop,
  type SuppliedModel,
  type Unreadable,
} from './result.js';
import { StatementReader } from './statement-reader.js';
import { StepFeeder } from './step-feeder.js';
import type { ParsedTerm } from './terms.js';
import { TextScanner } from './text-scanner.js';

const [HASH, TILDE] = [0x23, 0x7e];

export const NO_MODEL = 'the chain has no model';

/**
 * The text format of chains (docs/reference/notation.md). `TextReader` calls `modelLine` and
 * `model` for the header, then `line` for each later line, and finally `end`. Each execution is
 * passed to the sink, which can reject it by returning the path of its invalid part.
 *
 * Lines in plain notation can bypass `line` through `fastPath`, which scans their bytes. If the
 * sink rejects such a line, `line` parses it again to locate the error.
 */
export class ChainGrammar implements TextGrammar<ParsedChain> {
  readonly format = 'chain';
  readonly hasPercentComments = true;
  /** Created once the model is known. */
  #feeder: StepFeeder | undefined;
  #statements: StatementReader | undefined;
  /** Created at the first execution, because it reads only links. */
  #scanner: TextScanner | undefined;

  readonly fastPath: FastPath = {
    forget: () => this.#scanner?.forget(),
    scan: (bytes, start) => this.#scanner?.scan(bytes, start) ?? -1,
    take: (bytes, end, line) => this.#takeScanned(bytes, end, line),
    beginsLine: (byte) => byte === TILDE || byte === HASH || byte === LINE_FEED,
  };

  /** @param hasStatements whether to collect the steps instead; see `lookAhead` */
  constructor(
    readonly sink: ChainSink,
    readonly supplied: SuppliedModel = {},
    readonly reading = new Reading(),
    readonly hasStatements = false,
  ) {}

  get isModelKnown(): boolean {
    return completeModel(this.supplied) !== undefined;
  }

  modelLine(version: number): ModelGrammar {
    return modelGrammar(version, this.supplied);
  }

  missingModel(lines: readonly TextLine[]): Invalid | undefined {
    if (!lines.some(({ text }) => /[~≈]/.test(plainNotation(text)))) return undefined;
    const [line] = lines as [TextLine];
    const hint = 'add a line such as "n=4 f=1" above the chain';
    return invalid('format.syntax', typedPosition(line, line.indent), NO_MODEL, hint);
  }

  model(line: ModelLine): Diagnostic | undefined {
    if (!/^(0*[01]|true|false)$/i.test(line.word('uniform') ?? '0'))
      return diagnosticOf('format.schema', line.at('uniform'), 'uniform must be 0 or 1');
    const model = modelForSink(chainModel(line, this.supplied), this.sink);
    const fault = modelDiagnostic(model, line.at);
    if (fault) return fault;
    // `first` says whether the text numbers its processes from p0 or from p1.
    const first = line.number('first') ?? this.reading.first;
    if (first > 1) return diagnosticOf('format.schema', line.at('first'), 'first must be 0 or 1');
    this.reading.first = first;
    this.#start(model, (key) => line.at(key), isPartial(line));
    return undefined;
  }

  #start(model: Model, at: (key: string) => Position, isPartialLine: boolean): StepFeeder {
    const definitions = new Definitions(model, this.reading.first);
    this.#feeder = new StepFeeder(this.sink, definitions, this.reading);
    if (this.hasStatements) this.#statements = new StatementReader(definitions);
    this.sink.model(model, (path) => at(String(path[0])), isPartialLine);
    return this.#feeder;
  }

  /** Reads the steps on a line. An error stops the reading, unless the sink asks to continue. */
  line(line: TextLine): ReadStop | undefined {
    const feeder = this.#feeder ?? this.#startWithoutModelLine(line.number);
    const parsed = this.#parseLeniently(line, feeder);
    // Statements cannot be checked without one of their lines.
    if (this.#statements) return 'kind' in parsed ? parsed : this.#statements.add(parsed);
    if ('kind' in parsed) return feeder.report(parsed);
    if (Array.isArray(parsed) && parsed.length === 0) return undefined;
    this.#scanner ??= new TextScanner(feeder.definitions.model.n, this.reading.first);
    return feeder.feed(parsed);
  }

  #startWithoutModelLine(line: number): StepFeeder {
    return this.#start(completeModel(this.supplied)!, () => ({ line, column: 1 }), false);
  }

  /** Joins a wrapped line with `next`. Returns undefined if `next` does not continue it. */
  join(line: TextLine, next: TextLine): TextLine | undefined {
    if (next.text[next.indent] === '~') return undefined;
    const [head, tail] = [plainNotation(line.text), plainNotation(next.text)];
    const separator = wrapSeparator(head, tail);
    if (separator === undefined || head.trim() === '') return undefined;
    const [first, second] = [plainLine(line, this.reading)!, plainLine(next, this.reading)!];
    const { indent } = second;
    this.reading.note(typedPosition(second, indent), 'a wrapped line was joined');
    const start = first.text.length + separator.length;
    return {
      ...first,
      text: first.text + separator + second.text.slice(indent),
      comment: next.comment,
      wraps: (line.wraps ?? 0) + 1,
      typedAt: (offset) =>
        offset < start ? typedSpan(first, offset) : typedSpan(second, offset - start + indent),
    };
  }

  comment(text: string): void {
    this.#feeder?.nameOf(text);
  }

  get linkSyntax(): LinkSyntax | undefined {
    if (this.#scanner === undefined) return undefined;
    const { model, first } = this.#feeder!.definitions;
    return { model, isJson: false, first };
  }

  /** Counts links that were checked elsewhere, and will not be read here. */
  skip(links: number): void {
    this.#feeder!.count += links;
  }

  /** Passes the scanned line to the sink. Returns false if the parser must read it, too. */
  #takeScanned(bytes: Uint8Array, end: number, line: number): boolean {
    const feeder = this.#feeder!;
    if (feeder.ellipsisAt !== undefined || this.sink.needsText?.(line)) return false;
    const { execution, witness, column, comment: hash } = this.#scanner!;
    const comment = hash < 0 || this.sink.ignoresNames ? undefined : commentIn(bytes, hash, end);
    const name = feeder.nameOf(comment);
    if (execution === undefined) return true;
    feeder.lastAt = { line, column };
    return feeder.feedScanned(execution, witness, name);
  }

  /** Parses a line as it is, or else without its markup. */
  #parseLeniently(line: TextLine, feeder: StepFeeder): Iterable<ParsedTerm> | Unreadable {
    const count = (this.#statements ?? feeder).count;
    const { model, first } = feeder.definitions;
    const mayStandAlone = this.hasStatements || feeder.ellipsisAt !== undefined;
    const context = { model, first, count, mayStandAlone };
    const result = parseLine(line, context);
    if (!('kind' in result && isSyntaxError(result)) || this.reading.isStrict) return result;
    const plain = plainLine(line, this.reading);
    if (plain) return parseLine(plain, context);
    // After the first execution, a table row of words is not a header and may represent a link.
    return count > 0 && /^\s*\|.*\p{L}/u.test(line.text) ? result : [];
  }

  end(end: Position): ParsedChain {
    const feeder = this.#feeder ?? this.#startWithoutModelLine(end.line);
    return (this.#statements ?? feeder).end(end);
  }
}

/** The comment after the `#` at `hash`, or undefined if it is not UTF-8 text. */
function commentIn(bytes: Uint8Array, hash: number, end: number): string | undefined {
  const decoded = decode(bytes.subarray(hash + 1, end), { line: 1, column: 1 });
  return decoded.kind === 'text' ? decoded.text : undefined;
}

/** A line that fails to parse never reaches the sink, so it is safe to retry leniently. */
export function readNormalized<Result extends ReadResult>(
  line: TextLine,
  normalize: Normalizer,
  read: (line: TextLine) => Result | undefined,
): Result | undefined {
  const result = read(line);
  if (!isSyntaxError(result)) return result;
  const plain = normalize(line);
  return plain === undefined ? result : read({ ...plain, comment: line.comment });
}

function isSyntaxError(result: ReadResult | undefined): boolean {
  return result?.kind === 'invalid' && result.diagnostic.code === 'format.syntax';
}
