import fc from 'fast-check';
import { expect } from 'vitest';
import { fullSet, membersOf, sizeOf, subsetsOf } from '../../../src/support/collections/bits.js';
import { law } from '../../law.js';

const members = fc.uniqueArray(fc.nat(30), { maxLength: 8 });

law([members])('a bit set built from a list has that list’s size, members and subsets', (plain) => {
  const set = plain.reduce((bits, p) => bits | (1 << p), 0);
  expect(sizeOf(set)).toBe(plain.length);
  expect(membersOf(set)).toEqual([...plain].sort((a, b) => a - b));
  const subsets = subsetsOf(set);
  expect(new Set(subsets).size).toBe(2 ** plain.length);
  expect([subsets[0], subsets.at(-1)]).toEqual([set, 0]);
  expect(subsets.every((subset) => (subset & ~set) === 0)).toBe(true);
});

law([fc.integer({ min: 0, max: 31 })])('the set of all n processes is p0 to p(n−1)', (n) => {
  expect(membersOf(fullSet(n))).toEqual(Array.from({ length: n }, (_, p) => p));
});
