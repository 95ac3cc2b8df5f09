import type { Execution } from './execution.js';
import { isWithin, type Model } from './model.js';
import { PackedExecution } from './packed-execution.js';

/**
 * The processes that `process` hears from in each round, starting with round 1, in increasing
 * order. An entry is undefined from the round of its crash on. Together with the inputs, this
 * determines the full-information view: view(p,k) consists of view(p,k−1) and view(q,k−1) for every
 * q that p hears from in round k (see docs/trust.md).
 * @throws RangeError if `model`, `execution` or `process` is invalid
 */
export function heard(
  model: Model,
  execution: Execution,
  process: number,
): readonly (readonly number[] | undefined)[] {
  const packed = new PackedExecution(model);
  const fault = packed.load(execution);
  if (fault) throw new RangeError(`not an execution of the model: ${fault.code}`);
  if (!isWithin(process, 0, model.n - 1))
    throw new RangeError(`not a process of the model: p${process}`);
  const all = execution.inputs.map((_, q) => q);
  return Array.from({ length: model.rounds }, (_, i) =>
    packed.computes(process, i + 1)
      ? all.filter((q) => packed.hears(process, q, i + 1))
      : undefined,
  );
}
