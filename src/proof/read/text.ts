import type { Model } from '../../kernel/model/model.js';
import { parseClause } from '../../model/notation/clause.js';
import { Definitions } from '../../model/notation/definitions.js';
import { modelDiagnostic } from '../../model/notation/explain-execution.js';
import { isExecution } from '../../model/notation/parse.js';
import { PatternFault } from '../../model/notation/parse-pattern.js';
import {
  type Diagnostic,
  diagnosticOf,
  type Invalid,
  invalid,
  type Position,
} from '../../support/input/diagnostic.js';
import type { ModelGrammar, ModelLine } from '../../support/input/header.js';
import { type TextLine, typedPosition, typedSpan } from '../../support/input/lines.js';
import type { Reading } from '../../support/input/reading.js';
import type { FastPath, LineJoiner, TextGrammar } from '../../support/input/text-reader.js';
import { grouped } from '../../support/text/count.js';
import { plainLine, plainNotation, unreadMarkupIn } from './markup/markup.js';
import { MAX_MARKUP_LENGTH } from './markup/markup-sections.js';
import { WrappedLines } from './markup/wrapped-lines.js';
import {
  chainModel,
  completeModel,
  firstOfLine,
  isPartial,
  modelGrammar,
  type SuppliedModel,
  withDefaultProblem,
} from './model-line.js';
import { parseLine } from './parse-line.js';
import type { ChainHeader, Unreadable } from './step.js';
import type { ParsedTerm } from './terms.js';
import { termsOf } from './terms.js';

const NO_MODEL = 'the chain has no model';

const FORMULA_END = /^\s*(?:\$\$?|\\\]|\\end\{[^{}]*\})\s*$/;

/** Makes something of the lines below the model: the steps of a plain chain, or statements. */
export interface ChainBody<Result> {
  readonly definitions: Definitions;
  /** The number of executions so far. */
  readonly count: number;
  /** Whether the next line may be a single execution without a sign. */
  readonly mayStandAlone: boolean;
  readonly fastPath?: FastPath<Result>;
  /** Takes the terms of a line, or the reason why it has none. A result stops the reading. */
  add(terms: Iterable<ParsedTerm> | Unreadable, line: TextLine): Result | Invalid | undefined;
  comment?(text: string): void;
  /** Takes the number of a line that only closes a displayed formula, as `\]` does. */
  closeFormula?(line: number): void;
  end(end: Position): Result | Invalid;
}

/**
 * The text format of chains (docs/notation.md). It parses the model line, and then splits
 * each line into terms for the body that `start` returns.
 */
export class ChainGrammar<Result, Body extends ChainBody<Result>> implements TextGrammar<Result> {
  readonly format = 'chain';
  readonly hasPercentComments = true;
  readonly isProse = isProseAroundChain;
  /** Both are set once the model is known. */
  body: Body | undefined;
  fastPath: FastPath<Result> | undefined;
  #hasT = false;

  constructor(
    readonly supplied: SuppliedModel,
    readonly reading: Reading,
    readonly start: (header: ChainHeader) => Body,
  ) {}

  get isModelKnown(): boolean {
    return completeModel(this.supplied) !== undefined;
  }

  modelLine(version: number): ModelGrammar {
    return modelGrammar(version, this.supplied);
  }

  missingModel(lines: readonly TextLine[]): Unreadable | undefined {
    const [line] = lines as [TextLine];
    const at = typedPosition(line, line.indent);
    const modelLine = lines.find(({ text }) => /^\s*n\s*=/i.test(text));
    if (modelLine) {
      const hint = `move line ${modelLine.number} to the top, or comment out the text above it`;
      return invalid('format.syntax', at, 'the model line must come first', hint);
    }

    if (!lines.some(({ text }) => /[~≈]/.test(plainNotation(text)))) return undefined;
    const hint = this.reading.expectsHeader
      ? 'add a line such as "n=4 f=1" above the chain'
      : 'pass -n and -f, as in -n 4 -f 1';
    return { ...invalid('format.syntax', at, NO_MODEL, hint), lacksModel: true };
  }

