import { openInput } from '../../input/input.js';
import type { Reading } from '../../input/reading.js';
import { type ChainDemands, claimOf } from '../../lower-bound/chain/check/demands.js';
import { checkChain } from '../../lower-bound/chain-file/check-chain.js';
import type { CheckedChain } from '../../lower-bound/chain-file/checked-chain.js';
import { needsStandardValidity } from '../../report/chain/conclusion.js';

/**
 * Checks a student's chain under the part's problem, and in either direction. `standard-validity`
 * means that the part names no problem, and that the chain is right under only one reading of it.
 */
export async function judgeAnswer(
  bytes: Uint8Array,
  demands: ChainDemands,
  { reading, all }: { readonly reading: Reading; readonly all: boolean },
): Promise<JudgedAnswer | { readonly status: 'standard-validity' }> {
  const judged = await checkAnswer(bytes, reading, demands, all);
  if (judged.status !== 'rejected' || demands.claim !== 'bound') return judged;
  const result = await checkAnswer(bytes, reading, { ...demands, claim: 'similar' }, false);
  if (!('verdict' in result)) return judged;
  const { verdict } = result;
  // Similarity is symmetric, so the reversed chain is valid too.
  if (claimOf(verdict.model, verdict.end, verdict.start) === 'bound') return result;
  return !demands.problem && needsStandardValidity(verdict)
    ? { status: 'standard-validity' }
    : judged;
}

/** Gaps are rejected, so an answer is never a sketch. */
type JudgedAnswer = Exclude<CheckedChain, { readonly status: 'sketch' }>;

/** The part chooses the problem, whichever one the chain's header names. */
async function checkAnswer(
  bytes: Uint8Array,
  reading: Reading,
  demands: ChainDemands,
  all: boolean,
): Promise<JudgedAnswer> {
  const options = { demands, all, gaps: 'reject', problemFrom: 'demands' } as const;
  const checked = await checkChain(await openInput([bytes], reading), options);
  if (checked.status === 'sketch') throw new Error('a gap was not rejected');
  return checked;
}
