import type { Model } from '../../kernel/model/model.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { isBinaryCrashModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { notBuilt, type Strategy } from '../../similarity/generate/strategy.js';
import type { Context } from '../framework/host/context.js';
import { perform } from '../framework/host/perform.js';
import { type ModelOptions, modelOf } from '../model/model-of.js';
import { type ChainQuestion, withRequiredProblem } from '../model/question.js';
import { chainWithoutSearch } from './strategy-chain.js';

/** The options that select a generated chain. */
export interface GeneratorOptions extends ModelOptions, ChainQuestion {
  readonly failures?: ModelOptions['failures'];
  readonly strategy?: Strategy | 'shortest' | undefined;
}

/**
 * The chain that answers the options' question. The searches are loaded only if they are needed.
 * @throws CommandError if there is none, or a search reaches its limit
 */
export async function generatedChain(
  context: Context,
  options: GeneratorOptions,
  model: Model = withRequiredProblem(modelOf(options), options),
): Promise<Chain> {
  const constructed = chainWithoutSearch(model, options);
  if (constructed) return constructed;
  if (!model.problem) {
    const { shortestChain } = await import('./shortest-chain.js');
    return perform(context, { doing: 'searching' }, shortestChain(model));
  }
  const { problemChain } = await import('./problem-chain.js');
  const task = { doing: 'searched', unit: 'executions' };
  return perform(context, task, problemChain(model, options.strategy));
}

/** Whether the textbook's proof with lemmas answers the options' question too. */
export function hasProofWithLemmas(options: GeneratorOptions): boolean {
  const model = modelOf(options);
  return (
    (options.strategy ?? 'textbook') === 'textbook' &&
    isBinaryCrashModel(model) &&
    isPlainConsensus(options.question.problem) &&
    notBuilt('textbook', model) === undefined
  );
}
