import fc from 'fast-check';
import { expect, test } from 'vitest';
import { assertLaw, premise, rotated, shuffled } from './law.js';

const FEW = { numRuns: 2, seed: 1 };

test('any three consecutive cases cover three rotated variants', () => {
  const variants = [7, 8, 9].flatMap((index) => rotated(['a', 'b', 'c'], index));
  expect(new Set(variants)).toEqual(new Set('abc'));
});

test('shuffling changes the order of the cases, and keeps each of them whole', () => {
  const cases = Array.from({ length: 30 }, (_, i) => [i]);
  const mixed = shuffled(cases);
  expect(mixed).not.toEqual(cases);
  expect(mixed.toSorted((a, b) => Number(a) - Number(b))).toEqual(cases);
});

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
