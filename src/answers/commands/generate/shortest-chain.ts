import type { Model } from '../../../kernel/model/model.js';
import type { Chain } from '../../../lower-bound/chain/chain.js';
import { chainFromSteps } from '../../../lower-bound/chain/chain-from-steps.js';
import { notBuilt } from '../../../lower-bound/chain/strategy.js';
import { modelWords } from '../../../lower-bound/chain/variant.js';
import {
  canBeRenamed,
  MOST_PROCESSES,
  shortest,
} from '../../../lower-bound/similarity-graph/survey.js';
import { grouped } from '../../../words/grouped.js';
import { LimitReached } from '../../../work.js';
import type { Context } from '../../context.js';
import { performWithin } from '../../perform.js';
import { Refusal } from '../../refusal.js';

/** This many states take some gigabytes. */
const LIMIT = 40_000_000;

/** A shortest chain of a model that has one. @throws Refusal if the search takes too much memory */
export async function shortestChain(context: Context, model: Model): Promise<Chain> {
  if (model.n > MOST_PROCESSES) throw tooLarge(model, `n is above ${MOST_PROCESSES}`);
  const search = shortest(model, { isRenamed: canBeRenamed(model), limit: LIMIT });
  const steps = await performWithin(context, { doing: 'searching' }, search);
  if (steps instanceof LimitReached) throw tooLarge(model, `above ${grouped(LIMIT)} states`);
  if (steps === undefined) throw new Error('no chain in a model in which the bound can be proven');
  return chainFromSteps(model, steps);
}

function tooLarge(model: Model, why: string): Refusal {
  return new Refusal({
    code: 'chain.too-large',
    at: undefined,
    message: `too many executions to search for a shortest chain for ${modelWords(model)}: ${why}`,
    hint: notBuilt('textbook', model)
      ? 'take fewer processes or rounds'
      : '--strategy textbook writes a chain of any length at once',
  });
}
