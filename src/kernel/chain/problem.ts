import { type Execution, isUnanimous, type Value } from '../model/execution.js';
import type { Model } from '../model/model.js';
import type { PackedExecution } from '../model/packed-execution.js';
import { sizeOf } from '../model/process-set.js';

/**
 * Whether validity forces different decisions in two executions, so that no algorithm can exist if
 * a chain connects them. Without a problem, they must be α^0 and α^n, in this order.
 */
export function areForcedApart(model: Model, start: Execution, end: Execution): boolean {
  const [first, last] = [forcedValue(model, start), forcedValue(model, end)];
  return (first === 0 && last === 1) || (first === 1 && last === 0 && model.problem !== undefined);
}

/** The decision that validity forces on the correct processes of a valid execution, if any. */
export function forcedValue({ problem }: Model, execution: Execution): Value | undefined {
  const { inputs, crashes, omissions = [] } = execution;
  const first = inputs[0]!;
  switch (problem?.validity) {
    case 'proposed':
    case 'unanimous':
      return inputs.every((input) => input === first) ? first : undefined;
    case 'sender': {
      const faults = [...crashes, ...omissions.filter(({ kind }) => kind !== 'network')];
      return faults.some(({ process }) => process === 0) ? undefined : first;
    }
    default:
      if (problem?.validity === 'commit' && inputs.includes(0)) return 0;
      return isUnanimous(execution, first) ? first : undefined;
  }
}

/**
 * Whether `p` forces execution `b` to have the same decision as `a`. Such a process is correct in
 * `a`, so it has decided by the deadline of `a`. It gets as far in `b` with the same view, so it
 * decides the same value there. The correct processes of `b` must agree with it, if it is one of
 * them or agreement is uniform.
 * @param differsAfter the first round after which the views of `p` differ, if there is one
 * @lemma L2
 */
export function carries(
  p: number,
  a: PackedExecution,
  b: PackedExecution,
  differsAfter = Number.POSITIVE_INFINITY,
): boolean {
  const { rounds, problem } = a.model;
  const deadline = Math.min(rounds, problem?.deadline?.[sizeOf(a.faulty)] ?? rounds);
  const isBound = problem?.uniform === true || !b.isFaulty(p);
  return !a.isFaulty(p) && isBound && b.computes(p, deadline) && differsAfter > deadline;
}
