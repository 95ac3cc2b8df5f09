import { expect, test } from 'vitest';
import type {
  Algorithm,
  AnyAlgorithm,
} from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import type { Judgement } from '../../../../../src/topics/algorithms/analyses/plan/refutation.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../../src/topics/algorithms/analyses/replay.js';
import { readingWords } from '../../../../../src/topics/algorithms/report/refute/reading.js';
import { slowTest } from '../../../../law.js';

/** p0 sends its input once. `decide` gets that message, or undefined. */
function announcing(decide: (heard: unknown) => unknown): AnyAlgorithm {
  const algorithm: Algorithm<{ heard: unknown }, unknown, unknown> = {
    name: 'announcing',
    rounds: () => 1,
    init: (p, _n, _f, input) => ({ heard: p === 0 ? input : undefined }),
    send: ({ heard }) => heard,
    receive: (state, _, [first]) => (first?.from === 0 ? { heard: first.message } : state),
    decide: ({ heard }) => decide(heard),
  };
  return algorithm;
}

const BROADCAST = { n: 3, f: 1, validity: 'sender', properties: ['validity'] } as const;
const ONES = { inputs: [1, 1, 1], crashes: [] };
const booleans = announcing((heard) => heard === 1);

slowTest('booleans count as numbers in a search and in a single run', () => {
  const found = refute(booleans, BROADCAST) as Judgement;
  expect([found.kind, ...readingWords(found)].join()).toMatch(/^proven.*false count as 1 and 0/);
  expect(replay(booleans, ONES, BROADCAST)).toMatchObject({ violations: [] });
});

test.each(['crash', 'send-omission', 'byzantine'] as const)(
  'booleans are not numbers if a number is decided only after a failure (%s)',
  (failures) => {
    const mixed = announcing((heard) => (heard === undefined ? 0 : heard === 1));
    const setting = { ...BROADCAST, failures };
    const found = refute(mixed, setting) as Judgement;
    expect([found.kind, ...readingWords(found)].join()).toMatch(/^refuted.*also decides numbers/);
    expect(replay(mixed, ONES, setting)).toMatchObject({ violations: [{ value: true }] });
  },
);

test('a custom property still receives the booleans', () => {
  const algorithm: AnyAlgorithm = {
    ...booleans,
    properties: { raw: ({ decisions }) => decisions.every((it) => typeof it !== 'number') },
  };
  expect(refute(algorithm, { ...BROADCAST, properties: ['validity', 'raw'] }).kind).toBe('proven');
});

slowTest('the attack with malformed messages reads booleans as the proof did', () => {
  const found = refute(booleans, { ...BROADCAST, n: 4, failures: 'byzantine' });
  expect(found.kind).toBe('proven');
  expect(found).not.toHaveProperty('malformed');
});

test('null is a decision in a broadcast, as the verdict says, but not in consensus', () => {
  const algorithm = announcing((heard) => heard ?? null);
  const setting = { n: 3, f: 1, properties: ['termination'] };
  const found = refute(algorithm, { ...setting, validity: 'sender' }) as Judgement;
  expect([found.kind, ...readingWords(found)].join()).toMatch(/^proven.*null counts as a decision/);
  expect(refute(algorithm, setting).kind).toBe('refuted');
});

slowTest('with Byzantine failures, null is a decision unless it occurs without failures', () => {
  const setting = { n: 4, f: 1, failures: 'byzantine', properties: ['termination'] } as const;
  const afterFailure = announcing((heard) => heard ?? null);
  expect(refute(afterFailure, setting)).toMatchObject({ kind: 'proven', decidesNull: true });
  expect(refute({ ...afterFailure, early: true }, setting).kind).toBe('refuted');
});
