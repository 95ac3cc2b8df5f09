import { expect, test } from 'vitest';
import { Interner } from '../../../src/support/collections/interner.js';

test('equal items get the same number, assigned in order of first appearance', () => {
  const words = new Interner<string>((word) => word.toLowerCase());
  expect(['b', 'A', 'B', 'c', 'a'].map((word) => words.numberOf(word))).toEqual([0, 1, 0, 2, 1]);
  expect([words.size, words.item(1)]).toEqual([3, 'A']);
  expect(() => words.item(3)).toThrow(RangeError);
});
