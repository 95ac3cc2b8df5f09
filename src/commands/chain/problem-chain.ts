import type { Model } from '../../kernel/model/model.js';
import { describeModel } from '../../model/variant.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { constructedChain } from '../../similarity/generate/construction.js';
import { whyNoProof } from '../../similarity/generate/provable.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import {
  DEFAULT_SEARCH_LIMIT,
  searchProblem,
  searchShortest,
} from '../../similarity/problem-search/search.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import { LimitReached, type Work, withinLimit } from '../../support/work.js';
import { CommandError } from '../framework/command-error.js';

/**
 * Searches for a chain in a model whose `problem` replaces the textbook's consensus, for example by
 * broadcast. It yields the number of executions that it has searched.
 * @throws CommandError if there is none, or the search reaches its limit
 */
export function* problemChain(
  model: Model,
  strategy: Strategy | 'shortest' | undefined,
): Work<Chain> {
  const search = strategy === 'shortest' ? searchShortest : searchProblem;
  const found = yield* withinLimit(search(model, DEFAULT_SEARCH_LIMIT));
  if (found instanceof LimitReached) {
    const message = `too many executions to search for a chain for ${describeModel(model)}`;
    const remedy = constructedChain(model)
      ? 'use --strategy textbook, which needs no search'
      : 'use fewer processes or rounds';
    const reason = whyNoProof(model);
    const hint = reason ? `these rounds are enough for an algorithm: ${reason}` : remedy;
    throw new CommandError(diagnosticOf('chain.too-large', undefined, message, hint));
  }
  if (found.kind === 'chain') return found.chain;
  const message = `there is no chain for ${describeModel(model)}, because an algorithm exists`;
  const hint = 'use fewer rounds, or get the algorithm from "sameview solve"';
  throw new CommandError(diagnosticOf('bound.not-provable', undefined, message, hint));
}
