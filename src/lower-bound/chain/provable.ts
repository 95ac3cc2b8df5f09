import type { Diagnostic } from '../../input/diagnostic.js';
import type { Model } from '../../kernel/model/model.js';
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
  const { n, f, rounds } = model;
  const most = provableRounds(model);
  if (rounds <= most) return undefined;
  const hint =
    most < 0
      ? 'take n of at least 2'
      : `the most that can be proven for n=${n}, f=${f} is rounds=${most}`;
  return {
    code: 'bound.not-provable',
    at: undefined,
    message:
      `there is no chain for ${modelWords(model)}: ` +
      `${failuresOf(model).consensus.reason(model)}`,
    hint,
  };
}

/** Why a strategy builds no chain in a model that has one; undefined if it builds one. */
export function unbuilt(strategy: 'textbook' | 'short', model: Model): Diagnostic | undefined {
  const kind = failuresOf(model);
  const message = kind.unbuilt(strategy, model);
  if (message === undefined) return undefined;
  const hint =
    kind.unbuilt('textbook', model) === undefined
      ? 'the strategies textbook and shortest build a chain'
      : 'the strategy shortest searches for a chain';
  return { code: 'chain.strategy', at: undefined, message, hint };
}
