import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import type { Refuted } from '../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { slowTest } from '../../../../law.js';

type Minimum = Algorithm<{ low: number; round: number }, number | null>;

const minimum: Minimum = {
  name: 'minimum',
  rounds: () => 2,
  init: (_p, _n, _f, low) => ({ low, round: 0 }),
  send: ({ low }) => low,
  receive: ({ low }, round, inbox) => ({
    low: Math.min(low, ...inbox.map((it) => Number(it.message))),
    round,
  }),
  decide: ({ low }) => low,
};

const decidingIn = (due: number): Minimum => ({
  ...minimum,
  decide: ({ low, round }) => (round < due ? undefined : low),
});

const causesFor = (algorithm: Minimum) =>
  (refute(algorithm, { n: 3, f: 1, explain: true }) as Refuted).causes!.join('\n');

test('a counterexample says that it delivers the message null', () => {
  expect(causesFor({ ...minimum, send: () => null })).toContain('message null from p1 in round 1');
  expect(causesFor(decidingIn(3))).not.toContain('null');
});

test('one more round is suggested only if it helps', () => {
  expect(causesFor(decidingIn(3))).toContain('would decide by round 3');
  expect(causesFor(decidingIn(4))).not.toContain('more round');
});

slowTest('an estimate that changes is not reported as an early decision', () => {
  const request = { n: 3, f: 1, rounds: 3, uniform: true };
  expect(refute(minimum, request)).toMatchObject({ uncounted: undefined });
  expect(refute(decidingIn(2), request)).toMatchObject({ uncounted: { answer: { round: 2 } } });
});
