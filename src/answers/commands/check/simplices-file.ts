import type { Diagnostic, Position } from '../../../input/diagnostic.js';
import { SimplicesChecker } from '../../../kernel/set-agreement/checker.js';
import type { ReadResult } from '../../../lower-bound/chain/format/result.js';
import { explainSimplicesFault } from '../../../lower-bound/set-agreement/explain.js';
import { readSimplices, type SimplexSink } from '../../../lower-bound/set-agreement/format.js';
import type { CheckResult } from '../../../present/chain/check-result.js';
import { grouped } from '../../../words/grouped.js';

/** This many views and faces take some gigabytes. */
const MOST_KEPT = 10_000_000;

/** Checks simplices for k-set agreement while they are read. */
export async function checkSimplicesFile(
  file: string,
  chunks: AsyncIterable<Uint8Array>,
  isHinted: boolean,
): Promise<CheckResult> {
  const sink = new CheckingSink();
  const read = await readSimplices(chunks, sink);
  const { checker } = sink;
  if (read.kind === 'invalid') return invalidResult(file, read.diagnostic, checker);
  if (checker === undefined) throw new Error('simplices were read without their model');
  if (sink.isFull) return { kind: 'incomplete', file, diagnostic: tooLarge(read.at) };
  const verdict = checker.verdict();
  if (verdict.kind === 'accepted') return { kind: 'simplices', file, verdict };
  const { fault, index } = verdict;
  const { message, hint } = explainSimplicesFault(fault, index, checker.model);
  return rejectedResult(file, checker, {
    code: fault.code,
    at: placeOf(verdict, read, sink),
    message,
    ...(hint === undefined || !isHinted ? {} : { hint }),
  });
}

/** Checks each simplex as it comes, and remembers its line. */
class CheckingSink implements SimplexSink {
  checker: SimplicesChecker | undefined;
  readonly lines: number[] = [];
  isFull = false;

  model(model: SimplicesChecker['model']): void {
    this.checker = new SimplicesChecker(model);
  }

  simplex(
    ...[simplex, at]: Parameters<SimplexSink['simplex']>
  ): ReturnType<SimplexSink['simplex']> {
    const { checker } = this;
    if (checker === undefined) throw new Error('a simplex before the model');
    this.lines.push(at.line);
    const fault = checker.push(simplex)?.fault;
    if (fault !== undefined) return 'path' in fault ? fault.path : [];
    this.isFull = checker.size > MOST_KEPT;
    return this.isFull ? [] : undefined;
  }
}

/** An open face is found at the end, and belongs to a simplex before. */
function placeOf(
  { fault, index }: Extract<ReturnType<SimplicesChecker['verdict']>, { kind: 'rejected' }>,
  { at }: Extract<ReadResult, { readonly at: Position }>,
  { lines }: CheckingSink,
): Position {
  return fault.code === 'simplices.open-face' ? { line: lines[index]!, column: 1 } : at;
}

/** An execution that does not fit the model is rejected; other bad data was not judged. */
function invalidResult(
  file: string,
  diagnostic: Diagnostic,
  checker: SimplicesChecker | undefined,
): CheckResult {
  return checker !== undefined && diagnostic.code.startsWith('execution.')
    ? rejectedResult(file, checker, diagnostic)
    : { kind: 'invalid', expected: 'simplices', file, diagnostic };
}

function rejectedResult(
  file: string,
  { model }: SimplicesChecker,
  diagnostic: Diagnostic,
): CheckResult {
  return { kind: 'rejected', file, diagnostic, model, rejected: undefined, links: 0 };
}

function tooLarge(at: Position): Diagnostic {
  const message = `there are more than ${grouped(MOST_KEPT)} views and faces to keep`;
  return { code: 'simplices.too-large', at, message };
}
