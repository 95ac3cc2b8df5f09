import fc from 'fast-check';
import { expect, test } from 'vitest';
import { LessonProgress } from '../../../src/explorer/lesson/progress.js';
import type { Puzzle } from '../../../src/explorer/lesson/scene.js';
import {
  contradiction,
  firstValue,
  witness,
} from '../../../src/explorer/lesson/scenes/one-crash.js';
import { draws, slowLaw } from '../../law.js';
import { reachable } from './reachable.js';
import { stateOf } from './state-of.js';

function solveByHints(progress: LessonProgress, puzzle: Puzzle): void {
  while (!stateOf(progress, puzzle).isDone) {
    const hint = progress.game(puzzle).hint(stateOf(progress, puzzle));
    progress.keep(puzzle, [...progress.actions(puzzle), hint]);
  }
}

const attempts = reachable(new LessonProgress().game(witness)).map(({ actions }) => actions);
const anyAttempt = fc.constantFrom(...attempts);

slowLaw([anyAttempt, fc.array(anyAttempt, { maxLength: 4 })], { numRuns: draws(800) })(
  'nothing that is done in one puzzle takes back its progress or that of the next',
  (first, later) => {
    let progress = new LessonProgress();
    progress.keep(witness, first);
    solveByHints(progress, firstValue);
    const solution = progress.solutions(firstValue);

    for (const actions of later) {
      const wasDone = progress.isDone(witness);
      progress.keep(witness, actions);
      progress = new LessonProgress(String(progress));
      expect(progress.isDone(witness)).toBe(wasDone || stateOf(progress, witness).isDone);
      expect(stateOf(progress, firstValue)).toMatchObject({ isDone: true, moves: solution });
    }
  },
);

test('a new attempt continues the latest solution, and the finished one stays', () => {
  const progress = new LessonProgress();
  solveByHints(progress, firstValue);
  const solution = progress.solutions(firstValue);

  const givens = new Set<string>();
  for (const actions of attempts) {
    progress.keep(witness, actions);
    progress.keep(firstValue, []);
    expect(progress.game(firstValue).given).toEqual(progress.solutions(witness));
    expect(progress.solutions(firstValue)).toEqual(solution);
    givens.add(JSON.stringify(progress.game(firstValue).given));
  }
  expect(givens.size).toBeGreaterThan(1);
});

test('stepping back along a chain leaves its scene finished', () => {
  const progress = new LessonProgress('contradiction=15-done');
  progress.keep(contradiction, ['14']);
  expect([progress.actions(contradiction), progress.isDone(contradiction)]).toEqual([['14'], true]);
});
