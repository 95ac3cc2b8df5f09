import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Algorithm } from '../../../../src/topics/algorithms/algorithm/algorithm.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { ownValue } from '../../../../src/topics/algorithms/algorithm/bundled/incorrect/own-value.js';
import { waitsForAll } from '../../../../src/topics/algorithms/algorithm/bundled/incorrect/waits-for-all.js';
import { VALIDITIES } from '../../../../src/topics/algorithms/algorithm/property.js';
import type { Request } from '../../../../src/topics/algorithms/analyses/plan/request.js';
import { refute } from '../../../../src/topics/algorithms/analyses/refute.js';
import { replay } from '../../../../src/topics/algorithms/analyses/replay.js';
import { draws, largest, slowLaw, slowTest } from '../../../law.js';
import { x } from '../../../notation.js';
import { aDraw, asModule, drawn } from './drawn.js';

/** Small requests, also those that are settled before the algorithm begins. */
const aRequest: fc.Arbitrary<Request> = fc
  .record({ n: fc.integer({ min: 1, max: 4 }), rounds: fc.integer({ min: 0, max: 2 }) })
  .chain(({ n, rounds }) =>
    fc.record(
      {
        n: fc.constant(n),
        rounds: fc.constant(rounds),
        f: fc.integer({ min: 0, max: Math.min(n, 2) }),
        agreement: fc.integer({ min: 1, max: 4 }),
        values: fc.integer({ min: 2, max: 3 }),
        validity: fc.constantFrom(...VALIDITIES),
      },
      { requiredKeys: ['n', 'f', 'rounds'] },
    ),
  );

slowLaw([aRequest, aDraw], { numRuns: draws(60) })(
  'the default method gives the same verdict as the exhaustive search',
  (request, draw) => {
    for (const algorithm of [ownValue, floodset, asModule(drawn(draw), request.rounds!)]) {
      const all = refute(algorithm, { ...request, method: { kind: 'exhaustive' } });
      expect(refute(algorithm, request).kind).toBe(all.kind);
    }
  },
);

test('if the lower-bound proof does not apply, all executions are searched', () => {
  expect(refute(floodset, { n: 4, f: 2 })).toMatchObject({
    kind: 'proven',
    notByProof:
      'FloodSet takes 3 rounds for n=4, f=2 and the theorem covers at most min(f, n−2) = 2',
  });
  const stubborn = { ...floodset, decide: () => undefined };
  expect(refute(stubborn, { n: 4, f: 2 })).toMatchObject({
    kind: 'refuted',
    found: { method: 'exhaustive' },
    counterexample: { violation: { property: 'termination' } },
  });
  const throwing = {
    ...floodset,
    receive(): never {
      throw new Error('not written yet');
    },
  };
  expect(refute(throwing, { n: 4, f: 2 })).toMatchObject({
    kind: 'faulty',
    fault: { code: 'algorithm.threw' },
  });
});

test('with only two values, any algorithm with validity solves 2-set agreement', () => {
  const request = { n: 3, f: 1, rounds: 0, agreement: 2, values: 2 };
  expect(refute(ownValue, request)).toMatchObject({
    kind: 'proven',
    notByProof: 'there are only 2 values, and agreement allows 2 different decisions',
  });
});

test('refute says so if the k-set agreement lower-bound proof is too large to build', () => {
  const request = { n: 32, f: 2, rounds: 1, agreement: 2, method: { kind: 'proof' } } as const;
  expect(refute(floodset, request)).toHaveProperty('because', expect.stringContaining('too large'));
});

test('a bug found in trial runs is reported even if the full search then hits its limit', () => {
  const method = { kind: 'exhaustive', limit: 1 } as const;
  expect(refute(ownValue, { n: 3, f: 1, method }).kind).toBe('refuted');
});

test.each(largest(32))(
  'with n=%i, the k-set agreement proof is too large, so a search refutes FloodSet',
  (n) => {
    const request = { n, f: 2, rounds: 1, agreement: 2 };
    expect(refute(floodset, request)).toMatchObject({
      kind: 'refuted',
      notByProof: 'the proof is too large (n=32 exceeds the limit of 31 processes)',
    });
  },
);

test.each(['init', 'send', 'receive', 'decide'] as const)(
  'an async %s is a mistake in the module, and refutes nothing',
  (name) => {
    const algorithm: Algorithm = { ...floodset, [name]: async () => Promise.reject(new Error()) };
    const fault = { code: 'algorithm.async', call: { function: name } };
    for (const method of [undefined, { kind: 'exhaustive' }, { kind: 'random' }] as const)
      expect(refute(algorithm, { n: 4, f: 2, ...(method && { method }) })).toMatchObject({ fault });
    expect(replay(algorithm, x('000'), { f: 1 })).toMatchObject({ fault });
  },
);

test('an async rounds function is reported as an error in the algorithm', () => {
  const algorithm = { ...floodset, rounds: async () => 2 } as unknown as Algorithm;
  expect(refute(algorithm, { n: 4, f: 2 })).toMatchObject({
    fault: { code: 'algorithm.rounds', found: 'a promise instead of a value' },
  });
});

slowTest.each(['exhaustive', 'random'] as const)(
  'the %s search finds the smallest failing size that the algorithm supports',
  (kind) => {
    const request = { n: 4, f: 2, method: { kind }, smallest: true };
    expect(refute(waitsForAll, request)).toMatchObject({ smallest: { model: { n: 2, f: 1 } } });
    expect(refute({ ...waitsForAll, supportsSize: (n) => n > 3 }, request)).toMatchObject({
      smallest: { model: { n: 4, f: 1 } },
      unsettled: [],
    });
  },
);
