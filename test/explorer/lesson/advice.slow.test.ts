import { expect, test } from 'vitest';
import { handleName } from '../../../src/draw/board/board.js';
import { isSent } from '../../../src/explorer/lesson/move.js';
import { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import { BONUS, SCENES } from '../../../src/explorer/lesson/scenes.js';
import { reachable } from './reachable.js';

/** Advice that needs a process to lose a message. */
const NEEDS_CRASH = /(?:[Cc]rash|[Dd]rop(?: one of)?|Let|silence) p(\d)/;

const PUZZLES = [...SCENES, ...BONUS].filter((scene) => 'model' in scene);

test.each(PUZZLES)('no sentence in the scene $name advises a forbidden move', (puzzle) => {
  const game = new LessonProgress().game(puzzle);
  for (const { play, actions } of reachable(game).filter((state) => !state.play.isDone)) {
    // A scene may end with the discovery that a move needs too many crashes.
    const isRefused = (action: string) => {
      const next = game.act(play, action);
      return next.isRefused && !next.isDone;
    };
    const path = `${actions.join('-')}: ${play.words}`;
    expect(isRefused(game.hint(play)), path).toBe(false);

    const [, process] = NEEDS_CRASH.exec(play.words) ?? [];
    const moves = (game.board(play).handles ?? []).filter(
      (move) =>
        move.kind === 'message' && String(move.process) === process && isSent(play.run, move),
    );
    expect(moves.map(handleName).filter(isRefused), path).toEqual([]);
  }
});
