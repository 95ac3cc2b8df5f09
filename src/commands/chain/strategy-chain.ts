import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { notBuilt, STRATEGIES, type Strategy } from '../../similarity/generate/strategy.js';
import { CommandError } from '../framework/command-error.js';
import { modelArguments } from '../model/model-of.js';

/** Builds a strategy's chain. @throws CommandError if the strategy has no chain in this model */
export function chainFor(strategy: Strategy, model: Model): Chain {
  assertBuilt(strategy, model);
  return STRATEGIES[strategy](model);
}

/** @throws CommandError if the strategy builds no chain in this model */
export function assertBuilt(strategy: Strategy | 'shortest', model: Model): void {
  const whyNotBuilt = notBuilt(strategy, model);
  if (whyNotBuilt === undefined) return;
  const needsSearch = notBuilt('textbook', model) && !notBuilt('shortest', model);
  const hint = `search with "sameview generate ${modelArguments(model)} --strategy shortest"`;
  throw new CommandError(needsSearch ? { ...whyNotBuilt, hint } : whyNotBuilt);
}
