import { expect, test } from 'vitest';
import { runToEnd } from '../../../../../src/support/work.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import { earlyFloodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/early-floodset.js';
import { eig } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/eig.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { rotatingCoordinator } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/rotating-coordinator.js';
import { CONSENSUS } from '../../../../../src/topics/algorithms/algorithm/property.js';
import type {
  NotFound,
  Refutation,
  SystemSize,
} from '../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { provableSize } from '../../../../../src/topics/algorithms/analyses/plan/smaller-size.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import { mayFinish, stopWords } from '../../../../../src/topics/algorithms/report/refute/stop.js';
import { exhaustive } from '../../analyses/request.js';
import { exhausting } from './by-tables.js';

function searchedWith(work: number, algorithm: Algorithm, n: number, f: number) {
  const simulator = new Simulator(algorithm, { n, f, rounds: f + 1 }, undefined, {});
  return runToEnd(exhausting(simulator, CONSENSUS, { states: Number.POSITIVE_INFINITY, work }));
}

test('a search that hits its limit always stops at the same point, and says how far it got', () => {
  const [first, second] = [0, 1].map(() => searchedWith(100_000, eig, 5, 2));
  expect(first).toEqual(second);
  expect(first).toMatchObject({
    kind: 'limit',
    extent: {
      stop: {
        round: 2,
        statesByRound: [3, expect.any(Number)],
      },
    },
  });
});

test('with n=60, a search reports its limit instead of trying every ordering of an inbox', () => {
  expect(searchedWith(100_000, floodset, 60, 1)).toMatchObject({
    kind: 'limit',
    extent: { isAnonymous: true },
  });
});

test('symmetry reduction still applies when an inbox has very many orderings', () => {
  expect(refute(floodset, exhaustive(15, 1))).toMatchObject({
    kind: 'proven',
    coverage: { isAnonymous: true },
  });
});

test('the number of states for the rotating coordinator grows quadratically', () => {
  const found = refute(rotatingCoordinator, exhaustive(30, 28));
  if (found.kind !== 'proven' || found.coverage.kind !== 'merged') throw new Error(found.kind);
  expect(found.coverage.states).toBeLessThan(30 * 30);
  expect(found.coverage.mostMessages).toBe(29 * 29);
});

test('a bug in a failure-free execution is found even if the full search is too large', () => {
  const slipping: Algorithm = {
    ...earlyFloodset,
    decide: (state) => ((state as { round: number }).round === 0 ? undefined : 0),
  };
  const simulator = new Simulator(slipping, { n: 9, f: 7, rounds: 8 }, undefined, {});
  const found = runToEnd(
    exhausting(simulator, CONSENSUS, { states: Number.POSITIVE_INFINITY, work: 5e6 }),
  );
  expect(found).toMatchObject({ counterexample: { execution: { crashes: [] } } });
});

test.each([
  [
    'raises f first, and then n',
    'crash',
    ({ n, f }: SystemSize) => (n + f <= 7 ? 'proven' : 'not-found'),
    { n: 5, f: 2 },
  ],
  [
    'skips sizes at which the algorithm is wrong',
    'byzantine',
    ({ n, f }: SystemSize) => (n <= 4 * f ? 'refuted' : n < 7 ? 'proven' : 'not-found'),
    { n: 6, f: 1 },
  ],
  ['finds nothing if no size is complete', 'crash', () => 'not-found', undefined],
])('the search for a smaller n and f that can be proven %s', (_, failures, kindAt, expected) => {
  const model = { n: 9, f: 4, rounds: 5, ...(failures === 'byzantine' && { adversary: failures }) };
  // biome-ignore lint/correctness/useYield: it stands for a search
  const judge = function* (size: SystemSize) {
    return { kind: kindAt(size) } as Refutation;
  };
  expect(runToEnd(provableSize(model, judge))).toEqual(expected);
});

test('if no size is small enough, the suggestion has fewer input values', () => {
  // biome-ignore lint/correctness/useYield: it stands for a search
  const judge = function* ({ values }: SystemSize) {
    return { kind: values === 2 ? 'proven' : 'not-found' } as Refutation;
  };
  const model = { n: 5, f: 1, rounds: 4, values: 4 };
  const provable = runToEnd(provableSize(model, judge));
  const looked = { kind: 'merged', stop: { round: 2, statesByRound: [], seconds: 20 } };
  const words = stopWords({ model, looked, provable } as unknown as NotFound);
  expect(words.at(-1)).toContain('Try -n 5 -f 1 --values 2,');
});

test.each([
  [4.4, true, 'about 4 times as long, or more'],
  [12_345, false, 'about 10,000 times as long, so this size is out of reach'],
  [undefined, false, 'probably out of reach'],
])(
  'a stopped search says whether finishing is feasible if that would take %s times as long',
  (factor, isFeasible, words) => {
    const stop = { round: 2, statesByRound: [3, 1200], seconds: 20, factor };
    const notFound = {
      model: { rounds: 3 },
      looked: { kind: 'merged', stop },
      provable: { n: 4, f: 1 },
    } as unknown as NotFound;
    expect(stopWords(notFound)).toEqual([
      'The search stopped in round 2 of 3. Number of states: 3 at the start, 1,200 after round 1.',
      expect.stringContaining(words),
      expect.stringContaining('-n 4 -f 1'),
    ]);
    expect(mayFinish(notFound)).toBe(isFeasible);
  },
);
