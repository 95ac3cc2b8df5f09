import { expect, test } from 'vitest';
import { shellOf, shellWord } from '../../../../src/support/text/shell.js';
import { eig } from '../../../../src/topics/algorithms/algorithm/bundled/crash/eig.js';
import { floodset } from '../../../../src/topics/algorithms/algorithm/bundled/crash/floodset.js';
import {
  always,
  expectCorrect,
  NotCorrect,
  sometimes,
} from '../../../../src/topics/algorithms/testing.js';
import { slowTest } from '../../../law.js';

slowTest('a correct algorithm passes, whether given as an object or as a file URL', async () => {
  await expectCorrect(floodset, { n: 4, f: 2 });
  const url = new URL('../analyses/literature/ring.cjs', import.meta.url);
  await expectCorrect(url, { n: 3, f: 0 });
});

slowTest('an incorrect algorithm fails with a diagram of the counterexample', async () => {
  const failure = await expectCorrect(floodset, { n: 4, f: 2, rounds: 2 }).catch((it) => it);
  expect(failure).toBeInstanceOf(NotCorrect);
  expect(failure.refutation.kind).toBe('refuted');
  expect(failure.message.split('\n')).toEqual(
    expect.arrayContaining([
      '  0111 p0@1:p1 p1@2:p3',
      '  agreement: p2 decides 1 and p3 decides 0, and both are correct.',
    ]),
  );
});

test('an algorithm that cannot be checked fails with the reason', async () => {
  const broken = { ...floodset, rounds: () => -1 };
  await expect(expectCorrect(broken, { n: 4, f: 2 })).rejects.toThrow(
    'algorithm.rounds: rounds(n, f) returned -1',
  );
});

slowTest('only the export that a URL names is checked', async () => {
  const url = new URL('../isolation/modules/number%231.mjs', import.meta.url);
  const size = { n: 2, f: 1 };
  await expect(expectCorrect(new URL('#two', url), size)).rejects.toThrow('refuted: number two');
  await expect(expectCorrect(`${url}#none`, size)).rejects.toThrow('has no export named "none"');
});

test('the error contains an execution that reproduces the failure', async () => {
  const asked = { n: 3, f: 1, rounds: 1 };
  const failure = await expectCorrect('floodset', asked).catch((it) => it);
  const { counterexample: execution, picture } = failure;
  expect(failure.again).toBe(
    `npx sameview run floodset ${shellWord(execution, shellOf(process.env))} -f 1 -r 1 --trace`,
  );
  await expect(expectCorrect(floodset, { ...asked, execution })).rejects.toThrow(picture);
  await expectCorrect(floodset, { ...asked, execution: '011' });
});

test('an inconclusive search passes only with acceptUnproven or the random method', async () => {
  const asked = { n: 3, f: 1, limit: 5 };
  await expect(expectCorrect(floodset, asked)).rejects.toThrow(
    'as far as the search got (5 states)',
  );
  await expectCorrect(floodset, { ...asked, acceptUnproven: true });
  await expectCorrect(floodset, { ...asked, method: 'random' });
  const checks = [sometimes('never', () => false)];
  await expect(
    expectCorrect(floodset, { ...asked, method: 'random', seed: 7, checks }),
  ).rejects.toThrow(/seed 7.*reaches "never"/s);
});

test('custom checks also apply to a bundled algorithm given by name', async () => {
  const checks = [always(({ round }) => round < 2)];
  await expect(expectCorrect('floodset', { n: 3, f: 1, checks })).rejects.toThrow('after round 2');
});

test.each([eig, 'eig'])('an AbortSignal stops a long search (%#)', async (algorithm) => {
  const signal = AbortSignal.timeout(50);
  await expect(
    expectCorrect(algorithm, { n: 4, f: 2, method: 'random', limit: 1e12, signal }),
  ).rejects.toThrow('aborted');
});

slowTest('an infinite loop in an algorithm passed as an object times out', async () => {
  const decide = () => {
    for (;;);
  };
  await expect(
    expectCorrect({ ...floodset, decide }, { n: 3, f: 1, timeout: 200 }),
  ).rejects.toThrow('algorithm.time');
});
