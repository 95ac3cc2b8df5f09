import {
  type Diagnostic,
  diagnosticOf,
  invalid,
  type Position,
  toInvalid,
} from '../../../input/diagnostic.js';
import { decode } from '../../../input/encoding.js';
import type { ModelGrammar, ModelLine } from '../../../input/header.js';
import { LINE_FEED, type TextLine, textLine, unwrapped } from '../../../input/lines.js';
import { Reading } from '../../../input/reading.js';
import type { FastPath, Normalizer, TextGrammar } from '../../../input/text-reader.js';
import type { Failures, Model, Path } from '../../../kernel/model/model.js';
import { quote } from '../../../text/json.js';
import type { Validity } from '../../problem/problem.js';
import { questionOf, statedProblem } from '../../problem/question.js';
import { explainExecution, modelDiagnostic } from '../explain-execution.js';
import { FROM_ONE, type NotationFault } from '../notation.js';
import { namesHint, parseExecutionOrName, parseTextbookName } from '../textbook-name.js';
import { plainNotation, wrapSeparator } from './markup.js';
import { OutlineReader } from './outline.js';
import {
  type ChainSink,
  continuesAfterError,
  type LinkSyntax,
  modelForSink,
  type ReadResult,
} from './result.js';
import { notALink, unexpected } from './syntax-hint.js';
import { TextScanner } from './text-scanner.js';

/** A result that ends reading early. */
type Stop = Exclude<ReadResult, { readonly kind: 'complete' }>;

const [HASH, TILDE] = [0x23, 0x7e];

const MODEL_FIELD = /^\s*(?:rounds|failures|values|first|validity|uniform|deadline)\s*=/;

const PROBLEM_KEYS = ['validity', 'uniform', 'deadline'];

const MODEL: ModelGrammar = {
  needed: ['n', 'f'],
  optional: ['rounds', 'failures', 'values', 'first', ...PROBLEM_KEYS],
  words: ['failures', 'validity', 'uniform'],
  lists: ['deadline'],
  example: 'n=3 f=1 rounds=1',
};

/** The keys that versions 1 and 2 do not have. */
const LATER_KEYS = [['failures', 'values', ...PROBLEM_KEYS], PROBLEM_KEYS];

/**
 * The text format of chains (docs/reference/notation.md). `TextReader` calls `modelLine` and
 * `model` for the header, then `line` for each execution, and finally `end`. Each execution is
 * passed to the sink, which can reject it by returning the path of its invalid part.
 *
 * Lines in plain notation can bypass `line` through `fastPath`, which scans their bytes. If the
 * sink rejects such a line, `line` parses it again to locate the error.
 */
export class ChainGrammar implements TextGrammar<ReadResult> {
  readonly format = 'chain';
  #model: Model | undefined;
  #lastExecutionAt: Position | undefined;
  #executionCount = 0;
  /** Created at the first execution, because it reads only links. */
  #scanner: TextScanner | undefined;
  /** The sink's objection to a scanned line. The parser then finds the column. */
  #rejectedPath: Path | undefined;
  readonly #outline = new OutlineReader();

  readonly fastPath: FastPath = {
    forget: () => this.#scanner?.forget(),
    scan: (bytes, start) => this.#scanner?.scan(bytes, start) ?? -1,
    take: (bytes, end, line) => this.#takeScanned(bytes, end, line),
    beginsLine: (byte) => byte === TILDE || byte === HASH || byte === LINE_FEED,
  };

  /** @param known the model, if the caller knows it without the text */
  constructor(
    readonly sink: ChainSink,
    readonly known?: Model,
    readonly reading = new Reading(),
  ) {}

  get isModelKnown(): boolean {
    return this.known !== undefined;
  }

  modelLine(version: number): ModelGrammar {
    return { ...MODEL, later: LATER_KEYS[version - 1] ?? [] };
  }

  model(line: ModelLine): Diagnostic | undefined {
    if (!/^(0*[01]|true|false)$/i.test(line.word('uniform') ?? '0'))
      return diagnosticOf('format.schema', line.at('uniform'), 'uniform must be 0 or 1');
    const model = modelForSink({ ...modelOfLine(line), ...problemOfLine(line) }, this.sink);
    const fault = modelDiagnostic(model, line.at);
    if (fault) return fault;
    // `first` says whether the text numbers its processes from p0 or from p1.
    const first = line.number('first') ?? this.reading.first;
    if (first > 1) return diagnosticOf('format.schema', line.at('first'), 'first must be 0 or 1');
    this.reading.first = first;
    this.#model = model;
    this.sink.model(model, (path) => line.at(String(path[0])));
    return undefined;
  }

