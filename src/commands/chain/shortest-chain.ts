import type { Model } from '../../kernel/model/model.js';
import { describeModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { chainFromSteps } from '../../similarity/chain/changes-between.js';
import { notBuilt } from '../../similarity/generate/strategy.js';
import { canUseSymmetry, MAX_PROCESSES, shortest } from '../../similarity/graph/survey.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { grouped } from '../../support/text/count.js';
import { LimitReached, type Work, withinLimit } from '../../support/work.js';
import { CommandError } from '../framework/command-error.js';

/** This many states take a few gigabytes. */
const STATE_LIMIT = 40_000_000;

/**
 * Finds a shortest chain. The model must have a chain.
 * @throws CommandError if the search takes too much memory
 */
export function* shortestChain(model: Model): Work<Chain> {
  if (model.n > MAX_PROCESSES) throw tooLarge(model, `n exceeds ${MAX_PROCESSES}`);
  const search = shortest(model, { isRenamed: canUseSymmetry(model), limit: STATE_LIMIT });
  const steps = yield* withinLimit(search);
  if (steps instanceof LimitReached)
    throw tooLarge(model, `more than ${grouped(STATE_LIMIT)} states`);
  if (steps === undefined) throw new Error('no chain in a model in which the bound can be proven');
  return chainFromSteps(model, steps);
}

function tooLarge(model: Model, why: string): CommandError {
  const size = describeModel(model);
  const message = `too many executions to search for a shortest chain for ${size}: ${why}`;
  const hint = notBuilt('textbook', model)
    ? 'use fewer processes or rounds'
    : 'use --strategy textbook, which needs no search';
  return new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
}
