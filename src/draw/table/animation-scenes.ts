import type { ForcedDecision } from '../../similarity/chain/forced-decision.js';
import type { TableRow } from './table.js';

/** A chain as a sequence of scenes, each of which shows two of its executions. */
export interface ChainAnimation {
  readonly title: string;
  /** Whether the title is shown above the animation. */
  readonly showsTitle?: boolean | undefined;
  readonly description: string;
  readonly scenes: readonly AnimationScene[];
  /** What the diagrams leave out. */
  readonly notes: readonly string[];
  /** The forced decision in each execution. */
  readonly decisions: readonly (ForcedDecision<string> | undefined)[];
}

export interface AnimationScene {
  /** The two executions, whose remark is the scene's caption. */
  readonly row: TableRow;
  /** The positions of the two executions in the chain. */
  readonly shown: readonly [number, number];
  /** The position of the last execution that the argument has reached. */
  readonly reached: number;
  readonly seconds: number;
}
