import type { Position } from '../../support/input/diagnostic.js';

/** A step that claims a chain instead of one link: a ≈ without a witness, or `~ … ~`. */
export interface WrittenGap {
  readonly isEllipsis: boolean;
  /** For an ellipsis, why it states no links, as a clause without "because". */
  readonly obstacle?: string;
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
