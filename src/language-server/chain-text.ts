import type { Position, TextDocument } from 'vscode-languageserver-textdocument';
import { textLine, withHashComment } from '../input/lines.js';
import { TextReader } from '../input/text-reader.js';
import type { ProcessComparison } from '../kernel/chain/process-comparison.js';
import { similarity } from '../kernel/chain/similarity.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model, Path } from '../kernel/model/model.js';
import { PackedExecution } from '../kernel/model/packed-execution.js';
import type { ChainSink } from '../lower-bound/chain/format/result.js';
import { type LineTerm, termsOf } from '../lower-bound/chain/format/terms.js';
import { ChainGrammar } from '../lower-bound/chain/format/text.js';
import { parseExecution } from '../model/notation/notation.js';
import { parseTextbookName, resolveName } from '../model/notation/textbook-name.js';

/** An execution in a chain, and its position. Lines and columns count from 0, as in LSP. */
export interface WrittenExecution {
  readonly execution: Execution;
  /** Whether the text gives the execution's textbook name instead of its notation. */
  readonly isNamed: boolean;
  readonly columnOf: (path: Path) => number;
}

/** The witness on a line, or the empty position after `~` where a witness can be inserted. */
export interface WitnessRange {
  readonly line: number;
  readonly start: number;
  readonly end: number;
  /** Undefined if no process is named. */
  readonly witness: number | undefined;
}

/** Two consecutive executions, compared process by process. */
export interface LinkInText {
  readonly before: Execution;
  readonly after: Execution;
  readonly standings: readonly ProcessComparison[];
  readonly witnesses: readonly number[];
}

/** A model, and the number that the document gives to the first process. */
export interface TextModel extends Model {
  readonly first: number;
}

/** Reads the model at the top of a chain. Returns undefined if it does not parse. */
export function modelIn(document: TextDocument): TextModel | undefined {
  let model: Model | undefined;
  const sink: ChainSink = {
    model: (it) => {
      model = it;
    },
    execution: () => [],
  };
  const grammar = new ChainGrammar(sink);
  const reader = new TextReader(grammar);
  for (let line = 0; line < document.lineCount && model === undefined; line++)
    if (reader.write(new TextEncoder().encode(`${lineOf(document, line)}\n`))) break;
  return model && { ...model, first: grammar.reading.first };
}

/** A step of a chain, and the line that it is on. */
export interface PlacedTerm extends LineTerm {
  readonly line: number;
}

function termsOn(document: TextDocument, line: number): readonly PlacedTerm[] {
  const { text = '' } = textLine(withHashComment(lineOf(document, line)), line) ?? {};
  return Array.from(termsOf(text), (term) => {
    // The user may have typed the p of a witness, but not its number yet.
    const [unfinished] = (term.textAt === term.signAt + 1 && /^p\b\s*/.exec(term.text)) || [];
    if (unfinished === undefined) return { ...term, line };
    const { length } = unfinished;
    return {
      ...term,
      line,
      witness: '',
      text: term.text.slice(length),
      textAt: term.textAt + length,
    };
  });
}

/** The step at a position, or else the first one on its line. */
export function termAt(
  document: TextDocument,
  { line, character }: Position,
): PlacedTerm | undefined {
  const terms = termsOn(document, line);
  return terms.findLast(({ signAt }) => signAt <= character) ?? terms[0];
}

/** Returns the execution of a step, if it is valid in the model. */
export function executionIn(
  model: TextModel,
  { text, textAt }: LineTerm,
): WrittenExecution | undefined {
  const name = parseTextbookName(text);
  const notation = name
    ? { execution: resolveName(name, model), columnOf: () => textAt + 1 }
    : parseExecution(text, textAt, model.n, model.first);
  if ('fault' in notation) return undefined;
  const { execution, columnOf } = notation;
  if ('message' in execution || new PackedExecution(model).load(execution)) return undefined;
  return { execution, isNamed: name !== undefined, columnOf: (path) => columnOf(path) - 1 };
}

/** The execution of the previous step. */
export function executionBefore(
  document: TextDocument,
  model: TextModel,
  term: PlacedTerm,
): Execution | undefined {
  for (let line = term.line; line >= 0; line--) {
    const before = termsOn(document, line).findLast(
      (it) => line < term.line || it.signAt < term.signAt,
    );
    if (before) return executionIn(model, before)?.execution;
  }
  return undefined;
}

/** Locates the witness of a step, unless the step is no link or its witness has a variable. */
export function witnessIn({ line, sign, signAt, witness }: PlacedTerm): WitnessRange | undefined {
  if (sign === undefined || sign === '=' || /\D/.test(witness ?? '')) return undefined;
  const start = signAt + 1;
  const end = witness === undefined ? start : start + 1 + witness.length;
  return { line, start, end, witness: witness ? Number(witness) : undefined };
}

/** Returns the link of a step, if both of its executions parse. */
export function linkTo(
  document: TextDocument,
  model: TextModel,
  term: PlacedTerm,
): LinkInText | undefined {
  const after = executionIn(model, term)?.execution;
  const before = after && executionBefore(document, model, term);
  if (after === undefined || before === undefined) return undefined;
  const result = similarity(model, before, after);
  return result.kind === 'invalid' ? undefined : { before, after, ...result };
}

/** Returns a line without its terminator. */
export function lineOf(document: TextDocument, line: number): string {
  const range = { start: { line, character: 0 }, end: { line: line + 1, character: 0 } };
  return document.getText(range).replace(/[\r\n]+$/, '');
}
