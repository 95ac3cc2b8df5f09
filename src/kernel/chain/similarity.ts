import type { Execution, ExecutionFault } from '../model/execution.js';
import type { Model } from '../model/model.js';
import { PackedExecution } from '../model/packed-execution.js';
import { compareEach, type ProcessComparison, type Side } from './process-comparison.js';

export type Similarity =
  | {
      readonly kind: 'compared';
      readonly standings: readonly ProcessComparison[];
      readonly witnesses: readonly number[];
    }
  | { readonly kind: 'invalid'; readonly side: Side; readonly fault: ExecutionFault };

/**
 * Determines for every process p whether α ~p β, which means that p is correct and has the same
 * view in both executions. A model with uniform agreement or deadlines allows more such witnesses
 * (see `carries` in `problem.ts`). This function compares who hears from whom, round by round, and
 * never builds a view.
 * @lemma L2
 * @throws RangeError if `model` is invalid; call `modelFault` first
 */
export function similarity(model: Model, first: Execution, second: Execution): Similarity {
  const [a, b] = [new PackedExecution(model), new PackedExecution(model)];
  const firstFault = a.load(first);
  if (firstFault) return { kind: 'invalid', side: 'first', fault: firstFault };
  const secondFault = b.load(second);
  if (secondFault) return { kind: 'invalid', side: 'second', fault: secondFault };
  const standings = compareEach(a, b);
  const witnesses = standings.filter((it) => it.witness).map((it) => it.process);
  return { kind: 'compared', standings, witnesses };
}
