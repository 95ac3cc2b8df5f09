import type { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import type { Puzzle, PuzzleState } from '../../../src/explorer/lesson/scene.js';

/** The state of the current attempt at a puzzle. */
export function stateOf(progress: LessonProgress, puzzle: Puzzle): PuzzleState {
  return progress.game(puzzle).replay(progress.actions(puzzle));
}
