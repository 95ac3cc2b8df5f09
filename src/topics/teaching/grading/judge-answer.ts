import { checkChain } from '../../../proof/check/check-chain.js';
import type { CheckedChain } from '../../../proof/check/checked-chain.js';
import type { ChainRequirements } from '../../../proof/requirements/requirements.js';
import { type ChainEvidence, chainEvidence } from '../../../proof/verdict/evidence.js';
import { judge } from '../../../proof/verdict/judge.js';
import { needsStandardValidity } from '../../../report/chain/conclusion.js';
import { openInput } from '../../../support/input/input.js';
import type { Reading } from '../../../support/input/reading.js';
import { withPauses } from '../../../support/work.js';
import type { Attempt } from '../submissions/attempt.js';

type AnswerBytes = Pick<Attempt, 'bytes' | 'pause'>;

interface JudgingOptions {
  readonly reading: Reading;
  /** Whether to report every fault, and not only the first. */
  readonly all: boolean;
}

/**
 * `standard-validity` means that the part names no problem, and that the chain is right under only
 * one reading of it.
 */
export type AnswerJudgement = JudgedAnswer | { readonly status: 'standard-validity' };

/** Checks a student's chain under the part's problem. */
export async function judgeAnswer(
  answer: AnswerBytes,
  requirements: ChainRequirements,
  { reading, all }: JudgingOptions,
): Promise<AnswerJudgement> {
  const judged = await checkAnswer(answer, requirements, { reading, all });
  const mayDependOnValidity =
    judged.status === 'rejected' && requirements.claim === 'bound' && !requirements.problem;
  if (!mayDependOnValidity) return judged;

  const withAnyEnds = await checkAnswer(
    answer,
    { ...requirements, claim: 'similar' },
    { reading, all: false },
  );
  const provesStandardBound =
    withAnyEnds.status === 'unfinished' && needsStandardValidity(withAnyEnds.kernelVerdict);
  return provesStandardBound ? { status: 'standard-validity' } : judged;
}

/**
 * Checks a chain as a proof of the bound from its last execution to its first, which is sound
 * because similarity is symmetric. Returns undefined for a valid chain with other ends. The ends of
 * a rejected chain are not checked.
 */
export async function judgeReversedAnswer(
  answer: AnswerBytes,
  requirements: ChainRequirements,
  { reading, all }: JudgingOptions,
): Promise<AnswerJudgement | undefined> {
  const judged = await checkAnswer(answer, { ...requirements, claim: 'similar' }, { reading, all });
  if (judged.status === 'rejected' || judged.status === 'undecided') return judged;

  const { model, start, end } = judged.kernelVerdict;
  const reversed = { model, start: end, end: start };
  if (isRight(reversed, requirements)) return judged;
  return !requirements.problem && needsStandardValidity(reversed)
    ? { status: 'standard-validity' }
    : undefined;
}

/**
 * Whether a valid chain proves what its part asks for. The part has chosen the rounds, and the
 * checker has compared the ends with any that it names.
 */
function isRight(chain: Omit<ChainEvidence, 'kind'>, { claim }: ChainRequirements): boolean {
  const goal = {
    asksFor: claim === 'bound' ? 'bound' : 'links',
    rounds: chain.model.rounds,
    allowsZeroRounds: true,
  } as const;
  return judge(chainEvidence(chain), goal).word === 'accepted';
}

/** The checker's result for an answer. Gaps are rejected, so it is never a sketch. */
export type JudgedAnswer = Exclude<CheckedChain, { readonly status: 'sketch' }> & {
  /** True if the chain was read with the required n instead of the one in its header. */
  readonly isResized?: true;
  /** Whether the chain proves what the part asks for. */
  readonly isRight: boolean;
};

/** Runs the checker with the part's problem and n, whichever ones the chain's header names. */
async function checkAnswer(
  answer: AnswerBytes,
  requirements: ChainRequirements,
  { reading, all }: JudgingOptions,
): Promise<JudgedAnswer> {
  const options = {
    requirements,
    all,
    gaps: 'reject',
    problemFrom: 'requirements',
    isForwardsOnly: true,
  } as const;
  const check = async (processes?: number): Promise<JudgedAnswer> => {
    const input = await openInput(withPauses(answer.bytes, answer.pause), reading);
    const checked = await checkChain(input, { ...options, replacementN: processes });
    if (checked.status === 'sketch') throw new Error('a gap was not rejected');
    const isValid = checked.status === 'proof' || checked.status === 'unfinished';
    return { ...checked, isRight: isValid && isRight(checked.kernelVerdict, requirements) };
  };

  const n = requirements.model?.n;
  const asWritten = await check();
  if (n === undefined || asWritten.model?.n === n) return asWritten;

  const resized = await check(n);
  const fitsRequiredSize = resized.model?.n === n && !isWrittenOut(resized);
  return fitsRequiredSize ? { ...resized, isResized: true } : asWritten;
}

/** Whether a chain is written out for another n, so that its executions do not fit this one. */
function isWrittenOut(checked: JudgedAnswer): boolean {
  if (checked.status !== 'rejected' || checked.statements) return false;
  return checked.faulty.faults.some((fault) =>
    fault.kind === 'rejected'
      ? fault.rejected.fault.code.startsWith('execution.')
      : fault.kind === 'unreadable',
  );
}
