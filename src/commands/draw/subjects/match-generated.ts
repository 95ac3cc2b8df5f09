import type { Model } from '../../../kernel/model/model.js';
import { isSame } from '../../../model/notation/same-execution.js';
import { fitsPlan } from '../../../proof/plan/plan.js';
import { type Chain, type Step, stepsFrom } from '../../../similarity/chain/chain.js';
import { length } from '../../../similarity/chain/derivation.js';
import { constructedChain } from '../../../similarity/generate/construction.js';
import type { Work } from '../../../support/work.js';

/**
 * Returns the generated textbook chain if it has exactly these executions, and the witnesses that
 * they name. Its lemmas give a plan without examining every link. Progress counts executions.
 */
export function* matchGenerated(model: Model, steps: readonly Step[]): Work<Chain | undefined> {
  const chain = fitsPlan(model) ? constructedChain(model, 'textbook') : undefined;
  if (chain === undefined || length(chain.derivation) !== BigInt(steps.length - 1)) {
    return undefined;
  }

  let index = 0;
  for (const { execution, witness } of stepsFrom(chain)) {
    const written = steps[index];
    const isMatch =
      written !== undefined &&
      isSame(written.execution, execution, model.rounds) &&
      (written.witness === undefined || written.witness === witness);
    if (!isMatch) {
      return undefined;
    }
    yield ++index;
  }
  return chain;
}
