import { expect, test } from 'vitest';
import { BoundedCache } from '../../../src/support/collections/bounded-cache.js';

test('a full cache drops its old entries when a new one is added', () => {
  const cache = new BoundedCache<number, string>(2);
  expect([cache.set(1, 'a'), cache.set(2, 'b'), cache.get(1)]).toEqual(['a', 'b', 'a']);
  cache.set(3, 'c');
  expect([1, 2, 3].map((key) => cache.get(key))).toEqual([undefined, undefined, 'c']);
});
