import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../failures/failure-kinds.js';
import { type IterableChain, iterable } from './chain.js';
import { notProvable, unbuilt } from './provable.js';

/**
 * The textbook chain from α^0 to α^n for the failures of this model.
 * @throws RangeError where it builds no chain: ask `notBuilt` first
 */
export function textbook(model: Model): IterableChain {
  const refused = notProvable(model) ?? unbuilt('textbook', model);
  if (refused) throw new RangeError(refused.message);
  return iterable(failuresOf(model).chain(model));
}
