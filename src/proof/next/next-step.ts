import type { Execution } from '../../kernel/model/execution.js';
import type { Fix, Position } from '../../support/input/diagnostic.js';

/** Where an unfinished chain stands, and what remains. Processes count from 0, rounds from 1. */
export interface NextStep {
  /** The last execution that valid links lead to. */
  readonly execution: Execution;
  /** Where that execution is in the text. */
  readonly at: Position;
  /** How the author has written it, unless it is an instance of a statement. @internal */
  readonly written?: string | undefined;
  /** Set if the goals lead to an execution that the user has named, not to the bound. @internal */
  readonly hasOwnEnd?: boolean;
  /** The number of the first process in the text. */
  readonly first: number;
  /** The processes whose inputs have yet to change. */
  readonly inputsLeft: readonly number[];
  /** Set if the chain starts with all inputs 1, and its model states no problem. */
  readonly isReversed?: true;
  /** The open goals. Each one serves the goal before it, and one link achieves the last. */
  readonly goals: readonly ProofGoal[];
  /** Inserts that link as the next line. It is set only on request, and has been checked. */
  readonly fix?: Fix;
}

/** Something that a chain has to achieve, and why. */
export type ProofGoal =
  | {
      readonly kind: 'change-input';
      readonly process: number;
      readonly reason: 'input-left' | 'nobody-hears';
    }
  | {
      /** The process must send nothing from `round` on. */
      readonly kind: 'silence';
      readonly process: number;
      readonly round: number;
      readonly reason: 'would-reveal-input' | 'would-tell';
    }
  | {
      /** The process must become correct again. */
      readonly kind: 'restore';
      readonly process: number;
      readonly reason: 'input-changed' | 'frees-crash';
    }
  | {
      /** The message from `process` to `receiver` must be removed, or be delivered again. */
      readonly kind: 'remove' | 'deliver';
      readonly process: number;
      readonly receiver: number;
      readonly round: number;
      readonly reason: 'one-at-a-time' | 'last-round' | 'receiver-silent' | 'unnoticed';
    };
