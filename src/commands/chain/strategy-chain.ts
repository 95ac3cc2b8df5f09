import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { constructedChain } from '../../similarity/generate/construction.js';
import { notBuilt, STRATEGIES, type Strategy } from '../../similarity/generate/strategy.js';
import { CommandError } from '../framework/command-error.js';
import { modelArguments } from '../model/model-of.js';
import { type QuestionOptions, unanswered } from '../model/question.js';

/** @throws CommandError if the strategy builds no chain in this model */
export function assertBuilt(strategy: Strategy | 'shortest', model: Model): void {
  const whyNotBuilt = notBuilt(strategy, model);
  if (whyNotBuilt === undefined) return;
  const needsSearch = notBuilt('textbook', model) && !notBuilt('shortest', model);
  const hint = `search with "sameview generate ${modelArguments(model)} --strategy shortest"`;
  throw new CommandError(needsSearch ? { ...whyNotBuilt, hint } : whyNotBuilt);
}

/**
 * The chain that a strategy constructs, or undefined if it takes a search.
 * @throws CommandError if it is known that there is none
 */
export function chainWithoutSearch(
  model: Model,
  options: QuestionOptions & { readonly strategy?: Strategy | 'shortest' | undefined },
): Chain | undefined {
  const { strategy = 'textbook', question } = options;
  // A shortest chain may end where only a faulty process votes to abort.
  if (question.isByzantine && strategy === 'shortest' && model.problem?.validity === 'commit')
    throw unanswered(question, 'a shortest chain for Byzantine failures');
  if (!model.problem) assertBuilt(strategy, model);
  if (strategy === 'shortest') return undefined;
  return model.problem ? constructedChain(model, strategy) : STRATEGIES[strategy](model);
}
