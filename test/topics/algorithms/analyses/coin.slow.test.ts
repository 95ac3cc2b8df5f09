import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { randomThreshold } from '../../../../src/topics/algorithms/algorithm/bundled/lost-messages/random-threshold.js';
import type { Refuted } from '../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { type Replayed, replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { x } from '../../../notation.js';

type Init = Algorithm<number>['init'];

/** FloodSet begins with the wrong value if the coin is high. */
const unlucky: Init = (_p, _n, _f, input, chance: number) => 1 << (chance > 0.8 ? 0 : input);

const judged = (change: Partial<Algorithm<number, number>>, coin?: number) =>
  refute({ ...floodset, ...change }, { n: 3, f: 1, coin });

test.each<[string, Partial<Algorithm<number, number>>]>([
  ['a fifth parameter', { init: unlucky }],
  ['a default value', { init: (p, n, f, input, coin = 0) => unlucky(p, n, f, input, coin) }],
  ['usesCoin', { usesCoin: true, init: (...all) => unlucky(...all) }],
])('an algorithm that takes a coin through %s can be refuted, but is never proven', (_, change) => {
  expect(judged(change)).toMatchObject({ kind: 'refuted', coin: 0.999999 });
  expect(judged(change, 0)).toMatchObject({ kind: 'not-found', coins: [0] });
});

test('an algorithm that reads the coin without declaring it gets no verdict', () => {
  expect(judged({ init: (...all) => unlucky(...all) })).toMatchObject({
    fault: { error: expect.stringContaining('usesCoin: true') },
  });
});

test.each<[string, Init]>([
  ['forwards all arguments', (...all) => floodset.init(...all)],
  ['keeps a constant in a fifth parameter', (_p, _n, _f, input, one = 1) => one << input],
])('an algorithm whose init %s is not treated as randomised', (_, init) => {
  expect(judged({ init }).kind).toBe('proven');
});

test('a coin value of 1 is out of range', () => {
  expect(() => judged({ init: unlucky }, 1)).toThrow(RangeError);
});

test('an error in the algorithm is reported with the coin that caused it', () => {
  const init: Init = (_p, _n, _f, input, coin) => 1 << (coin === 0 ? 7 : input);
  expect(judged({ init })).toMatchObject({ fault: { code: 'algorithm.decision', coin: 0 } });
});

test('repeated runs with random coins fail at the expected rate, within and across seeds', () => {
  const failures = (trials: number, seed: number) =>
    (replay({ ...floodset, init: unlucky }, x('11'), { f: 0, trials, seed }) as Replayed).trials!
      .failures;
  expect(failures(2000, 1) / 2000).toBeCloseTo(0.2, 1);
  expect([...new Array(200).keys()].filter((seed) => failures(1, seed)).length / 200).toBeCloseTo(
    0.2,
    1,
  );
});

test('each coin toss makes random-threshold fail in one execution of the chain on average', () => {
  const method = { kind: 'proof', trials: 200 } as const;
  const request = { n: 2, f: 1, failures: 'message-loss', validity: 'weak', method } as const;
  const { along, worst } = (refute(randomThreshold, request) as Refuted).trials!;
  expect([along.length, along.reduce((sum, it) => sum + it)]).toEqual([19, 200]);
  expect(along[worst.index]).toBe(Math.max(...along));
  expect(refute(randomThreshold, { ...request, rounds: 8 }).kind).toBe('too-slow');
});