  model(line: ModelLine): Diagnostic | undefined {
    if (!/^(0*[01]|true|false)$/i.test(line.word('uniform') ?? '0'))
      return diagnosticOf('format.schema', line.at('uniform'), 'uniform must be 0 or 1');
    const model = withDefaultProblem(chainModel(line, this.supplied), this.supplied);
    const fault = modelDiagnostic(model, line.at);
    if (fault) return fault;
    const first = firstOfLine(line, this.reading.first);
    if (typeof first !== 'number') return first;
    this.reading.first = first;
    this.#hasT = line.keyOf('f') === 't';
    this.#start(model, (key) => line.at(key), isPartial(line));
    return undefined;
  }

  #start(model: Model, at: (key: string) => Position, isPartialLine: boolean): Body {
    const definitions = new Definitions(model, this.reading.first);
    const header = { model, definitions, isPartial: isPartialLine };
    this.body = this.start({ ...header, at: (path) => at(String(path[0])) });
    this.fastPath = this.body.fastPath;
    return this.body;
  }

  /** Without a model line, the body starts at its first line. */
  #bodyAt(line: number): Body {
    return (
      this.body ?? this.#start(completeModel(this.supplied)!, () => ({ line, column: 1 }), false)
    );
  }

  line(line: TextLine): Result | Invalid | undefined {
    const body = this.#bodyAt(line.number);
    if (FORMULA_END.test(line.text)) body.closeFormula?.(line.number);
    return body.add(this.#parseLeniently(line, body), line);
  }

  joiner(): LineJoiner<Result> {
    return new WrappedLines(this.reading, (line) => this.line(line));
  }

  comment(text: string): void {
    this.body?.comment?.(text);
  }

  /** Parses a line as it is, or else without its markup. */
  #parseLeniently(line: TextLine, body: Body): Iterable<ParsedTerm> | Unreadable {
    const { count, mayStandAlone, definitions } = body;
    const { model, first } = definitions;
    const parse = (text: TextLine, { isTrial = false, isPlain = false } = {}) =>
      parseLine(this.#withF(text), { model, first, count, mayStandAlone, isTrial, isPlain });

    const { isStrict } = this.reading;
    const result = parse(line, { isTrial: !isStrict });
    if (!isSyntaxError(result) || isStrict) return result;
    const plain = plainLine(line, this.reading);
    if (plain) {
      const retried = parse(plain, { isPlain: true });
      return isSyntaxError(retried) ? (tooMuchMarkup(plain) ?? retried) : retried;
    }
    // After the first execution, a table row of words is not a header and may represent a link.
    return count > 0 && /^\s*\|.*\p{L}/u.test(line.text) ? parse(line) : [];
  }

  /** If the model line calls the number of failures t, then so does the text. */
  #withF(line: TextLine): TextLine {
    if (!this.#hasT) return line;
    const plain =
      line.text.includes('ₜ') && !this.reading.isStrict ? plainLine(line, this.reading)! : line;
    const text = plain.text
      .replace(/(?<![a-zA-Z\\.])t(?![a-oq-zA-Z])|(?<=\.\.)t\b/g, 'f')
      .replaceAll('ᵗ', 'ᶠ');
    return { ...plain, text, typedAt: (offset) => typedSpan(plain, offset) };
  }

  end(end: Position): Result | Invalid {
    return this.#bodyAt(end.line).end(end);
  }
}

/** Whether a line is neither notation nor, as far as one can tell, a mistyped step. */
export function isProseAroundChain({ text }: TextLine): boolean {
  const plain = plainNotation(text);
  const [first] = termsOf(plain);
  if (first?.sign === 'for') return parseClause(first.text, 0) instanceof PatternFault;
  if (!first || first.sign || first.text === '…' || isExecution(first.text)) return false;
  return !/[~≈@]/.test(plain) || /(?<![\p{L}\\])(?!alpha|beta)\p{L}{2,} /u.test(first.text);
}

function isSyntaxError(line: Iterable<ParsedTerm> | Unreadable): boolean {
  return 'kind' in line && line.diagnostic.code === 'format.syntax';
}

function tooMuchMarkup(plain: TextLine): Unreadable | undefined {
  const offset = unreadMarkupIn(plain.text);
  if (offset === undefined) return undefined;
  return invalid(
    'format.syntax',
    typedPosition(plain, offset),
    `a step with markup can have at most ${grouped(MAX_MARKUP_LENGTH)} characters on one line`,
    'break the line before a failure, or write this step in plain notation',
  );
}
