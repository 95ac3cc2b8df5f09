import type { Execution, ExecutionFault } from '../../kernel/model/execution.js';
import type { Model, Path } from '../../kernel/model/model.js';
import type { Definitions } from '../../model/notation/definitions.js';
import type { Step } from '../../similarity/chain/chain.js';
import type { WrittenGap } from '../../similarity/connect/written-gap.js';
import type { FixEdit, Invalid, Position } from '../../support/input/diagnostic.js';
import type { Correction } from './hints/correction.js';
import type { StepText } from './step-text.js';

/* What reading a chain produces: a header, then one step after another, and finally a result. */

export interface ChainHeader {
  /** A valid model. */
  readonly model: Model;
  /** The names that the text can use. */
  readonly definitions: Definitions;
  /** Locates a field of the model. */
  readonly at: (path: Path) => Position;
  /** Whether the model line lacks n or f, which the caller has supplied. */
  readonly isPartial: boolean;
}

/** An execution, and how the text joins it to the previous one. Neither has been checked yet. */
export interface ReadStep extends Step {
  readonly kind: 'step';
  /**
   * A step with `=` is another spelling of the previous execution, which the reader verifies. One
   * with `…` but no gap is a link between two of the members that an ellipsis stands for.
   */
  readonly sign: '~' | '≈' | '…' | '=' | undefined;
  /** Set if the step claims a chain instead of one link. */
  readonly gap: WrittenGap | undefined;
  /** What the author calls the execution. */
  readonly label: string | undefined;
  readonly at: Position;
  /** Undefined in JSON, and for a line that the fast scanner has read. */
  readonly text: StepText | undefined;
  /** On a path among statements: the previous execution in the words of this step's statement. */
  readonly source?: StepText | undefined;
  /**
   * Locates the sign (for an empty path), the witness or a part of the execution. Without `text`,
   * this works only until the next step is read.
   */
  readonly locate: (path: Path) => Position;
}

/** The step that leads to an execution in a text. */
export function stepTo(
  text: StepText,
  { sign, witness, gap, label }: Pick<ReadStep, 'sign'> & Partial<ReadStep>,
): ReadStep {
  const { execution, term } = text;
  const locate = (path: Path): Position =>
    gap && (path.length === 0 || gap.isStatement) ? gap.at : text.locate(path);
  const at = text.at(term.textAt);
  return { kind: 'step', execution, witness, sign, gap, label, at, text, locate };
}

/** Text that is not an execution, or not the one that its `=` claims. */
export interface Unreadable extends Invalid {
  readonly cause?: InvalidExecution;
  /** Set for a definition, a variable or an unknown name in a plain chain. */
  readonly isStatement?: true;
  /** Set for an execution that starts a line, but does not continue the plain chain above it. */
  readonly startsPiece?: true;
  /** The executions of a false equation. @internal */
  readonly sides?: readonly [Execution, Execution];
  /** Set if neither the text nor the caller states a model. */
  readonly lacksModel?: true;
  /** Set for a statement that has no instance in the model. @internal */
  readonly lacksInstance?: true;
  /** Set if the hint says exactly what to change. @internal */
  readonly remedy?: Remedy;
}

/** The change that a reader's hint asks for. It has not been tried yet. @internal */
export type Remedy =
  | { readonly kind: 'edit'; readonly edit: FixEdit; readonly slips: Correction['slips'] }
  | { readonly kind: 'move-to-model-line' };

/** A syntactically correct execution that the parser rejects. The first execution has index 0. */
export interface InvalidExecution {
  readonly index: number;
  readonly fault: ExecutionFault;
}

/** Receives the steps of a chain in order. */
export interface StepConsumer {
  /**
   * The label that the next step needs. `written` is only what the author wrote for this very
   * execution. `comment` may also be a defined name, and `outline` adds the comment's headings.
   */
  readonly labels: 'none' | 'written' | 'comment' | 'outline';
  /** Returns false to stop the reading. */
  take(step: ReadStep | Unreadable): boolean;
}

/** How reading ended. `stopped` means that the consumer stopped it before the end of the file. */
export type ReadResult =
  | { readonly kind: 'complete'; readonly at: Position }
  | { readonly kind: 'stopped'; readonly at: Position }
  | (Invalid & { readonly cause?: InvalidExecution });

/** Passes a step to a consumer. Returns a result if the reading ends there. */
export function pass(step: ReadStep | Unreadable, consumer: StepConsumer): ReadResult | undefined {
  if (consumer.take(step)) return undefined;
  return step.kind === 'step' ? { kind: 'stopped', at: step.at } : step;
}
