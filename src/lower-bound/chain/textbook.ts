import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../failures/failure-kinds.js';
import { type IterableChain, iterable } from './chain.js';
import { notProvable, whyNotBuildable } from './provable.js';

/**
 * Builds the textbook chain from α^0 to α^n for the model's kind of failures.
 * @throws RangeError if there is no such chain; call `notBuilt` first
 */
export function textbook(model: Model): IterableChain {
  const refused = notProvable(model) ?? whyNotBuildable('textbook', model);
  if (refused) throw new RangeError(refused.message);
  return iterable(failuresOf(model).chain(model));
}
