import type { Diagnostic } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain } from './chain.js';
import { notProvable, unbuilt } from './provable.js';
import { short } from './short/short.js';
import { textbook } from './textbook.js';

/**
 * The ways to build a chain of lemmas from α^0 to α^n, by name; each throws RangeError where there
 * is no chain.
 */
export const STRATEGIES = { textbook, short } as const satisfies Record<
  string,
  (model: Model) => Chain
>;

export type Strategy = keyof typeof STRATEGIES;

export const STRATEGY_NAMES = Object.keys(STRATEGIES) as readonly Strategy[];

/** Why a strategy builds no chain in this model; undefined if it builds one. */
export function notBuilt(strategy: Strategy | 'shortest', model: Model): Diagnostic | undefined {
  return notProvable(model) ?? (strategy === 'shortest' ? undefined : unbuilt(strategy, model));
}
