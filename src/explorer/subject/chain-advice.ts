import { chooseAdvice } from '../../proof/advice/choose-advice.js';
import { type Diagnosis, diagnosisOf } from '../../proof/advice/diagnosis.js';
import type { CheckedChain, RejectedChain } from '../../proof/check/checked-chain.js';
import { evidenceOf } from '../../proof/check/evidence.js';
import type { NextStep } from '../../proof/next/next-step.js';
import { firstError } from '../../report/chain/blame.js';
import { formOf, rejectionSummary } from '../../report/chain/check-answer.js';
import {
  type JudgedText,
  needsInduction,
  pointerToInduction,
} from '../../report/chain/induction-pointer.js';
import { GAP_HINT, hintToAskForLess } from '../../report/chain/shortfall-hint.js';
import { type Diagnostic, withSentenceInHint } from '../../support/input/diagnostic.js';
import { lastingHints } from './verdict-words.js';

/* What `check` says about a chain, for a page and its editor. Nothing is worded here. */

export interface AdviceOptions extends JudgedText {
  /** Whether to search for a fix, as `check` does. That would block a page that is being edited. */
  readonly searchesFix: boolean;
  /** Says how the author can number the processes from p1. */
  readonly renumberingOf?: ((checked: RejectedChain) => string) | undefined;
}

export interface ChainAdvice {
  /** The first error, if there is one. */
  readonly error?: Diagnostic;
  /** The hints that belong to no error. */
  readonly hints: readonly string[];
  /** The open goals. */
  readonly next?: NextStep | undefined;
}

export interface RejectionAdvice extends ChainAdvice {
  readonly error: Diagnostic;
  readonly diagnosis: Diagnosis;
  /** What follows the word `rejected`. */
  readonly summary: string;
}

/** The advice on a chain that has a false step, an unreadable line or a wrong end. */
export async function rejectionAdvice(
  checked: RejectedChain,
  options: AdviceOptions,
): Promise<RejectionAdvice> {
  const { searchesFix, renumberingOf, verdict, goal } = options;
  const diagnosis = await diagnosisOf(checked, 'all', renumberingOf?.(checked));
  const chain = { ...checked, diagnosis };
  const advice = await chooseAdvice(chain, { searchesFix, plans: 'goals' });

  const inductionPointer = needsInduction(chain, options) ? pointerToInduction() : undefined;
  const blame = await firstError(diagnosis, advice, goal, { hints: 'all', inductionPointer });
  const form = formOf(checked, diagnosis);
  return {
    error: blame.diagnostic,
    diagnosis,
    summary: rejectionSummary({ ...blame, form, links: diagnosis.shown.faulty.right }),
    hints: lastingHints(verdict, checked.model),
    next: advice.next,
  };
}

/** The advice on a chain in which no step is known to be false. */
export async function continuationAdvice(
  checked: Exclude<CheckedChain, RejectedChain>,
  options: AdviceOptions,
): Promise<ChainAdvice> {
  const { searchesFix, verdict } = options;
  const hints = [...(await gapHints(checked, options)), ...lastingHints(verdict, checked.model)];
  const pointer = needsInduction(checked, options) ? pointerToInduction() : undefined;
  if (checked.status === 'undecided') {
    return { error: withSentenceInHint(checked.diagnostic, pointer), hints };
  }

  const advice = await chooseAdvice(checked, { searchesFix, plans: 'goals' });
  const completion = advice.kind === 'completion' ? advice.error.hint : undefined;
  return { hints: [completion ?? [], hints, pointer ?? []].flat(), next: advice.next };
}

/** The hint of `check` for a sketch, unless that suggests an option, which a page does not have. */
async function gapHints(
  checked: CheckedChain,
  { verdict, goal }: AdviceOptions,
): Promise<readonly string[]> {
  const evidence = verdict.shortfalls[0]?.kind === 'gap' ? await evidenceOf(checked) : undefined;
  return evidence?.kind === 'chain' && !hintToAskForLess(evidence, goal) ? [GAP_HINT] : [];
}
