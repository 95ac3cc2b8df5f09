import { checkAgain } from '../check/check-again.js';
import type { CheckedSource } from '../check/checked-chain.js';
import type { RequirementOptions } from '../requirements/requirements.js';
import { diagnosisOf } from './diagnosis.js';
import { errorFix, type FixedError } from './error-fix.js';

/**
 * Returns the fix for a text that does not reach the end of the proof. Such a text has no error,
 * so it is checked once more as `verify` would, with the claim that it proves the bound.
 */
export async function fixUnderClaim(source: CheckedSource): Promise<FixedError | undefined> {
  const { otherSizes } = source.options;
  const checked = await checkAgain(source, {
    ...claimingBound(source.options),
    otherSizes: otherSizes && (() => otherSizes().map(claimingBound)),
    gaps: 'reject',
    goal: source.goal,
  });
  return checked.status === 'rejected' ? errorFix(await diagnosisOf(checked), 0) : undefined;
}

function claimingBound(options: RequirementOptions): RequirementOptions {
  return { ...options, requirements: { ...options.requirements, claim: 'bound' } };
}
