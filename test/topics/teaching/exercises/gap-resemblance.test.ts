import { expect, test } from 'vitest';
import { bridgesGap } from '../../../../src/topics/teaching/exercises/gap-resemblance.js';
import { x } from '../../../notation.js';

const MODEL = { n: 4, f: 1, rounds: 1 };
const GAP = [x('0000'), x('0000 p0@1:p1')] as const;

test.each([
  ['the solution itself', true, ['0000', '0000 p0@1-p3', '0000 p0@1:p1']],
  ['it with other processes and inputs', true, ['1010', '1010 p2@1-p0', '1010 p2@1:p3']],
  ['it backwards', true, ['0000 p1@1:p0', '0000 p1@1-p3', '0000']],
  ['only the two ends', false, ['0000', '0000 p0@1:p1']],
  ['the ends with an invalid link between them', false, ['0000', '1111', '0000 p0@1:p1']],
  ['a way across another gap', false, ['0000 p0@1-p3', '0000 p0@1:p1', '0000 p0@1']],
])('whether %s bridges a gap is %s', (_, expected, shown) => {
  expect(bridgesGap(MODEL, GAP, shown.map(x))).toBe(expected);
});
