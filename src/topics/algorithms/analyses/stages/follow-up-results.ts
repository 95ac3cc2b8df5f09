/* The results of the stages that run after the verdict (`../plan/follow-up.ts`). */

import type { Execution } from '../../../../kernel/model/execution.js';
import type { SentMessage } from '../../../../model/failures/delivery.js';
import type { MisbehaviourFault } from '../../algorithm/fault.js';
import type { Counterexample } from '../../algorithm/property.js';

/** How often an algorithm violated a property in one execution, over `count` coins from `seed`. */
export interface Trials {
  readonly count: number;
  readonly seed: number;
  readonly failures: number;
}

/** Trials in every execution of the textbook chain. `failures` refers to the worst execution. */
export interface ChainTrials extends Trials {
  /** The failure count for each execution, α^0 first. A chain of L links has L+1 executions. */
  readonly along: readonly number[];
  readonly worst: { readonly index: number; readonly execution: Execution };
}

/**
 * An execution in which damaged messages lead to a wrong decision: one that violates a property, or
 * one that is not even a possible input.
 */
export type MalformedAttack =
  | { readonly counterexample: Counterexample; readonly sent: readonly SentMessage[] | undefined }
  | { readonly fault: Extract<MisbehaviourFault, { readonly code: 'algorithm.decision' }> };