  /** Reads one execution. An error stops the reading, unless the sink asks to continue. */
  line(line: TextLine): Stop | undefined {
    if (this.#model === undefined && this.known) {
      this.#model = this.known;
      this.sink.model(this.known, () => ({ line: line.number, column: 1 }));
    }
    const before = this.#executionCount;
    const stop = this.#readLeniently(line);
    if (this.#lastExecutionAt?.line === line.number)
      this.#lastExecutionAt = unwrapped(line, this.#lastExecutionAt);
    if (stop === undefined) return undefined;
    const result = located(stop, line);
    const [at, unreadable, cause] =
      result.kind === 'stopped'
        ? [result.at]
        : [result.diagnostic.at, result.diagnostic, result.cause];
    if (at === undefined || !continuesAfterError(this.sink, at, unreadable, cause)) return result;
    // The invalid line counts as one execution, whether or not it could be parsed.
    this.#executionCount = before + 1;
    return undefined;
  }

  /** Joins a wrapped line with `next`. Returns undefined if `next` does not continue it. */
  join(line: TextLine, next: TextLine): TextLine | undefined {
    if (next.text[next.indent] === '~') return undefined;
    const [head, tail] = [plainNotation(line.text), plainNotation(next.text)];
    const separator = wrapSeparator(head, tail);
    if (separator === undefined || head.trim() === '') return undefined;
    const [first, second] = [this.#plain(line)!, this.#plain(next)!];
    const { indent } = second;
    this.reading.note({ line: next.number, column: indent + 1 }, 'a wrapped line was joined');
    const start = first.text.length + separator.length;
    const text = first.text + separator + second.text.slice(indent);
    return {
      ...first,
      text,
      comment: next.comment,
      wraps: [...(line.wraps ?? []), { start, indent }],
    };
  }

  comment(text: string): void {
    if (!this.sink.ignoresNames) this.#outline.add(text);
  }

  get linkSyntax(): LinkSyntax | undefined {
    return this.#scanner && { model: this.#model!, isJson: false, first: this.reading.first };
  }

  /** Counts links that were checked elsewhere, and will not be read here. */
  skip(links: number): void {
    this.#executionCount += links;
  }

  /** Passes the scanned line to the sink. Returns false if the sink rejects it. */
  #takeScanned(bytes: Uint8Array, end: number, line: number): boolean {
    const { execution, witness, column, comment: hash } = this.#scanner!;
    const comment = hash < 0 || this.sink.ignoresNames ? undefined : commentIn(bytes, hash, end);
    const name = this.#nameOf(comment);
    if (execution === undefined) return true;
    this.#rejectedPath = this.sink.execution(execution, witness, name);
    if (this.#rejectedPath !== undefined) return false;
    this.#lastExecutionAt = { line, column };
    this.#executionCount++;
    return true;
  }

  /** An execution's name: its comment, with the enclosing headings if the sink needs them. */
  #nameOf(comment: string | undefined): string | undefined {
    if (comment === undefined || this.sink.ignoresNames) return undefined;
    this.#outline.add(comment);
    return this.sink.needsNames ? this.#outline.name : comment;
  }

  /** A line that fails to parse never reaches the sink, so it is safe to retry without markup. */
  #readLeniently(line: TextLine): Stop | undefined {
    const result = this.#read(line);
    if (!isSyntaxError(result) || this.reading.isStrict) return result;
    const plain = this.#plain(line);
    if (plain) return this.#read({ ...plain, comment: line.comment }, line.text);
    // After the first execution, a table row of words is not a header and may represent a link.
    return this.#executionCount > 0 && /^\s*\|.*\p{L}/u.test(line.text) ? result : undefined;
  }

