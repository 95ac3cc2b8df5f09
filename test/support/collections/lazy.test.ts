import { expect, test } from 'vitest';
import { LazyList } from '../../../src/support/collections/lazy.js';

test('an element is computed only once, when it is first read', () => {
  const made: number[] = [];
  const list = new LazyList(1000, (i) => {
    made.push(i);
    return i * i;
  });
  expect([list.length, list.at(999), list.at(3), list.at(999)]).toEqual([1000, 998001, 9, 998001]);
  expect(made).toEqual([999, 3]);
});
