import type { Rejected } from '../../kernel/chain/verdict.js';
import type { Step } from '../../similarity/chain/chain.js';
import type { ChainFault } from '../faults/faults.js';
import type { ReadStep } from '../read/step.js';
import type { Joint } from './links.js';

/** A valid execution of a chain that is being checked, with the witness that the text names. */
export interface KeptStep extends Step {
  /** Counts from 0, and includes invalid executions. */
  readonly index: number;
  readonly at: ReadStep['at'];
  /** What the author calls the execution. */
  readonly label: string | undefined;
  /** What the statement that leads here calls its two executions, if it has variables. */
  readonly statedNames?: readonly (string | undefined)[] | undefined;
  /** Whether a valid link leads here, or a gap that has yet to be decided. */
  readonly isLinked: boolean;
  readonly isAfterGap: boolean;
}

/** Chooses the steps that a check keeps. Without a keeper, a chain takes constant memory. */
export interface StepKeeper {
  readonly steps: readonly KeptStep[];
  /** Whether the next label should include the headings of an outline, which is slower. */
  readonly needsOutline?: boolean;
  /** Returns false to leave the rest of the text unread. */
  add(step: KeptStep): boolean;
  /** Hears of each fault in the text, after the steps before it. Returns the same as `add`. */
  fault?(fault: ChainFault): boolean;
}

/** Offers each execution to a keeper, with the first label that any of its spellings has. */
export class KeptSteps {
  /** Whether the keeper wants no more of the text. */
  isCut = false;
  /** The last execution, for as long as a step with `=` may follow. */
  #held: KeptStep | undefined;
  #lastText: ReadStep['text'];

  constructor(readonly keeper: StepKeeper) {}

  add(step: ReadStep, index: number, joint: Joint | Rejected): void {
    const { execution, witness, label, at, text, source = this.#lastText } = step;
    this.#lastText = text;
    if (typeof joint !== 'string' && joint.fault.code.startsWith('execution.')) return;
    const isAfterGap = joint === 'gap';
    const isLinked = isAfterGap || joint === 'link';
    const statedNames = text?.variables && [source?.name, text.name];
    this.#held = { index, execution, witness, at, label, statedNames, isLinked, isAfterGap };
  }

  addSpelling({ label, text }: ReadStep): void {
    this.#lastText = text;
    const held = this.#held;
    if (held && label !== undefined && !held.label?.trim()) this.#held = { ...held, label };
  }

  addFault(fault: ChainFault): void {
    this.flush();
    this.isCut ||= this.keeper.fault?.(fault) === false;
  }

  flush(): void {
    if (this.#held) this.isCut ||= !this.keeper.add(this.#held);
    this.#held = undefined;
  }
}
