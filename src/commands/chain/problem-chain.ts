import type { Model } from '../../kernel/model/model.js';
import { describeModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { constructedChain } from '../../similarity/generate/construction.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { LimitReached } from '../../support/work.js';
import { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { performWithinLimit } from '../framework/host/perform.js';

/**
 * A chain for a model whose `problem` replaces the textbook's consensus, for example by broadcast.
 * The strategy constructs the chain if it can, and otherwise a search finds one.
 * @throws CommandError if there is none, or the search reaches its limit
 */
export async function problemChain(
  context: Context,
  model: Model,
  strategy: Strategy | 'shortest' = 'textbook',
): Promise<Chain> {
  const constructed = strategy === 'shortest' ? undefined : constructedChain(model, strategy);
  if (constructed) return constructed;
  const { DEFAULT_SEARCH_LIMIT, searchProblem, searchShortest } = await import(
    '../../similarity/problem-search/search.js'
  );
  const search = strategy === 'shortest' ? searchShortest : searchProblem;
  const task = { doing: 'searched', unit: 'executions' };
  const found = await performWithinLimit(context, task, search(model, DEFAULT_SEARCH_LIMIT));
  if (found instanceof LimitReached) {
    const message = `too many executions to search for a chain for ${describeModel(model)}`;
    const hint = constructedChain(model)
      ? 'use --strategy textbook, which needs no search'
      : 'use fewer processes or rounds';
    throw new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
  }
  if (found.kind === 'chain') return found.chain;
  const message = `there is no chain for ${describeModel(model)}, because an algorithm exists`;
  const hint = 'use fewer rounds, or get the algorithm from "sameview solve"';
  throw new CommandError(diagnosticOf('bound.not-provable', undefined, message, hint));
}
