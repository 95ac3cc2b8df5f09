import fc from 'fast-check';
import { expect } from 'vitest';
import { ascending, boundsOf, intersection } from '../../../src/model/notation/region.js';
import { draws, law } from '../../law.js';

const VALUES = [0, 1, 2, 3, 4, 5, 6, 7, 8];
const POINTS = VALUES.flatMap((i) => VALUES.flatMap((j) => VALUES.map((k) => ({ i, j, k }))));

const factor = fc.integer({ min: -2, max: 2 });
const sum = fc.record({ i: factor, j: factor, k: factor, 1: fc.integer({ min: -9, max: 9 }) });

/** Each inner list is a union, of which one sum must be at least 0. */
const conditions = fc.array(fc.array(sum, { minLength: 1, maxLength: 3 }), { maxLength: 5 });

law([conditions], { numRuns: draws(300) })('the bounds of a letter cover all solutions', (all) => {
  const box = ['i', 'j', 'k'].map((it) => ascending(0, { [it]: 1 }, 8));
  const unions = all.map((sums) => sums.flatMap((it) => ascending(0, it)));
  const [least, greatest] = boundsOf('i', intersection([...box, ...unions], {}));
  const solutions = POINTS.filter(({ i, j, k }) =>
    all.every((sums) => sums.some((it) => it.i * i + it.j * j + it.k * k + it[1] >= 0)),
  );
  expect(solutions.filter(({ i }) => i < least || i > greatest)).toEqual([]);
  expect(greatest).toBeLessThanOrEqual(8);
});
