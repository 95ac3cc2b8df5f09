import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertLaw, premise } from './law.js';

const FEW = { numRuns: 2, seed: 1 };

test('a law draws extra inputs until its premise is met', async () => {
  let count = 0;
  await assertLaw([fc.nat()], () => void premise(++count % 50 === 0), FEW);
  expect(count).toBe(100);
});

test('a law fails if its premise is never met', async () => {
  await expect(assertLaw([fc.nat()], () => void premise(false), FEW)).rejects.toThrow(
    'too many pre-condition failures',
  );
});

test('an input that misses the premise can still refute the law', async () => {
  await expect(assertLaw([fc.nat()], () => premise(false), FEW)).rejects.toThrow('Counterexample');
});
