import { handleName } from '../../../src/draw/board/board.js';
import type { Game } from '../../../src/explorer/lesson/game.js';
import type { PuzzleState } from '../../../src/explorer/lesson/scene.js';

export interface ReachedState {
  readonly play: PuzzleState;
  readonly actions: readonly string[];
}

/** Each combination of an execution and a sentence that a reader can reach in a puzzle. */
export function reachable(game: Game): readonly ReachedState[] {
  const keyOf = ({ run, words, mistakes }: PuzzleState): string =>
    JSON.stringify([run, words, Math.min(mistakes, 2)]);
  const states = new Map<string, ReachedState>();
  states.set(keyOf(game.start), { play: game.start, actions: [] });
  for (const { play, actions } of states.values()) {
    for (const action of [...(game.board(play).handles ?? []).map(handleName), 'undo']) {
      const next = game.act(play, action);
      if (states.has(keyOf(next))) continue;
      states.set(keyOf(next), { play: next, actions: [...actions, action] });
    }
  }
  return [...states.values()];
}
