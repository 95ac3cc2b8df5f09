import type { TextDocument } from 'vscode-languageserver-textdocument';
import { textLine } from '../input/lines.js';
import { TextReader } from '../input/text-reader.js';
import { similarity } from '../kernel/chain/similarity.js';
import type { ProcessComparison } from '../kernel/chain/standing.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Model, Path } from '../kernel/model/model.js';
import { PackedExecution } from '../kernel/model/packed-execution.js';
import type { ChainSink } from '../lower-bound/chain/format/result.js';
import { ChainGrammar } from '../lower-bound/chain/format/text.js';
import { parseExecution } from '../lower-bound/chain/notation.js';

/** An execution of a chain and its place. Lines and columns count from 0, as editors do. */
export interface ExecutionLine {
  readonly line: number;
  readonly execution: Execution;
  readonly columnOf: (path: Path) => number;
}

/** The witness in a line, or the empty place behind `~` where one can stand. */
export interface WitnessPlace {
  readonly line: number;
  readonly start: number;
  readonly end: number;
  /** Undefined if no process is named. */
  readonly witness: number | undefined;
}

/** Two executions one after the other, compared process by process. */
export interface LinkInText {
  readonly before: Execution;
  readonly after: Execution;
  readonly standings: readonly ProcessComparison[];
  readonly witnesses: readonly number[];
}

/** A model, and the number that its first process has in the text. */
export interface TextModel extends Model {
  readonly first: number;
}

/** The model of a chain, which stands at its beginning; undefined if that cannot be read. */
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

/** The execution in a line, if one of this model stands there. */
export function executionIn(
  document: TextDocument,
  model: TextModel,
  line: number,
): ExecutionLine | undefined {
  const { text = '' } = textLine(lineOf(document, line), line) ?? {};
  const start = LINK.exec(text)?.[0].length ?? 0;
  const notation = parseExecution(text.slice(start), start, undefined, model.first);
  if (notation.kind === 'invalid') return undefined;
  const { execution, columnOf } = notation;
  if (new PackedExecution(model).load(execution)) return undefined;
  return { line, execution, columnOf: (path) => columnOf(path) - 1 };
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

/** Where the witness of the link stands that leads to the execution in a line. */
export function witnessIn(document: TextDocument, line: number): WitnessPlace | undefined {
  const [, before, name = ''] = LINK.exec(lineOf(document, line)) ?? [];
  if (before === undefined) return undefined;
  const digits = name.slice(1);
  const witness = digits === '' ? undefined : Number(digits);
  return { line, start: before.length, end: before.length + name.length, witness };
}

const LINK = /^(\s*~)(p\d*)?[ \t]*/;

/** The link that leads to the execution in a line, if both its executions can be read. */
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

/** A line without its end. */
export function lineOf(document: TextDocument, line: number): string {
  const range = { start: { line, character: 0 }, end: { line: line + 1, character: 0 } };
  return document.getText(range).replace(/[\r\n]+$/, '');
}
