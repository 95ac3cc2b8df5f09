import type { Position, Range, TextDocument } from 'vscode-languageserver-textdocument';
import { type Similarity, similarity } from '../../kernel/chain/similarity.js';
import type { Execution } from '../../kernel/model/execution.js';
import { executionFault } from '../../model/failures/execution-fault.js';
import { checkChain } from '../../proof/check/check-chain.js';
import type { CheckedChain } from '../../proof/check/checked-chain.js';
import { LabelReader } from '../../proof/read/labels.js';
import { lookAhead } from '../../proof/read/look-ahead.js';
import { readSteps } from '../../proof/read/read.js';
import type { ReadStep, StepConsumer, Unreadable } from '../../proof/read/step.js';
import { StepBuilder } from '../../proof/read/step-builder.js';
import type { StepText } from '../../proof/read/step-text.js';
import { DEFAULT_REQUIREMENTS, suppliedModel } from '../../proof/requirements/requirements.js';
import { exampleAt } from '../../proof/statements/file-instances.js';
import { stepsOf } from '../../proof/statements/instances.js';
import { readStatements } from '../../proof/statements/read-statements.js';
import { type StatementValues, valuesOf } from '../../proof/statements/values.js';
import { DEFAULT_GOAL } from '../../proof/verdict/goal.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import type { Input } from '../../support/input/input.js';
import { typedSpan } from '../../support/input/lines.js';
import { openText } from './open-text.js';
import { runTimeSliced } from './time-slicing.js';

/* A document as the parser and the checker see it. Lines and columns count from 0, as in LSP. */

/** Checks a whole chain. The links in its gaps are only counted, and `check` checks them. */
export async function checkInput(input: Input, signal: AbortSignal): Promise<CheckedChain> {
  return checkChain(input, {
    requirements: DEFAULT_REQUIREMENTS,
    gaps: 'decide',
    goal: DEFAULT_GOAL,
    all: true,
    perform: (_, work) => runTimeSliced(work, signal),
  });
}

export async function checkText(text: string, signal: AbortSignal): Promise<CheckedChain> {
  return checkInput(await openText(text, signal), signal);
}

/** A valid execution in a text, and the one before it. */
export interface StepInText {
  readonly written: StepText;
  readonly gap?: WrittenGap | undefined;
  readonly before: Execution | undefined;
  readonly nameBefore: string | undefined;
  /** How its statement was read, if it is part of one. */
  readonly values: StatementValues | undefined;
}

/** The step at a position, or else the first one on its line. */
export async function stepAt(
  text: string,
  { line, character }: Position,
  signal: AbortSignal,
): Promise<StepInText | undefined> {
  const steps = (await stepsAround(text, line, signal)).onLine;
  const startsBefore = ({ written }: StepInText): boolean => {
    const at = written.locate([]);
    return at.line <= line || at.column <= character + 1;
  };
  return steps.findLast(startsBefore) ?? steps[0];
}

/** The steps on a line, each in its first instance, and the last execution above them. */
export async function stepsAround(
  text: string,
  line: number,
  signal: AbortSignal,
): Promise<LineSteps> {
  const found = new LineSteps(line + 1);
  const source = await openText(text, signal);
  const supplied = suppliedModel({ requirements: DEFAULT_REQUIREMENTS });
  const { input, hasStatements } = await lookAhead(source, supplied);
  // An editor asks about the terms as they are written, and not about the members between them.
  input.reading.ellipsesAreGaps = true;
  if (!hasStatements) {
    // The fast scanner reads the lines further above, so even a long chain takes little time.
    const textFrom = found.line - MAX_LINES_ABOVE;
    await readSteps(input, { supplied, start: () => found, textFrom });
    return found;
  }
  const { header, text: statements } = await readStatements(input, supplied);
  if (statements.kind === 'invalid') return found;
  const example = await runTimeSliced(exampleAt(statements, found.line), signal);
  if (example === undefined) return found;
  const { definitions } = header;
  found.values = example.list && valuesOf(example.list, definitions);
  const builder = new StepBuilder(definitions, input.reading, new LabelReader(found), () => false);
  for (const step of stepsOf(example.instance, builder)) if (!found.take(step)) break;
  return found;
}

class LineSteps implements StepConsumer {
  readonly labels = 'none';
  readonly onLine: StepInText[] = [];
  above: StepText | undefined;
  values: StatementValues | undefined;
  #before: Execution | undefined;
  #textBefore: StepText | undefined;

  /** @param line counted from 1 */
  constructor(readonly line: number) {}

  take(step: ReadStep | Unreadable): boolean {
    if (step.kind === 'invalid') {
      this.#before = undefined;
      this.#textBefore = undefined;
      return step.diagnostic.at!.line <= this.line;
    }
    const { text, gap } = step;
    if (text && step.locate([]).line > this.line) return false;
    if (text && !executionFault(text.definitions.model, text.execution)) this.#add(text, gap);
    if (step.sign !== '=') this.#before = step.execution;
    this.#textBefore = text;
    return true;
  }

  #add(written: StepText, gap: WrittenGap | undefined): void {
    const end = written.at(written.term.textAt + written.term.text.length - 1);
    const nameBefore = this.#textBefore?.name;
    if (end.line < this.line) this.above = written;
    else this.onLine.push({ written, gap, before: this.#before, nameBefore, values: this.values });
  }
}

/** How many lines, such as comments, may be between the cursor and the step before it. */
const MAX_LINES_ABOVE = 50;

/** The range of the characters from `start` up to `end` of a step's parsed line. */
export function typedRange({ term }: StepText, start: number, end: number): Range {
  const [first, last] = [typedSpan(term.line, start), typedSpan(term.line, end - 1)];
  return {
    start: { line: first.line - 1, character: first.from },
    end: { line: last.line - 1, character: last.to },
  };
}

/** The sign of a step with its witness, unless the step is no link. */
export function witnessRange(written: StepText): Range | undefined {
  const { sign, signAt, signEnd } = written.term;
  return sign === '~' || sign === '≈' ? typedRange(written, signAt, signEnd) : undefined;
}

/** Compares a step with the execution before it, if that is valid too. */
export function linkOf({
  before,
  written,
}: StepInText): Extract<Similarity, { readonly kind: 'compared' }> | undefined {
  const result = before && similarity(written.definitions.model, before, written.execution);
  return result?.kind === 'compared' ? result : undefined;
}

/** Returns a line without its terminator. */
export function lineOf(document: TextDocument, line: number): string {
  const range = { start: { line, character: 0 }, end: { line: line + 1, character: 0 } };
  return document.getText(range).replace(/[\r\n]+$/, '');
}
