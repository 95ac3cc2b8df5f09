import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { expectCorrect } from '../../../../../src/app/library/testing/expect-correct.js';
import { floodset } from '../../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import { refute } from '../../../../../src/topics/algorithms/analyses/refute.js';

const SIZE = { n: 3, f: 1 };
let warnings: string[];
beforeEach(() => {
  warnings = [];
  vi.spyOn(process, 'emitWarning').mockImplementation((text) => void warnings.push(String(text)));
});
afterEach(() => void vi.restoreAllMocks());

test.each<[string | object, object]>([
  ['commit', { validity: 'commit', uniform: true }],
  ['broadcast', { validity: 'sender' }],
  ['uniform-consensus', { validity: 'proposed', uniform: true }],
  [
    { validity: 'weak', deadline: [1] },
    { validity: 'weak', deadline: [1] },
  ],
])('the problem %j means the same as its parts', (problem, parts) => {
  expect(refute(floodset, { ...SIZE, problem })).toEqual(refute(floodset, { ...SIZE, ...parts }));
  expect(warnings).toEqual([]);
});

test('expectCorrect checks the problem that it is given', async () => {
  await expect(expectCorrect(floodset, { ...SIZE, problem: 'broadcast' })).rejects.toThrow(
    /violates validity/,
  );
});

test.each<[object, RegExp]>([
  [{ problem: 'homework 3' }, /"problem" is ignored, because it is not "consensus"/],
  [{ problem: 'trb' }, /"problem" is ignored/],
  [{ problem: () => 0 }, /"problem" is ignored/],
  [{ problem: { title: 'Consensus' } }, /"problem" is ignored/],
  [{ problem: { validity: 'strong' } }, /its validity is not/],
  [{ problem: { validity: 'weak', deadline: [-1] } }, /its deadline/],
  [{ problem: 'commit', validity: 'weak' }, /contradicts "validity"/],
  [{ failure: 'byzantine' }, /"failure" is ignored; did you mean "failures"/],
  [{ property: ['uniform'] }, /did you mean "properties"/],
  [{ N: 9 }, /did you mean "n"/],
])('%j is ignored with one warning', async (options, warning) => {
  expect(refute(floodset, { ...SIZE, ...options }).kind).toBe('proven');
  await expectCorrect(floodset, { ...SIZE, ...options });
  expect(warnings).toEqual([expect.stringMatching(warning), warnings[0]]);
});

test("a program's own settings get no warning", async () => {
  const settings = { ...SIZE, seed: 2, title: 'a', k: 1, failure: undefined };
  await expectCorrect(floodset, settings);
  expect(warnings).toEqual([]);
});

test('an algorithm needs no name', () => {
  const { name: _, ...nameless } = floodset;
  expect(refute(nameless as typeof floodset, SIZE)).toMatchObject({
    kind: 'proven',
    algorithm: 'the algorithm',
  });
});
