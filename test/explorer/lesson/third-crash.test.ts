import { expect, test } from 'vitest';
import { boardMessages } from '../../../src/draw/board/board.js';
import { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import { enough } from '../../../src/explorer/lesson/scenes/flooding.js';
import { slowTest } from '../../law.js';
import { reachable } from './reachable.js';

const game = new LessonProgress().game(enough);

slowTest('a third crash solves the scene only if the 0 stayed hidden for two rounds', () => {
  const refused = reachable(game).filter(({ play }) => play.isRefused);
  const solved = refused.filter(({ play }) => play.isDone);
  expect(solved.length).toBeGreaterThan(0);
  expect(solved.length).toBeLessThan(refused.length);

  for (const { play, actions } of solved) {
    const news = boardMessages(game.board(play)).filter(({ isNews }) => isNews);
    expect(news.at(-1)?.round, actions.join('-')).toBe(3);
  }
});

test('"Show a move" still leads to the third crash', () => {
  expect(game.solved().words).toMatch(/^Stopping that needs a third crash/);
});
