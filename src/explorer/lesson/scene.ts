import type { Board, Handle } from '../../draw/board/board.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../similarity/chain/chain.js';
import type { Comparison } from '../../similarity/link/comparison.js';

/** One screen of the lesson. */
export type Scene = Puzzle | Walkthrough;

interface SceneWords {
  /** The scene's name in the URL. */
  readonly name: string;
  readonly title: string;
  /** Paragraphs that stay on screen throughout the scene. `*` encloses a key term. */
  readonly lead?: readonly string[];
  /** The first instruction. Replies to the reader's moves replace it. */
  readonly task: string;
  /** The text that the "More" button reveals. */
  readonly more: string;
}

/** Returns the moves that solve a puzzle: the reader's solution, or else the textbook's. */
export type Solutions = (puzzle: Puzzle) => readonly Handle[];

/** A scene in which the reader carries the decision 0 along a whole chain. */
export interface Walkthrough extends SceneWords {
  readonly chain: (solutions: Solutions) => Chain;
}

/**
 * A scene in which the reader changes an execution on a board, its interactive diagram. A `Handle`
 * is an input, message or decision on the board, and also stands for the move of tapping it.
 */
export interface Puzzle extends SceneWords {
  readonly model: Model;
  readonly start: Execution;
  /** The puzzle whose solution this one continues. */
  readonly continues?: Puzzle;
  /** True if the solution is a whole chain, so that the scene ends in a contradiction. */
  readonly isWholeChain?: boolean;
  /** True if a step needs no witness. */
  readonly isFree?: boolean;
  /** True if the reader must repair a move that everyone notices, instead of undoing it. */
  readonly insists?: boolean;
  /** The caption of the only execution, in a scene that comes before views are introduced. */
  readonly alone?: string;
  /** The execution to reach. If it is set, the reader's chain is drawn as it grows towards it. */
  readonly goal?: Execution;
  /** The moves that the reader is offered. */
  readonly handles: (play: PuzzleState) => readonly Handle[];
  /** Expands one tap into several moves; `given` is the solution to the previous puzzle. */
  readonly shortcut?: (move: Handle, given: readonly Handle[]) => readonly Handle[];
  readonly reply: (play: PuzzleState, move: Handle) => SceneReply;
  /** The reply to a move that exceeds the failure limit. */
  readonly whenForbidden?: (play: PuzzleState, move: Handle) => SceneReply;
  /** The text to show after a step is undone. Defaults to the text shown before that step. */
  readonly retry?: (play: PuzzleState) => string;
  /** A move towards the goal. A board that marks a handle must mark this one. */
  readonly hint: (play: PuzzleState) => Handle;
  /** The textbook's solution, if the hints lead to a shorter one. */
  readonly solution?: readonly Handle[];
  /** Overrides for both boards, in a scene whose executions do not form a chain. */
  readonly draw?: (run: Execution, model: Model) => Partial<Board>;
  /** Overrides for the board of the current execution. */
  readonly board?: (play: PuzzleState) => Partial<Board>;
}

/** A sentence to show. The `done` form also ends the scene. */
export type SceneReply = string | { readonly done: string };

/** The state of a puzzle. */
export interface PuzzleState {
  /** The chain so far, without cycles. `moves[i]` leads from `runs[i]` to `runs[i + 1]`. */
  readonly runs: readonly Execution[];
  readonly moves: readonly Handle[];
  /** The execution on the board, and how it compares with the one before. */
  readonly run: Execution;
  readonly comparison: Comparison;
  /** True if all processes notice the last step, in which case it is not part of the chain. */
  readonly isBroken: boolean;
  /** True if the last move was not made because it exceeds the failure limit. */
  readonly isRefused: boolean;
  readonly isDone: boolean;
  /** The number of steps that all processes noticed. */
  readonly mistakes: number;
  readonly words: string;
  /** The state that Undo restores. */
  readonly previous: PuzzleState | undefined;
  /** The intermediate steps of a shortcut that led to this state. */
  readonly film: readonly PuzzleState[];
}
