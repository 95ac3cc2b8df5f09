import type { Model } from '../../kernel/model/model.js';
import { isPlainConsensus } from '../../model/problem/question.js';
import { isBinaryCrashModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { notBuilt, type Strategy } from '../../similarity/generate/strategy.js';
import type { Context } from '../framework/host/context.js';
import { type ModelOptions, modelOf } from '../model/model-of.js';
import { type ChainQuestion, unanswered, withRequiredProblem } from '../model/question.js';
import { assertBuilt, chainFor } from './strategy-chain.js';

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
  const { strategy = 'textbook', question } = options;
  // A shortest chain may end where only a faulty process votes to abort.
  if (question.isByzantine && strategy === 'shortest' && model.problem?.validity === 'commit')
    throw unanswered(question, 'a shortest chain for Byzantine failures');
  if (model.problem)
    return (await import('./problem-chain.js')).problemChain(context, model, strategy);
  if (strategy !== 'shortest') return chainFor(strategy, model);
  assertBuilt(strategy, model);
  return (await import('./shortest-chain.js')).shortestChain(context, model);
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
