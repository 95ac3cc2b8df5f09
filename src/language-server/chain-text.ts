import type { Position, Range, TextDocument } from 'vscode-languageserver-textdocument';
import { openInput } from '../input/input.js';
import { typedSpan } from '../input/lines.js';
import { type Similarity, similarity } from '../kernel/chain/similarity.js';
import type { Execution } from '../kernel/model/execution.js';
import type { Path } from '../kernel/model/model.js';
import { checkChain } from '../lower-bound/check/check-chain.js';
import type { CheckedChain } from '../lower-bound/check/checked-chain.js';
import { lookAhead } from '../lower-bound/read/look-ahead.js';
import { parseChain } from '../lower-bound/read/read.js';
import type { ChainSink, Leap } from '../lower-bound/read/result.js';
import type { WrittenStep } from '../lower-bound/read/written-step.js';
import { feedExample } from '../lower-bound/statements/instances.js';
import { executionFault } from '../model/failures/execution-fault.js';
import { runTimeSliced, timeSlicedChunks } from './time-slicing.js';

/* A document as the parser and the checker see it. Lines and columns count from 0, as in LSP. */

/** Checks a whole chain. The links in its gaps are only counted, and `check` checks them. */
export function checkText(text: string, signal: AbortSignal): Promise<CheckedChain> {
  return checkChain(timeSlicedChunks(text, signal), {
    gaps: 'decide',
    all: true,
    perform: (_, work) => runTimeSliced(work, signal),
  });
}

/** A valid execution in a text, and the one before it. */
export interface StepInText {
  readonly written: WrittenStep;
  readonly leap?: Leap | undefined;
  readonly before: Execution | undefined;
  readonly nameBefore: string | undefined;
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
  const sink = new LineSteps(line + 1);
  const { input, hasStatements } = await lookAhead(
    await openInput(timeSlicedChunks(text, signal)),
    {},
  );
  const parsed = await parseChain(input, sink, {}, hasStatements);
  if (parsed.kind === 'statements')
    await runTimeSliced(feedExample(parsed, line + 1, sink), signal);
  return sink;
}

/** The fast path reads the lines above, so even a long chain takes little time. */
class LineSteps implements ChainSink {
  readonly ignoresNames = true;
  readonly onLine: StepInText[] = [];
  above: WrittenStep | undefined;
  #last: Pick<StepInText, 'before' | 'nameBefore'> = { before: undefined, nameBefore: undefined };
  #announced: WrittenStep | undefined;
  #isPast = false;

  /** @param line counted from 1 */
  constructor(readonly line: number) {}

  model(): void {}

  needsText(line: number): boolean {
    return line >= this.line - MAX_LINES_ABOVE;
  }

  execution(
    execution: Execution,
    _witness: number | undefined,
    _name?: string,
    leap?: Leap,
  ): Path | undefined {
    const written = this.#announced;
    this.#announced = undefined;
    if (written) this.#add(written, leap);
    this.#last = { before: execution, nameBefore: written?.name };
    return this.#isPast ? [] : undefined;
  }

  announce(written: WrittenStep): void {
    this.#announced = written;
  }

  respell(written: WrittenStep): void {
    this.#add(written, undefined);
    this.#last = { ...this.#last, nameBefore: written.name };
  }

  continueAfterError({ line }: { readonly line: number }): boolean {
    this.#last = { before: undefined, nameBefore: undefined };
    return !this.#isPast && line <= this.line;
  }

  #add(written: WrittenStep, leap: Leap | undefined): void {
    const from = (leap?.at ?? written.locate([])).line;
    const to = written.at(written.term.textAt + written.term.text.length - 1).line;
    this.#isPast ||= from > this.line;
    if (this.#isPast || executionFault(written.definitions.model, written.execution)) return;
    if (to < this.line) this.above = written;
    else this.onLine.push({ written, leap, ...this.#last });
  }
}

/** How many lines, such as comments, may be between the cursor and the step before it. */
const MAX_LINES_ABOVE = 50;

/** The range of the characters from `start` up to `end` of a step's parsed line. */
export function typedRange({ term }: WrittenStep, start: number, end: number): Range {
  const [first, last] = [typedSpan(term.line, start), typedSpan(term.line, end - 1)];
  return {
    start: { line: first.line - 1, character: first.from },
    end: { line: last.line - 1, character: last.to },
  };
}

/** The sign of a step with its witness, unless the step is no link. */
export function witnessRange(written: WrittenStep): Range | undefined {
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
