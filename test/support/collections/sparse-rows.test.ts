import fc from 'fast-check';
import { expect } from 'vitest';
import { sparseRows } from '../../../src/support/collections/sparse-rows.js';
import { law } from '../../law.js';

const MAX = 6;
const pairs = fc.array(fc.tuple(fc.nat(MAX - 1), fc.nat()), { maxLength: 30 });

law([pairs])('each row holds its items in insertion order', (pairs) => {
  const { starts, items } = sparseRows(MAX, (put) => {
    for (const [row, item] of pairs) put(row, item);
  });
  const rows = Array.from({ length: MAX }, (_, row) => [
    ...items.subarray(starts[row], starts[row + 1]),
  ]);
  expect(rows).toEqual(
    rows.map((_, row) => pairs.filter((pair) => pair[0] === row).map(([, item]) => item)),
  );
  expect(items).toHaveLength(pairs.length);
});
