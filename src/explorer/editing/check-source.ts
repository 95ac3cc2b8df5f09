import type { Diagnostic } from '../../input/diagnostic.js';
import { type Input, openInput } from '../../input/input.js';
import { Reading } from '../../input/reading.js';
import { ChainJudge, isUnparsed } from '../../lower-bound/chain/check/chain-judge.js';
import { explainFault } from '../../lower-bound/chain/check/explain-fault.js';
import { checkFilled, fillGaps } from '../../lower-bound/sketch/judge-sketch.js';
import { formatNumbered } from '../../model/notation/notation.js';
import { conclusion } from '../../report/chain/conclusion.js';
import { runToEnd } from '../../work.js';
import type { ChainSource } from '../editable-text.js';
import { givenChainSubject } from '../subject/given-chain.js';
import type { SubjectResult } from '../subject/subject.js';
import { missingFrom, UNFINISHED } from './status.js';

/** Filling gaps blocks the page, so the editor allows only this part of the usual limit. */
const FILLED_SHARE = 0.01;

/** What the playground shows for `check`, in a page that does not contain the commands. */
export interface SourceStatus {
  readonly verdict: string;
  readonly tone: 'good' | 'open' | 'bad';
  readonly words?: string | undefined;
  readonly fault?: Diagnostic;
}

export async function checkSource(source: ChainSource): Promise<SourceStatus> {
  const judge = new ChainJudge(source.demands ?? {}, false, []);
  const written = await judge.read(await inputOf(source));
  const { first = 0 } = written;
  const result = runToEnd(checkFilled(runToEnd(fillGaps(judge, written)), FILLED_SHARE));
  if (result.kind === 'undecided')
    return { verdict: 'not finished', tone: 'open', fault: result.diagnostic };
  if (result.kind === 'sketch')
    return { verdict: 'sketch', tone: 'open', words: missingFrom({ verdict: 'sketch' }) };
  if (result.kind === 'faulty') {
    const fault = explainFault(result.faults[0], result.model, judge.demands, 'all', first);
    return { verdict: isUnparsed(result) ? 'error' : 'rejected', tone: 'bad', fault };
  }
  const { verdict } = result;
  const [start, end] = [verdict.start, verdict.end].map((it) => formatNumbered(it, first));
  const words = missingFrom({ ...verdict, verdict: 'accepted', start, end });
  if (words) return { verdict: UNFINISHED, tone: 'open', words };
  return { verdict: 'accepted', tone: 'good', words: conclusion(verdict, { first })[1] };
}

export async function sourceSubject(source: ChainSource): Promise<SubjectResult> {
  const { file, demands } = source;
  return givenChainSubject(await inputOf(source), file, demands, { share: FILLED_SHARE });
}

function inputOf({ text, first = 0 }: ChainSource): Promise<Input> {
  return openInput(text, Object.assign(new Reading(), { first }));
}