  /** Returns the line in plain notation, or undefined if it holds only markup. */
  #plain({ text, number }: TextLine): TextLine | undefined {
    const note = (offset: number, message: string): void =>
      this.reading.note({ line: number, column: offset + 1 }, message);
    return textLine(plainNotation(text, note), number);
  }

  /** @param typed the line before its markup was removed, for quoting in diagnostics */
  #read(line: TextLine, typed = line.text): Stop | undefined {
    const { text, indent, number } = line;
    const at = { line: number, column: indent + 1 };
    const [link = '', tilde, witnessName] = /^(~)(p\d+)?[ \t]*/.exec(text.slice(indent)) ?? [];
    if (this.#executionCount === 0 && MODEL_FIELD.test(text))
      return invalid(
        'format.syntax',
        at,
        'the model must be on a single line',
        `move ${quote(typed.trim())} to the end of the model line`,
      );
    if (tilde === undefined && this.#executionCount > 0)
      return toInvalid(notALink(text, at, typed));
    if (tilde !== undefined && witnessName === undefined && this.#executionCount === 0)
      return invalid(
        'format.syntax',
        at,
        'the first execution has no link',
        'remove the "~", or add an execution before this one',
      );
    return this.#execution(line, indent + link.length, witnessName, typed);
  }

  end(end: Position): ReadResult {
    return { kind: 'complete', at: this.#lastExecutionAt ?? end };
  }

  /** Parses the execution at offset `start`, after any `~p1`, and passes it to the sink. */
  #execution(
    { text, indent, number: line, comment }: TextLine,
    start: number,
    witnessName: string | undefined,
    typed: string,
  ): Stop | undefined {
    const [model, { first }] = [this.#model!, this.reading];
    const witness = witnessName === undefined ? undefined : Number(witnessName.slice(1)) - first;
    if (witness === -1)
      return invalid('format.syntax', { line, column: indent + 2 }, `expected ${FROM_ONE}`);
    const notation = parseExecutionOrName(text.slice(start), start, model, first);
    if (notation.kind === 'invalid' && parseTextbookName(text.slice(start), model.n)) {
      const message = `this model has no execution ${quote(text.slice(start).trim())}`;
      return invalid('format.syntax', { line, column: start + 1 }, message, namesHint(model));
    }
    if (notation.kind === 'invalid') return this.#notationFault(notation.fault, text, line, typed);
    this.#lastExecutionAt = { line, column: start + 1 };
    this.#executionCount++;
    this.#scanner ??= new TextScanner(model.n, first);
    const path =
      this.#rejectedPath ?? this.sink.execution(notation.execution, witness, this.#nameOf(comment));
    this.#rejectedPath = undefined;
    if (path === undefined) return undefined;
    // Point at the witness after the `~`, at the whole line, or at a part of the execution.
    const column =
      path[0] === 'witness' ? indent + 2 : path.length === 0 ? indent + 1 : notation.columnOf(path);
    return { kind: 'stopped', at: { line, column } };
  }

  #notationFault(notation: NotationFault, text: string, line: number, typed: string): Stop {
    const at = { line, column: notation.column };
    if (notation.kind === 'syntax') return toInvalid(unexpected(notation, text, at, HINT, typed));
    const [index, { fault }] = [this.#executionCount, notation];
    const diagnostic = { code: fault.code, at, ...explainExecution(index, fault, this.#model) };
    return { ...toInvalid(diagnostic), cause: { index, fault } };
  }
}

/** Moves a result's position from a joined line to the line of the file that it is in. */
function located(stop: Stop, line: TextLine): Stop {
  if (stop.kind === 'stopped') return { ...stop, at: unwrapped(line, stop.at) };
  const { at } = stop.diagnostic;
  return at ? { ...stop, diagnostic: { ...stop.diagnostic, at: unwrapped(line, at) } } : stop;
}

/** The comment after the `#` at `hash`, or undefined if it is not UTF-8 text. */
function commentIn(bytes: Uint8Array, hash: number, end: number): string | undefined {
  const decoded = decode(bytes.subarray(hash + 1, end), { line: 1, column: 1 });
  return decoded.kind === 'text' ? decoded.text : undefined;
}

const HINT =
  'write the witness, the inputs and the failures, as in "~p1 0000 p0@1-p3" (p0 crashes in ' +
  'round 1 and reaches all but p3)';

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

export function modelOfLine(line: ModelLine): Model {
  const [failures, values] = [line.word('failures') as Failures | undefined, line.number('values')];
  return {
    n: line.number('n')!,
    f: line.number('f')!,
    rounds: line.number('rounds') ?? line.number('f')!,
    ...(failures === undefined ? {} : { failures }),
    ...(values === undefined ? {} : { values }),
  };
}

function problemOfLine(line: ModelLine): Pick<Model, 'problem'> {
  if (PROBLEM_KEYS.every((key) => line.word(key) === undefined)) return {};
  const question = questionOf({
    validity: line.word('validity') as Validity | undefined,
    uniform: /1|true/i.test(line.word('uniform') ?? ''),
    deadline: line.numbers('deadline'),
  });
  return { problem: statedProblem(question) ?? { validity: 'weak' } };
}
