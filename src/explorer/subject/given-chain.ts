import type { Diagnostic } from '../../input/diagnostic.js';
import { type Chunks, openInput } from '../../input/input.js';
import { Checker } from '../../kernel/chain/checker.js';
import type { LinkFault, Rejected } from '../../kernel/chain/verdict.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../kernel/model/model.js';
import type { Step } from '../../lower-bound/chain/chain.js';
import {
  explainLinkFault,
  explainRejection,
  isLinkFault,
} from '../../lower-bound/chain/explain-rejection.js';
import { explainUnreadable } from '../../lower-bound/chain/explain-unreadable.js';
import { readChain } from '../../lower-bound/chain/format/read.js';
import type { ChainSink, ReadResult } from '../../lower-bound/chain/format/result.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { hasMoreWitnesses } from '../../lower-bound/problem/deadline-witness.js';
import { conclusion, validityRemarks } from '../../report/chain/conclusion.js';
import { refused, type SubjectResult, type VerdictWords } from './subject.js';

/** The maximum number of executions on a page, and their maximum total length in characters. */
const [MAX_KEPT, MAX_CHARACTERS] = [20_000, 6_000_000];

/**
 * Builds the data that a page embeds (its subject) to show a user-written chain, which is checked
 * while it is read. A rejected chain also gets a page if it has an execution to show.
 */
export async function givenChainSubject(
  chunks: Chunks,
  file: string,
  defaultProblem?: AgreementProblem,
): Promise<SubjectResult> {
  const collector = new Collector(defaultProblem);
  const input = await openInput(chunks);
  const result = await readChain(input, collector);
  const { checker } = collector;
  // The page always numbers processes from 0. An error without a page uses the file's numbering.
  const hasPage = isShowable(result, checker);
  const fault = faultOf(result, checker, hasPage ? 0 : input.reading.first);
  if (fault !== undefined && !hasPage) return refused(fault);
  if (checker === undefined) throw new Error('a chain without a model was accepted');
  const verdict = verdictOf(file, fault, checker);
  const { firsts, lasts, count: total } = collector;
  const shown = fault ? onPage(lasts.toReversed()).reverse() : onPage(firsts);
  const part = {
    from: fault ? total - shown.length : 0,
    executions: shown.map((it) => it.text),
    witnesses: shown.map((it) => it.witness ?? null),
  };
  return {
    kind: 'subject',
    subject: { kind: 'given', file, model: checker.model, verdict, total, ...part },
  };
}

/** Checks executions as they are read, and keeps the first and last `MAX_KEPT` of them. */
class Collector implements ChainSink {
  readonly firsts: Step[] = [];
  readonly #ring: Step[] = [];
  checker: Checker | undefined;
  /** The number of valid executions read, including one reached by an invalid link. */
  count = 0;

  constructor(readonly defaultProblem: AgreementProblem | undefined) {}

  model(model: Model): void {
    this.checker = new Checker(model);
  }

  execution(execution: Execution, witness: number | undefined): Path | undefined {
    const fault = this.checker?.push(execution, witness)?.fault;
    if (fault?.code.startsWith('execution.')) return fault.path;
    if (this.count < MAX_KEPT) this.firsts.push({ execution, witness });
    this.#ring[this.count % MAX_KEPT] = { execution, witness };
    this.count++;
    return fault?.path;
  }

  get lasts(): readonly Step[] {
    const start = this.count % MAX_KEPT;
    return [...this.#ring.slice(start), ...this.#ring.slice(0, start)];
  }
}

/** Why a chain is not accepted, with the location in the file. */
function faultOf(
  result: ReadResult,
  checker: Checker | undefined,
  first: number,
): Diagnostic | undefined {
  if (result.kind === 'invalid') return explainUnreadable(result, checker?.model, first);
  const verdict = checker?.verdict();
  return checker === undefined || verdict?.kind !== 'rejected'
    ? undefined
    : {
        code: verdict.fault.code,
        at: result.at,
        ...explainRejection(verdict, checker.model, first),
      };
}

/** Whether there is anything to show, namely executions before the first invalid one. */
function isShowable(result: ReadResult, checker: Checker | undefined): boolean {
  const isChain = result.kind !== 'invalid' || result.diagnostic.code.startsWith('execution.');
  return isChain && checker !== undefined && checker.count > 0;
}

function verdictOf(file: string, fault: Diagnostic | undefined, checker: Checker): VerdictWords {
  const verdict = checker.verdict();
  if (fault === undefined && verdict.kind === 'accepted')
    return {
      kind: 'accepted',
      words: [...conclusion(verdict), ...(verdict.model.problem ? validityRemarks(verdict) : [])],
    };
  if (fault === undefined) throw new Error('a chain is rejected without a reason');
  const place = fault.at === undefined ? file : `${file}:${fault.at.line}:${fault.at.column}`;
  const link =
    verdict.kind === 'rejected' && isLinkFault(verdict.fault)
      ? { link: verdict.index, reason: linkReason(verdict.fault, verdict, checker.model) }
      : { link: undefined, reason: undefined };
  return { ...fault, kind: 'rejected', place, ...link };
}

/** Only a deadline or uniform agreement needs the executions for its reason. */
function linkReason(fault: LinkFault, { before, execution }: Rejected, model: Model): string {
  const pair = hasMoreWitnesses(model) ? ([before!, execution!] as const) : undefined;
  return explainLinkFault(fault, model, 0, pair).message;
}

/** Formats as many of these steps as fit on a page, starting from the first. */
function onPage(steps: readonly Step[]) {
  const shown = [];
  let characters = 0;
  for (const { execution, witness } of steps) {
    const text = formatExecution(execution);
    characters += text.length;
    if (characters > MAX_CHARACTERS && shown.length > 2) break;
    shown.push({ text, witness });
  }
  return shown;
}
