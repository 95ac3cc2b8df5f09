import type { Diagnostic } from '../../input/diagnostic.js';
import { type Input, openInput } from '../../input/input.js';
import { Reading } from '../../input/reading.js';
import { isUnparsed } from '../../lower-bound/chain/check/faults.js';
import { checkChain } from '../../lower-bound/chain-file/check-chain.js';
import { diagnosticsOf } from '../../lower-bound/chain-file/checked-chain.js';
import { formatNumbered } from '../../model/notation/notation.js';
import { conclusion } from '../../report/chain/conclusion.js';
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
  const options = { demands: source.demands, gaps: 'check', share: FILLED_SHARE } as const;
  const checked = await checkChain(await inputOf(source), options);
  if (checked.status === 'undecided')
    return { verdict: 'not finished', tone: 'open', fault: checked.diagnostic };
  if (checked.status === 'sketch')
    return { verdict: 'sketch', tone: 'open', words: missingFrom({ verdict: 'sketch' }) };
  if (checked.status === 'rejected') {
    const [fault] = await diagnosticsOf(checked);
    return { verdict: isUnparsed(checked.faulty) ? 'error' : 'rejected', tone: 'bad', fault };
  }
  const { verdict, first } = checked;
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
