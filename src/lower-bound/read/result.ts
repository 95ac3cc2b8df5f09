import type { Diagnostic, Invalid, Position } from '../../input/diagnostic.js';
import type { Execution, ExecutionFault } from '../../kernel/model/execution.js';
import type { AgreementProblem, Model, Path } from '../../kernel/model/model.js';
import { chainProblem } from '../../model/problem/problem.js';
import type { WrittenStep } from './written-step.js';

/** Receives a chain while it is read. */
export interface ChainSink {
  /** The problem of a chain that does not state one. */
  readonly defaultProblem?: AgreementProblem | undefined;
  /**
   * Receives the validated model, before any execution. `at` locates its fields. `isPartial` means
   * that the model line lacks n or f, which the caller has supplied.
   */
  model(model: Model, at: (path: Path) => Position, isPartial?: boolean): void;
  /**
   * Receives the next execution and the witness that the file names for its link. To stop the
   * reader, return the path of the invalid part of the execution. A sink that ignores `leap` takes
   * every step for a single link.
   */
  execution(
    execution: Execution,
    witness: number | undefined,
    name?: string,
    leap?: Leap,
  ): Path | undefined;
  /** Receives a name for the last execution, from the comment after another spelling of it. */
  rename?(name: string): void;
  /**
   * Receives the text of the next execution, unless that is JSON or is read by the fast path.
   * @internal
   */
  announce?(written: WrittenStep): void;
  /**
   * Receives another spelling of the last execution.
   * @internal
   */
  respell?(written: WrittenStep): void;
  /**
   * Whether `announce` must be called for the steps on a line, which takes longer.
   * @internal
   */
  needsText?(line: number): boolean;
  /**
   * Hears of a definition, a variable or an unknown name in a text that is read as a plain chain.
   * @internal
   */
  foundStatement?(): void;
  /** True if `execution` needs the name: the comment of a line, or `name` in JSON. It is slower. */
  readonly needsNames?: boolean;
  /** True if `execution` never looks at the name. Comments are then skipped, which is faster. */
  readonly ignoresNames?: boolean;
  /**
   * Called when the reader would stop at an execution; return true to continue. `unreadable`
   * explains why the text is not an execution, and `cause` is the underlying fault, if any. Without
   * this method the reader stops. Malformed JSON always stops it.
   */
  continueAfterError?(
    at: Position,
    unreadable: Diagnostic | undefined,
    cause?: InvalidExecution,
  ): boolean;
  /** @deprecated Use `continueAfterError`, which takes precedence if a sink has both. */
  isToReadOn?(at: Position, unreadable: Diagnostic | undefined): boolean;
}

/** A step that claims a chain instead of one link: a ≈ without a witness, or `~ … ~`. */
export interface Leap {
  readonly isEllipsis: boolean;
  /** Where its sign starts, and where the execution after it starts. */
  readonly at: Position;
  readonly end: Position;
  /** Its two executions, by name if that is how the author wrote them. */
  readonly ends: readonly [from: string, to: string];
  /** The same with the values of their variables, if they have any. */
  readonly names?: readonly [from: string, to: string];
  /** Set if the links that a file's statements give do not connect the two. */
  readonly isStatement?: true;
}

/** What the caller knows about a chain's model. It supplies whatever the text lacks. */
export interface SuppliedModel extends Partial<Model> {
  /** Whether `n` replaces the one in the text. */
  readonly overridesN?: boolean | undefined;
}

/** The model that a file states, with the sink's problem if the file has none. */
export function modelForSink({ problem: stated, ...model }: Model, sink: ChainSink): Model {
  const problem = chainProblem(stated ?? sink.defaultProblem);
  return { ...model, ...(problem && { problem }) };
}

/** Asks the sink whether to continue after an error, under either name of its method. */
export function continuesAfterError(
  sink: ChainSink,
  ...error: Parameters<NonNullable<ChainSink['continueAfterError']>>
): boolean {
  return sink.continueAfterError?.(...error) ?? sink.isToReadOn?.(error[0], error[1]) ?? false;
}

/** A syntactically correct execution that the parser rejects. The first execution has index 0. */
export interface InvalidExecution {
  readonly index: number;
  readonly fault: ExecutionFault;
}

/** How reading ended. `stopped` means that the sink stopped it before the end of the file. */
export type ReadResult =
  | { readonly kind: 'complete'; readonly at: Position }
  | { readonly kind: 'stopped'; readonly at: Position }
  | (Invalid & { readonly cause?: InvalidExecution });

/** A result that ends reading early. */
export type ReadStop = Exclude<ReadResult, { readonly kind: 'complete' }>;

export type Unreadable = Extract<ReadResult, Invalid>;
