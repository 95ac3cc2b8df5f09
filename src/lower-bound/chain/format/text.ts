import { type Diagnostic, diagnosticOf, type Position } from '../../../input/diagnostic.js';
import { decode } from '../../../input/encoding.js';
import type { ModelGrammar, ModelLine } from '../../../input/header.js';
import { LINE_FEED, type TextLine, textLine, unwrapped } from '../../../input/lines.js';
import { Reading } from '../../../input/reading.js';
import type { FastPath, Normalizer, TextGrammar } from '../../../input/text-reader.js';
import type { Failures, Model } from '../../../kernel/model/model.js';
import { modelDiagnostic } from '../../../model/notation/explain-execution.js';
import type { Validity } from '../../../model/problem/problem.js';
import { questionOf, statedProblem } from '../../../model/problem/question.js';
import { GeneralTurn } from './general-turn.js';
import { plainNotation, wrapSeparator } from './markup.js';
import { type ParsedTerm, parseLine } from './parse-line.js';
import {
  type ChainSink,
  type LinkSyntax,
  modelForSink,
  type ReadResult,
  type ReadStop,
  type Unreadable,
} from './result.js';
import { looseEllipsis, StepFeeder } from './step-feeder.js';
import { TextScanner } from './text-scanner.js';

const [HASH, TILDE] = [0x23, 0x7e];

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
 * `model` for the header, then `line` for each later line, and finally `end`. Each execution is
 * passed to the sink, which can reject it by returning the path of its invalid part.
 *
 * Lines in plain notation can bypass `line` through `fastPath`, which scans their bytes. If the
 * sink rejects such a line, `line` parses it again to locate the error.
 */
export class ChainGrammar implements TextGrammar<ReadResult> {
  readonly format = 'chain';
  readonly hasPercentComments = true;
  /** Created once the model is known. */
  #feeder: StepFeeder | undefined;
  #turn: GeneralTurn | undefined;
  /** Created at the first execution, because it reads only links. */
  #scanner: TextScanner | undefined;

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
    this.#feeder = new StepFeeder(this.sink, model, this.reading);
    this.sink.model(model, (path) => line.at(String(path[0])));
    return undefined;
  }

  /** Reads the steps on a line. An error stops the reading, unless the sink asks to continue. */
  line(line: TextLine): ReadStop | undefined {
    const feeder = this.#feeder ?? this.#startWithKnownModel(line);
    const terms = this.#parseLeniently(line, feeder);
    // The instances of a general turn cannot be checked without one of its lines.
    if ('kind' in terms)
      return this.#turn ? located(terms, line) : feeder.report(located(terms, line));
    if (terms.length === 0) return undefined;
    if (feeder.count === 0 && GeneralTurn.startsWith(terms[0]!)) this.#turn ??= new GeneralTurn();
    if (this.#turn) return this.#turn.add(terms);
    this.#scanner ??= new TextScanner(feeder.model.n, this.reading.first);
    return feeder.feed(terms);
  }

  #startWithKnownModel({ number }: TextLine): StepFeeder {
    this.sink.model(this.known!, () => ({ line: number, column: 1 }));
    this.#feeder = new StepFeeder(this.sink, this.known!, this.reading);
    return this.#feeder;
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
    this.#feeder?.nameOf(text);
  }

  get linkSyntax(): LinkSyntax | undefined {
    return (
      this.#scanner && { model: this.#feeder!.model, isJson: false, first: this.reading.first }
    );
  }

  /** Counts links that were checked elsewhere, and will not be read here. */
  skip(links: number): void {
    this.#feeder!.count += links;
  }

  /** Passes the scanned line to the sink. Returns false if the parser must read it, too. */
  #takeScanned(bytes: Uint8Array, end: number, line: number): boolean {
    const feeder = this.#feeder!;
    if (feeder.ellipsisAt !== undefined) return false;
    const { execution, witness, column, comment: hash } = this.#scanner!;
    const comment = hash < 0 || this.sink.ignoresNames ? undefined : commentIn(bytes, hash, end);
    const name = feeder.nameOf(comment);
    if (execution === undefined) return true;
    feeder.lastAt = { line, column };
    return feeder.feedScanned(execution, witness, name);
  }

  /** Parses a line as it is, or else without its markup. */
  #parseLeniently(line: TextLine, feeder: StepFeeder): readonly ParsedTerm[] | Unreadable {
    const count = this.#turn?.terms.length ?? feeder.count;
    const context = { model: feeder.model, first: this.reading.first, count };
    const result = parseLine(line, context);
    if (!('kind' in result && isSyntaxError(result)) || this.reading.isStrict) return result;
    const plain = this.#plain(line);
    if (plain) return parseLine({ ...line, ...plain, comment: line.comment }, context, line.text);
    // After the first execution, a table row of words is not a header and may represent a link.
    return count > 0 && /^\s*\|.*\p{L}/u.test(line.text) ? result : [];
  }

  /** Returns the line in plain notation, or undefined if it holds only markup. */
  #plain({ text, number }: TextLine): TextLine | undefined {
    const note = (offset: number, message: string): void =>
      this.reading.note({ line: number, column: offset + 1 }, message);
    return textLine(plainNotation(text, note), number);
  }

  end(end: Position): ReadResult {
    const feeder = this.#feeder;
    const stop = this.#turn?.feed(feeder!);
    if (stop) return stop;
    if (feeder?.ellipsisAt) return looseEllipsis(feeder.ellipsisAt);
    return { kind: 'complete', at: feeder?.lastAt ?? end };
  }
}

/** Moves an error's position from a joined line to the line of the file that it is in. */
function located(error: Unreadable, line: TextLine): Unreadable {
  const { diagnostic } = error;
  return { ...error, diagnostic: { ...diagnostic, at: unwrapped(line, diagnostic.at!) } };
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
