import type { Execution, Value } from '../../kernel/model/execution.js';
import { isWithin, type Model } from '../../kernel/model/model.js';

/** The value that a process decided, and after which round (0 means before the first). */
export interface Decision {
  readonly value: Value;
  readonly round: number;
}

/**
 * The decisions in one execution, indexed by process, with undefined for no decision. A process may
 * decide and crash later.
 */
export interface Outcome {
  readonly execution: Execution;
  readonly decisions: readonly (Decision | undefined)[];
}

/** Whether this is a valid input or decision value. */
export function isValue(value: unknown, { values = 2 }: Model): value is Value {
  return typeof value === 'number' && isWithin(value, 0, values - 1);
}

/** What a process decided, in words. */
export function describeDecision(decision: Decision | undefined): string {
  return decision === undefined ? 'nothing' : `${decision.value} after round ${decision.round}`;
}
