import type { TextDocument } from 'vscode-languageserver-textdocument';
import { textLine } from '../input/lines.js';
import { TextReader } from '../input/text-reader.js';
import type { ProcessComparison } from '../kernel/chain/process-comparison.js';
import { similarity } from '../kernel/chain/similarity.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model, Path } from '../kernel/model/model.js';
import { PackedExecution } from '../kernel/model/packed-execution.js';
import type { ChainSink } from '../lower-bound/chain/format/result.js';
import { ChainGrammar } from '../lower-bound/chain/format/text.js';
import { parseExecutionOrName } from '../lower-bound/chain/textbook-name.js';

/** An execution in a chain, and its position. Lines and columns count from 0, as in LSP. */
export interface ExecutionLine {
  readonly line: number;
  readonly execution: Execution;
  /** Whether the line gives the execution's textbook name instead of its notation. */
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

/** Returns the execution on a line, if it is valid in the model. */
export function executionIn(
  document: TextDocument,
  model: TextModel,
  line: number,
): ExecutionLine | undefined {
  const { text = '' } = textLine(lineOf(document, line), line) ?? {};
  const start = LINK.exec(text)?.[0].length ?? 0;
  const notation = parseExecutionOrName(text.slice(start), start, model, model.first);
  if (notation.kind === 'invalid') return undefined;
  const { execution, columnOf } = notation;
  if (new PackedExecution(model).load(execution)) return undefined;
  const isNamed = !/\d/.test(text[start]!);
  return { line, execution, isNamed, columnOf: (path) => columnOf(path) - 1 };
}

/** The nearest execution above a line. */
export function executionAbove(
  document: TextDocument,
  model: TextModel,
  line: number,
): ExecutionLine | undefined {
  for (let above = line - 1; above >= 0; above--)
    if (textLine(lineOf(document, above), above) !== undefined)
      return executionIn(document, model, above);
  return undefined;
}

/** Locates the witness of the link that ends on a line. */
export function witnessIn(document: TextDocument, line: number): WitnessRange | undefined {
  const [, before, name = ''] = LINK.exec(lineOf(document, line)) ?? [];
  if (before === undefined) return undefined;
  const digits = name.slice(1);
  const witness = digits === '' ? undefined : Number(digits);
  return { line, start: before.length, end: before.length + name.length, witness };
}

const LINK = /^(\s*~)(p\d*)?[ \t]*/;

/** Returns the link that ends on a line, if both of its executions parse. */
export function linkTo(
  document: TextDocument,
  model: TextModel,
  line: number,
): LinkInText | undefined {
  const after = executionIn(document, model, line)?.execution;
  const before = after && executionAbove(document, model, line)?.execution;
  if (after === undefined || before === undefined) return undefined;
  const result = similarity(model, before, after);
  return result.kind === 'invalid' ? undefined : { before, after, ...result };
}

/** Returns a line without its terminator. */
export function lineOf(document: TextDocument, line: number): string {
  const range = { start: { line, character: 0 }, end: { line: line + 1, character: 0 } };
  return document.getText(range).replace(/[\r\n]+$/, '');
}
