import type { Model } from '../../kernel/model/model.js';
import { isPlainConsensus } from '../problem/question.js';
import { failuresOf } from './failure-kinds.js';

/**
 * The rounds that a proof of the whole bound rules out. If no number of rounds is enough, as with
 * n−1 lost messages per round, no chain can say so, and f rounds count as the whole bound.
 */
export function wholeBoundRounds(model: Model): number {
  const most = failuresOf(model).consensus.most(model);
  return most === Infinity ? model.f : Math.max(0, most);
}

/**
 * The rounds of a proof that states none, wherever the whole bound is asked for. For a problem such
 * as atomic commit, f rounds may be provable although the bound for consensus has fewer.
 */
export function defaultRounds(model: Model): number {
  const isConsensus = model.problem === undefined || isPlainConsensus(model.problem);
  return isConsensus ? wholeBoundRounds(model) : model.f;
}
