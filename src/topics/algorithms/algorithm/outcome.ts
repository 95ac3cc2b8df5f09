import type { Execution, Value } from '../../../kernel/model/execution.js';
import { namedValueText } from './decided-value.js';

/** The value that a process decided, and after which round (0 means before the first). */
export interface Decision {
  /** If a custom property is selected, this is whatever plain data `decide` returned. */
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

/** What a process decided, in words. */
export function describeDecision(
  decision: Decision | undefined,
  names?: readonly string[],
): string {
  return decision === undefined
    ? 'nothing'
    : `${namedValueText(decision.value, names)} after round ${decision.round}`;
}
