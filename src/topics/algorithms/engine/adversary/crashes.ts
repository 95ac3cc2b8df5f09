import type { Model } from '../../../../kernel/model/model.js';
import { crashesAtMost } from '../../../../model/failures/bounds.js';
import { failuresOf } from '../../../../model/failures/failure-kinds.js';
import { benignAdversary, RELIABLE } from './benign.js';
import { canonicalExecutions, countCanonical } from './executions/canonical.js';
import type { AdversaryRules } from './rules.js';

/**
 * Crashes with no limit per round. Only in this model is it enough to run the canonical executions,
 * which leave out redundant crash patterns (`executions/canonical.ts`).
 */
export function crashAdversary(model: Model): AdversaryRules {
  const isCountable = model.n <= 30 && model.rounds <= 40;
  return {
    ...limitedCrashAdversary(model),
    canonical: {
      list: () => canonicalExecutions(model),
      count: () => (isCountable ? countCanonical(model) : undefined),
    },
  };
}

/** Crashes with the limit per round that the model's failure kind sets. */
export function limitedCrashAdversary(model: Model): AdversaryRules {
  const { mostAtOnce } = failuresOf(model);
  return benignAdversary(model, [
    'In this model, a faulty process may crash, even partway through sending.',
    ...(Number.isFinite(mostAtOnce) ? [`In each round, ${crashesAtMost(mostAtOnce)}.`] : []),
    RELIABLE,
  ]);
}

export function cleanCrashAdversary(model: Model): AdversaryRules {
  return benignAdversary(model, [
    "In this model, a crashing process's last messages reach all processes or none.",
    RELIABLE,
  ]);
}
