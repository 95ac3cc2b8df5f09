import { expect, test } from 'vitest';
import { IntList } from '../../../src/support/collections/int-list.js';

test('a list keeps its numbers while it grows', () => {
  const [list, plain] = [new IntList(), Array.from({ length: 5000 }, (_, i) => i * i - 7)];
  for (const number of plain) list.push(number);
  list.set(4000, -1);
  expect(list.size).toBe(5000);
  expect(plain.map((_, i) => list.at(i))).toEqual(plain.with(4000, -1));
});
