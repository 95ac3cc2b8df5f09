import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodmin } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodmin.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { slowTest } from '../../../law.js';
import { x } from '../../../notation.js';

slowTest('FloodMin solves k-set agreement in ⌊f/k⌋+1 rounds', () => {
  expect(refute(floodmin, { n: 5, f: 3, agreement: 2 })).toMatchObject({
    kind: 'proven',
    model: { rounds: 2 },
  });
});

test('a rounds function that overrides FloodMin’s is used, and is given only n and f', () => {
  const copy = { ...floodmin, rounds: (...all: number[]) => all.length + 3 };
  expect(replay(copy, x('012'), { f: 1, agreement: 2 })).toMatchObject({ model: { rounds: 5 } });
});

test('a replay adds rounds to include a late crash, but fails if "rounds" is set lower', () => {
  const run = (rounds?: number) =>
    replay(floodmin, x('01222 p0@3'), { f: 3, agreement: 2, rounds });
  expect(run()).toMatchObject({ kind: 'replayed', model: { rounds: 3 }, ownRounds: 2 });
  expect(run(2)).toMatchObject({ fault: { code: 'execution.round-range' } });
});

test('the forProblem hook can supply an init that depends on the number of input values', () => {
  const highest: Algorithm<number, number> = {
    ...floodmin,
    forProblem: ({ values }) => ({ init: () => values - 1 }),
  };
  expect(replay(highest, x('00'), { f: 0, values: 7 })).toMatchObject({
    outcome: { decisions: [{ value: 6 }, { value: 6 }] },
  });
});

slowTest('a variable shared inside the forProblem hook is reported as a side effect', () => {
  const cheating: Algorithm<number, number> = {
    ...floodmin,
    forProblem() {
      let shared = 0;
      return {
        rounds: () => 1,
        init: (p, _n, _f, input) => {
          if (p === 0) shared = input;
          return shared;
        },
      };
    },
  };
  const method = { kind: 'exhaustive' } as const;
  expect(refute(cheating, { n: 2, f: 0, method })).toMatchObject({
    sideEffects: { changes: expect.stringContaining('shared') },
  });
});

test.each([() => 3, () => ({ rounds: 3 }), () => ({ early: () => true }), () => JSON.parse('')])(
  'a forProblem hook that throws or returns invalid overrides is an error: %s',
  (forProblem) => {
    expect(refute({ ...floodmin, forProblem } as Algorithm, { n: 2, f: 0 })).toMatchObject({
      fault: { code: 'algorithm.shape', reason: expect.stringContaining('forProblem failed') },
    });
  },
);
