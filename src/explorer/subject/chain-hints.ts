import { completionSearch, planAfterHint } from '../../proof/advice/choose-advice.js';
import { diagnosisOf } from '../../proof/advice/diagnosis.js';
import type { CheckedChain, RejectedChain } from '../../proof/check/checked-chain.js';
import { describeNextStep } from '../../proof/next/describe.js';
import type { NextStep } from '../../proof/next/next-step.js';
import { planNextStep, stopsShort } from '../../proof/next/plan-next-step.js';
import { breakOffSentence } from '../../report/chain/statements.js';
import { type AdviceOptions, advisedError } from './advised-error.js';

/** The hints that `check` gives on how to continue a chain in which no step is false. */
export async function chainHints(
  checked: CheckedChain,
  options: AdviceOptions,
): Promise<readonly string[]> {
  switch (checked.status) {
    case 'proof':
      return [];
    case 'undecided':
      return [checked.diagnostic.hint ?? []].flat();
    case 'sketch':
      return breakOffHint(checked);
    case 'unfinished': {
      const breakOff = breakOffHint(checked);
      const plan = breakOff.length > 0 ? breakOff : goalsHint(await planNextStep(checked));
      const search = options.searchesFix === false ? undefined : completionSearch(checked);
      return [...plan, (await search?.())?.hint ?? []].flat();
    }
    case 'rejected':
      return lackingHints(checked, options);
  }
}

/** For a chain that only misses a requirement, such as an end or the links of a gap. */
async function lackingHints(
  checked: RejectedChain,
  options: AdviceOptions,
): Promise<readonly string[]> {
  const { error } = await advisedError(checked, options);
  const hints = [error.hint ?? []].flat();
  if (!stopsShort(checked)) {
    return hints;
  }

  const { next } = await planAfterHint({ ...checked, diagnosis: await diagnosisOf(checked) }, {});
  return [...hints, ...goalsHint(next)];
}

function breakOffHint({ statements }: CheckedChain): readonly string[] {
  const sentences = breakOffSentence(statements, 'all');
  return sentences.length > 0 ? [sentences.join('\n')] : [];
}

function goalsHint(next: NextStep | undefined): readonly string[] {
  return next ? [describeNextStep(next).join('\n')] : [];
}
