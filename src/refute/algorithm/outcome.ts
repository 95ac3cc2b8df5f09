import type { Execution, Value } from '../../kernel/model/execution.js';
import { isWithin, type Model } from '../../kernel/model/model.js';

/** What a process decided, and after which round (0: before any). */
export interface Decision {
  readonly value: Value;
  readonly round: number;
}

/**
 * What an algorithm did in one execution: per process (p0 first) its decision, undefined where it
 * made none. A process that crashes later may have decided before.
 */
export interface Outcome {
  readonly execution: Execution;
  readonly decisions: readonly (Decision | undefined)[];
}

/** Is it one of the values that can be proposed, and decided? */
export function isValue(value: unknown, { values = 2 }: Model): value is Value {
  return typeof value === 'number' && isWithin(value, 0, values - 1);
}

/** What a process decided, in words. */
export function describeDecision(decision: Decision | undefined): string {
  return decision === undefined ? 'nothing' : `${decision.value} after round ${decision.round}`;
}
