import { type Board, earlyDecisionRound } from './board.js';
import { EARLY_DECISION_SIZE } from './board-labels.js';
import { BoardLayout } from './board-layout.js';
import { stretchOf } from './value-room.js';

/** A board's units per em, and the room outside the rounds in em. */
const [EM, MARGIN] = [16, 10];

/** The width in em below which the handles of a round are too close to tap. */
const NARROWEST_ROUND = 6.5;

/** How often, and by what factor, the rounds are widened to make room for labels. */
const [MAX_WIDENINGS, WIDENING] = [10, 1.2];

/**
 * The size in em that a board (an interactive diagram) needs to keep its labels and its handles,
 * the parts that the reader can tap, apart.
 */
export function minimumSize(board: Board): { readonly width: number; readonly height: number } {
  const { comparison, handles = [], tampering } = board;
  const { model } = comparison;
  const height = 3 + 4 * model.n;
  const isEarly = comparison.processes.some((p) => earlyDecisionRound(board, p) !== undefined);
  const arrows = handles.length > 0 || tampering ? Math.max(NARROWEST_ROUND, 2 * model.n - 1.5) : 4;
  const round = arrows + (isEarly ? EARLY_DECISION_SIZE / EM : 0);
  const margin = marginOf(board);
  const widths = Array.from({ length: MAX_WIDENINGS + 1 }, (_, i) =>
    Math.ceil(margin + model.rounds * round * WIDENING ** i),
  );
  const fits = (width: number) => !new BoardLayout(model, EM * width, EM * height, board).isCrowded;
  return { width: widths.find(fits) ?? widths.at(-1)!, height };
}

/** Whether a round fits between a board's inputs and decisions in a frame this many units wide. */
export function leavesRoomForRound(board: Board, width: number): boolean {
  return marginOf(board) + NARROWEST_ROUND <= width / EM;
}

function marginOf(board: Board): number {
  return MARGIN + (2 * stretchOf(board)) / EM;
}
