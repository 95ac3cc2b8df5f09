import { expect, test } from 'vitest';
import { handleName } from '../../../src/draw/board/board.js';
import { crashIn } from '../../../src/explorer/lesson/move.js';
import { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import { trick } from '../../../src/explorer/lesson/scenes/two-crashes.js';
import { reachable } from './reachable.js';

const game = new LessonProgress().game(trick);
const states = reachable(game).filter(({ play }) => !play.isDone);

test('a move is rejected exactly if it needs a third crash', () => {
  for (const { play, actions } of states.filter((state) => !state.play.isBroken)) {
    for (const move of trick.handles(play)) {
      const isThird = play.run.crashes.length === 2 && !crashIn(play.run, move.process);
      const { isRefused } = game.act(play, handleName(move));
      expect(isRefused, [...actions, handleName(move)].join('-')).toBe(isThird);
    }
  }
});

test('neither a sentence nor "Show a move" recommends a move that is rejected', () => {
  const advised = states.filter(({ play }) => /drop one of p3|Crash that process/.test(play.words));
  expect(advised.length).toBeGreaterThan(2);
  for (const { play, actions } of advised)
    expect(game.act(play, '322').isRefused, actions.join('-')).toBe(false);
  for (const { play, actions } of states)
    expect(game.act(play, game.hint(play)).isRefused, actions.join('-')).toBe(false);
});

test('after a mistake with the wrong process crashed, the advice is to restore it', () => {
  expect(game.replay(['122', '031']).words).toMatch(/Undo this move, then restore p1’s messages/);
});
