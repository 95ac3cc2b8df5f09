import { expect, test } from 'vitest';
import { binomial } from '../../../src/support/collections/binomial.js';

test('each number of Pascal’s triangle is the sum of the two above it', () => {
  for (let n = 1; n < 40; n++) {
    expect([binomial(n, 0), binomial(n, n)]).toEqual([1n, 1n]);
    for (let k = 1; k < n; k++)
      expect(binomial(n, k)).toBe(binomial(n - 1, k - 1) + binomial(n - 1, k));
  }
});
