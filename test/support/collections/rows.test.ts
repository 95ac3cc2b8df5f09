import fc from 'fast-check';
import { expect, test } from 'vitest';
import { Rows } from '../../../src/support/collections/rows.js';
import { law } from '../../law.js';

const someRows = fc.integer({ min: 1, max: 4 }).chain((width) =>
  fc.array(fc.array(fc.integer({ min: -2, max: 2 }), { minLength: width, maxLength: width }), {
    minLength: 1,
    maxLength: 60,
  }),
);

law([someRows])('equal rows get the same number, as in a Map keyed by row text', (rows) => {
  const [table, known] = [new Rows(rows[0]!.length), new Map<string, number>()];
  for (const row of rows) {
    expect(table.find(Int32Array.from(row))).toBe(known.get(row.join()));
    if (!known.has(row.join())) known.set(row.join(), known.size);
    expect(table.intern(Int32Array.from(row))).toBe(known.get(row.join()));
  }
  expect(table.size).toBe(known.size);
  for (const [text, number] of known) {
    expect(table.row(number).join()).toBe(text);
    expect(table.cell(number, 0)).toBe(Number(text.split(',')[0]));
  }
});

test.each([0, 5000])('a table with initial capacity %i finds all rows after growing', (room) => {
  const [table, count] = [new Rows(2), 10_000];
  const rowOf = (i: number) => Int32Array.of(i % 7, i);
  for (const _ of table.reserve(room));
  for (let i = 0; i < count; i++) table.intern(rowOf(i));
  const numbers = Array.from({ length: count }, (_, i) => table.find(rowOf(i)));
  expect(numbers).toEqual(Array.from({ length: count }, (_, i) => i));
});

test('reserve grows the table incrementally, and does nothing if there is enough room', () => {
  const table = new Rows(1);
  for (let i = 0; i < 40_000; i++) table.intern(Int32Array.of(i));
  expect([...table.reserve(40_000)].length).toBeGreaterThan(2);
  expect([...table.reserve(40_000)]).toEqual([]);
});
