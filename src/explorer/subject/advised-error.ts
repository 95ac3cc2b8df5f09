import { firstErrorWithFix } from '../../proof/advice/choose-advice.js';
import { diagnosisOf } from '../../proof/advice/diagnosis.js';
import type { RejectedChain } from '../../proof/check/checked-chain.js';
import { formOf, rejectionSummary } from '../../report/chain/check-answer.js';
import { withValidityHint } from '../../report/chain/validity-hint.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';

export interface AdviceOptions {
  /** Whether it is for the terminal, which has no editor and so shows the fix itself. */
  readonly terminal?: boolean | undefined;
  /** Whether to search for a fix, as `check` does. That would block a page that is being edited. */
  readonly searchesFix?: boolean | undefined;
  /** Says how the author can number the processes from p1. */
  readonly renumberingOf?: (checked: RejectedChain) => string;
}

interface AdvisedError {
  /** The check whose first fault is explained. */
  readonly shown: RejectedChain;
  readonly error: Diagnostic;
  /** What follows the word `rejected`. */
  readonly summary: string;
}

/** The first error of a chain as `check` words it. A web page leaves the edit to its editor. */
export async function advisedError(
  checked: RejectedChain,
  { terminal = false, searchesFix = true, renumberingOf }: AdviceOptions,
): Promise<AdvisedError> {
  const diagnosis = await diagnosisOf(checked, 'all', renumberingOf?.(checked));
  const { shown, diagnostics } = diagnosis;
  const first = searchesFix ? await firstErrorWithFix(checked, diagnosis) : diagnostics[0];
  const fixed = withValidityHint(first, shown, { hasGoals: false });
  const { fix: _, ...withoutEdit } = fixed;
  const form = formOf(checked, diagnosis);
  const summary = rejectionSummary({ form, diagnostic: fixed, links: shown.faulty.right });
  return { shown, error: terminal ? fixed : withoutEdit, summary };
}
