import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from './failure-kinds.js';

/**
 * The rounds that a proof of the whole bound rules out. If no number of rounds is enough, as with
 * n−1 lost messages per round, no chain can say so, and f rounds count as the whole bound.
 */
export function wholeBoundRounds(model: Model): number {
  const most = failuresOf(model).consensus.most(model);
  return most === Infinity ? model.f : Math.max(0, most);
}
