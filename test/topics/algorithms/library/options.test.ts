import { expect, test } from 'vitest';
import { bundled, refute, replay, valence } from '../../../../src/topics/algorithms/index.js';
import { expectCorrect } from '../../../../src/topics/algorithms/library/expect-correct.js';
import { slowTest } from '../../../law.js';

const floodset = bundled.get('floodset')!;
const SIZE = { n: 3, f: 1 };
const EXECUTION = { inputs: [1, 0, 0], crashes: [] };

const CALLS = {
  refute: async (algorithm = floodset, options = {}) => refute(algorithm, { ...SIZE, ...options }),
  replay: async (algorithm = floodset, options = {}) =>
    replay(algorithm, EXECUTION, { f: 1, ...options }),
  valence: async (algorithm = floodset, options = {}) =>
    valence(algorithm, { ...SIZE, ...options }),
  expectCorrect: (algorithm = floodset, options = {}) =>
    expectCorrect(algorithm, { ...SIZE, ...options }),
};

test.each<[string | object, object]>([
  ['commit', { validity: 'commit', uniform: true }],
  ['broadcast', { validity: 'sender' }],
  ['uniform-consensus', { validity: 'proposed', uniform: true }],
  [
    { validity: 'weak', deadline: [1] },
    { validity: 'weak', deadline: [1] },
  ],
])('the problem %j means the same as its parts', async (problem, parts) => {
  for (const call of [CALLS.refute, CALLS.replay, CALLS.valence])
    expect(await call(floodset, { problem })).toEqual(await call(floodset, parts));
});

test('the problem trb adds integrity', () => {
  expect(refute(floodset, { ...SIZE, problem: 'trb' })).toMatchObject({
    problem: { properties: ['agreement', 'validity', 'termination', 'trb-integrity'] },
  });
});

test('expectCorrect checks the problem that it is given', async () => {
  await expect(CALLS.expectCorrect(floodset, { problem: 'broadcast' })).rejects.toThrow(
    /violates validity/,
  );
});

test.each<[object, RegExp]>([
  [{ problem: 'homework 3' }, /problem cannot be 'homework 3'. It must be 'consensus'/],
  [{ problem: { title: 'Consensus' } }, /problem cannot be/],
  [{ problem: { validity: 'strong' } }, /validity cannot be 'strong'/],
  [{ problem: 'commit', validity: 'weak' }, /"commit" requires commit validity/],
  [{ validity: 'Weak' }, /validity cannot be 'Weak'/],
  [{ failures: 'omission' }, /failures cannot be/],
  [{ agreement: 0, values: 2 }, /agreement cannot be 0. It must be at least 1/],
  [{ coin: 1 }, /coin cannot be 1. It must be at least 0 and less than 1/],
  [{ trials: '5' }, /trials cannot be '5'. It must be a number/],
  [{ hashSeed: -1 }, /hashSeed cannot be -1. It must be at least 0/],
  [{ uniform: 'yes' }, /true or false/],
  [{ signatures: true }, /require failures: 'byzantine'/],
  [{ method: { kind: 'all' } }, /method cannot be/],
  [{ failure: 'byzantine' }, /unknown option "failure"; use failures/],
  [{ property: ['uniform'] }, /use properties/],
  [{ homework: 3 }, /unknown option "homework"/],
])('every function rejects %j', async (options, message) => {
  for (const call of Object.values(CALLS))
    await expect(call(floodset, options)).rejects.toMatchObject({
      name: 'CommandError',
      message: expect.stringMatching(message),
    });
});

test('only expectCorrect takes checks, so that none is dropped', async () => {
  await expect(CALLS.refute(floodset, { checks: [] })).rejects.toThrow('a field of the algorithm');
});

slowTest('one object, or a result’s model, can be passed to every function', async () => {
  const result = refute(floodset, { ...SIZE, problem: 'uniform-consensus' });
  const shared = { seed: 2, format: 'svg', failure: undefined, signal: null };
  for (const call of Object.values(CALLS))
    for (const options of [shared, Object(result).model])
      expect(await call(floodset, options)).not.toEqual(
        expect.objectContaining({ kind: 'faulty' }),
      );
});

slowTest('a field without an effect is an error in every function', async () => {
  const misspelt = { ...floodset, EARLY: true };
  for (const call of [CALLS.refute, CALLS.replay, CALLS.valence])
    expect(await call(misspelt)).toMatchObject({ fault: { code: 'algorithm.ignored' } });
  await expect(CALLS.expectCorrect(misspelt)).rejects.toThrow('early: true');
  expect(await CALLS.refute({ ...misspelt, early: false })).toMatchObject({ kind: 'proven' });
});

test('custom properties are checked unless some are selected', async () => {
  const strict = { ...floodset, properties: { never: () => false } };
  expect(await CALLS.refute(strict)).toMatchObject({ kind: 'refuted' });
  expect(await CALLS.refute(strict, { properties: ['agreement'] })).toMatchObject({
    kind: 'proven',
  });
});

test('an algorithm needs no name', async () => {
  const { name: _, ...nameless } = floodset;
  expect(await CALLS.refute(nameless as typeof floodset)).toMatchObject({
    kind: 'proven',
    algorithm: 'the algorithm',
  });
});
