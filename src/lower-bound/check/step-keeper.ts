import type { Step } from '../chain/chain.js';
import type { ChainFault } from '../faults/faults.js';

/** A valid execution of a chain that is being checked, with the witness that the text names. */
export interface ChainStep extends Step {
  /** Counts from 0, and includes invalid executions. */
  readonly index: number;
  /** What the author calls the execution. */
  readonly label: string | undefined;
  /** Whether a valid link leads here, or a gap that has yet to be decided. */
  readonly isLinked: boolean;
  readonly isAfterGap: boolean;
}

/** Chooses the steps that a check keeps. Without a keeper, a chain takes constant memory. */
export interface StepKeeper {
  readonly steps: readonly ChainStep[];
  /** Whether the next label should include the headings of an outline, which is slower. */
  readonly needsOutline?: boolean;
  /** Returns false to leave the rest of the text unread. */
  add(step: ChainStep): boolean;
  /** Hears of each fault in the text, after the steps before it. Returns the same as `add`. */
  fault?(fault: ChainFault): boolean;
}
