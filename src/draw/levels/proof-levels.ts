import type { PictureCell } from '../model/picture.js';

/** A proof from the top down. Each row opens one ≈ of the row above it, or shows a statement. */
export interface ProofLevels {
  readonly kind: 'levels';
  readonly title: string;
  /** How to read the figure. */
  readonly lead: string | undefined;
  /** The author's definitions, each of which gets a line below the lead. */
  readonly definitions?: readonly string[];
  readonly rows: readonly LevelRow[];
  readonly caption: string | undefined;
  /** Says which messages are drawn, unless all of them are. */
  readonly messagesNote: string | undefined;
  /** Says that the proof is a sketch, if it is one. The lead also starts with it. */
  readonly sketchNote: string | undefined;
}

export interface LevelRow {
  readonly heading: string;
  /** How many failures the row's executions have. */
  readonly cost: string;
  readonly explanation: string | undefined;
  readonly cells: readonly LevelCell[];
}

/** An execution, and the step that leads to it from the previous one. */
export interface LevelCell extends PictureCell {
  readonly notation: string;
  /** What the step changes. */
  readonly step: string | undefined;
  /** Whether the next row opens the step. */
  readonly isOpened: boolean;
  /** Whether the step is a ≈ for which the author states no links. */
  readonly isGap?: boolean;
  /** The processes that crash or lose a message in the execution. */
  readonly silenced?: readonly number[];
  /** A few words below the diagram. */
  readonly footnote?: string | undefined;
}
