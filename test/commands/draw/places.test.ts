import { expect, test } from 'vitest';
import { extentUpTo, resolvePlace } from '../../../src/commands/draw/places.js';

test.each([
  ['101', 2, 'inputs'],
  ['102', 2, 'index'],
  ['102', 3, 'inputs'],
  ['103', 3, 'index'],
] as const)(
  'past the end of a chain, %s with %i values means the %s',
  (digits, values, meaning) => {
    const place = { index: BigInt(digits), inputs: digits };
    const chain = extentUpTo(15n, { n: 3, f: 1, rounds: 1, values });
    expect(resolvePlace(place, chain)).toBe(place[meaning]);
  },
);
