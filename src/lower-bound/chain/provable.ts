import type { Diagnostic } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
import { count } from '../../text/count.js';
import type { Bound } from '../failures/failure-kind.js';
import { failuresOf } from '../failures/failure-kinds.js';
import { modelWords } from './variant.js';

/**
 * The theorem holds for up to so many rounds, and for no more; less than 0 where it holds for none
 * (theory, existence).
 */
export function provableRounds(model: Model): number {
  return failuresOf(model).consensus.most(model);
}

/** Why there is no chain from α^0 to α^n in this model; undefined if there is one. */
export function notProvable(model: Model): Diagnostic | undefined {
  return beyondBound(failuresOf(model).consensus, model, `chain for ${modelWords(model)}`, 2);
}

/** Why there is no such `proof` for a task that `fewest` processes cannot solve without a round. */
export function beyondBound<M extends Model>(
  bound: Bound<M>,
  model: M,
  proof: string,
  fewest: number,
): Diagnostic | undefined {
  const { n, f, rounds } = model;
  const most = bound.most(model);
  if (rounds <= most) return undefined;
  const message = `there is no ${proof}: ${bound.reason(model)}`;
  const hint =
    most < 0
      ? `use at least ${fewest} processes`
      : `for n=${n} and f=${f}, use at most ${count(most, 'round')}`;
  return { code: 'bound.not-provable', at: undefined, message, hint };
}

/** Why a strategy builds no chain in a model that has one; undefined if it builds one. */
export function unbuilt(strategy: 'textbook' | 'short', model: Model): Diagnostic | undefined {
  const kind = failuresOf(model);
  const message = kind.unbuilt(strategy, model);
  if (message === undefined) return undefined;
  const hint =
    kind.unbuilt('textbook', model) === undefined
      ? 'use the textbook or shortest strategy'
      : 'use the shortest strategy to search for a chain';
  return { code: 'chain.strategy', at: undefined, message, hint };
}
