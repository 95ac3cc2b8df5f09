import type { Diagnostic, Position } from '../../input/diagnostic.js';
import type { Chunks } from '../../input/input.js';
import { Checker } from '../../kernel/chain/checker.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model, Path } from '../../kernel/model/model.js';
import { explainRejection } from '../../lower-bound/chain/explain-rejection.js';
import { readChain } from '../../lower-bound/chain/format/read.js';
import type { ChainSink, ReadResult } from '../../lower-bound/chain/format/result.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { conclusion } from '../../present/chain/conclusion.js';
import { refused, type SubjectResult } from './result.js';
import type { GivenChain, VerdictWords } from './subject.js';

/** A page holds at most this many executions, and this many characters of them. */
const [MOST, MOST_CHARACTERS] = [20_000, 6_000_000];

/**
 * A chain that the user wrote as the subject of a page, checked while it is read. A rejected chain
 * has a page too, if it has an execution to show.
 */
export async function givenChainSubject(chunks: Chunks, file: string): Promise<SubjectResult> {
  const collector = new Collector();
  const result = await readChain(chunks, collector);
  const { checker } = collector;
  const fault = faultOf(result, checker);
  if (fault !== undefined && !isShowable(result, checker)) return refused(fault);
  if (checker === undefined) throw new Error('a chain without a model was accepted');
  const verdict = verdictOf(file, fault, checker);
  return { kind: 'subject', subject: chainOf(file, checker.model, verdict, collector) };
}

function chainOf(
  file: string,
  model: Model,
  verdict: VerdictWords,
  { firsts, lasts, count: total }: Collector,
): GivenChain {
  if (verdict.kind === 'accepted')
    return { kind: 'given', file, model, verdict, total, from: 0, ...onPage(firsts, false) };
  const shown = onPage(lasts, true);
  const from = total - shown.executions.length;
  return { kind: 'given', file, model, verdict, total, from, ...shown };
}

interface Read {
  readonly execution: Execution;
  readonly witness: number | undefined;
}

/** Checks what is read, and keeps the first and the last of it. */
class Collector implements ChainSink {
  readonly firsts: Read[] = [];
  readonly #ring: Read[] = [];
  checker: Checker | undefined;
  /** How many executions of the model there were; a link that does not hold leads to one, too. */
  count = 0;

  model(model: Model): void {
    this.checker = new Checker(model);
  }

  execution(execution: Execution, witness: number | undefined): Path | undefined {
    const fault = this.checker?.push(execution, witness)?.fault;
    if (fault?.code.startsWith('execution.')) return fault.path;
    if (this.count < MOST) this.firsts.push({ execution, witness });
    this.#ring[this.count % MOST] = { execution, witness };
    this.count++;
    return fault?.path;
  }

  get lasts(): readonly Read[] {
    const start = this.count % MOST;
    return this.count <= MOST
      ? this.#ring
      : [...this.#ring.slice(start), ...this.#ring.slice(0, start)];
  }
}

/** Why a chain is not accepted, at its place in the file. */
function faultOf(result: ReadResult, checker: Checker | undefined): Diagnostic | undefined {
  if (result.kind === 'invalid') return result.diagnostic;
  const verdict = checker?.verdict();
  return checker === undefined || verdict?.kind !== 'rejected'
    ? undefined
    : { code: verdict.fault.code, at: result.at, ...explainRejection(verdict, checker.model) };
}

/** Whether there is something to show: executions before the first one that is wrong. */
function isShowable(result: ReadResult, checker: Checker | undefined): boolean {
  const isChain = result.kind !== 'invalid' || result.diagnostic.code.startsWith('execution.');
  return isChain && checker !== undefined && checker.count > 0;
}

function verdictOf(file: string, fault: Diagnostic | undefined, checker: Checker): VerdictWords {
  const verdict = checker.verdict();
  if (fault === undefined && verdict.kind === 'accepted')
    return { kind: 'accepted', words: conclusion(verdict) };
  if (fault === undefined) throw new Error('a chain is rejected without a reason');
  const isLink = verdict.kind === 'rejected' && verdict.fault.code.startsWith('link.');
  const { code, at, message, hint } = fault;
  const link = isLink ? verdict.index : undefined;
  return { kind: 'rejected', code, place: placeOf(file, at), message, hint, link };
}

function placeOf(file: string, at: Position | undefined): string {
  return at === undefined ? file : `${file}:${at.line}:${at.column}`;
}

/** As many as there is space for, from the beginning, or up to the end. */
function onPage(
  read: readonly Read[],
  fromEnd: boolean,
): Pick<GivenChain, 'executions' | 'witnesses'> {
  const order = fromEnd ? read.toReversed() : read;
  const [executions, witnesses]: [string[], (number | null)[]] = [[], []];
  let characters = 0;
  for (const { execution, witness } of order) {
    const text = formatExecution(execution);
    characters += text.length;
    if (characters > MOST_CHARACTERS && executions.length > 2) break;
    executions.push(text);
    witnesses.push(witness ?? null);
  }
  return fromEnd
    ? { executions: executions.toReversed(), witnesses: witnesses.toReversed() }
    : { executions, witnesses };
}
