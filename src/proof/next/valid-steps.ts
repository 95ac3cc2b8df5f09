import { checkAgain } from '../check/check-again.js';
import type { KeptStep, StepKeeper } from '../check/kept-steps.js';

/**
 * Returns the steps of a text before its first error. The first check keeps none, so that a
 * finished proof streams at no extra cost.
 */
export async function validSteps(
  source: Parameters<typeof checkAgain>[0],
): Promise<readonly KeptStep[]> {
  const checked = await checkAgain(source, { all: false, gaps: 'reject', keep: keepLinkedSteps });
  return checked.steps;
}

function keepLinkedSteps(): StepKeeper {
  const steps: KeptStep[] = [];
  return {
    steps,
    add(step) {
      const isValid = step.index === 0 || (step.isLinked && !step.isAfterGap);
      if (isValid) {
        steps.push(step);
      }
      return isValid;
    },
  };
}
