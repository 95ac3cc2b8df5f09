import type { Model } from '../../kernel/model/model.js';
import { withRounds } from '../../model/variant.js';
import type { Diagnostic } from '../../support/input/diagnostic.js';
import type { Chain } from '../chain/chain.js';
import { notProvable, whyNotBuildable } from './provable.js';
import { short } from './short/short.js';
import { textbook } from './textbook.js';

/**
 * The strategies that build a chain from α^0 to α^n, by name. Each throws a RangeError if it cannot
 * build one.
 */
export const STRATEGIES = { textbook, short } as const satisfies Record<
  string,
  (model: Model) => Chain
>;

export type Strategy = keyof typeof STRATEGIES;

export const STRATEGY_NAMES = Object.keys(STRATEGIES) as readonly Strategy[];

/** Explains why a strategy cannot build a chain in this model. Returns undefined if it can. */
export function notBuilt(strategy: Strategy | 'shortest', given: Model): Diagnostic | undefined {
  const model = withRounds(given);
  return (
    notProvable(model) ?? (strategy === 'shortest' ? undefined : whyNotBuildable(strategy, model))
  );
}
