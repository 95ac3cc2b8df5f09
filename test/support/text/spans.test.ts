import fc from 'fast-check';
import { expect, test } from 'vitest';
import { abbreviatedNames, spansOf } from '../../../src/support/text/spans.js';
import { law, premise } from '../../law.js';

const range = (from: number, length: number): number[] =>
  Array.from({ length }, (_, i) => from + i);

const aRun = fc.record({
  from: fc.nat(60),
  length: fc.integer({ min: 1, max: 40 }),
  text: fc.constantFrom('a', 'b'),
});

/** Runs that may also continue each other, with the same text or another one. */
const someItems = fc.array(fc.tuple(aRun, fc.boolean()), { maxLength: 5 }).map((runs) => {
  const items: { number: number; text: string }[] = [];
  for (const [{ from, length, text }, continues] of runs) {
    const start = continues ? (items.at(-1)?.number ?? 0) + 1 : from;
    items.push(...range(start, length).map((number) => ({ number, text })));
  }
  return items;
});

law([someItems])('expanding the spans gives the full list, in its order', (items) => {
  const spans = spansOf(
    items,
    ({ number }) => number,
    ({ text }) => text,
  );
  premise(spans.length < items.length);

  const expanded = spans.flatMap(({ from, to, item }) =>
    range(from, to - from + 1).map((number) => ({ number, text: item.text })),
  );
  expect(expanded).toEqual(items);
});

test('a run of 20 processes is written out, and a run of 21 is abbreviated', () => {
  expect(abbreviatedNames(range(2, 20), {})).toEqual(range(2, 20).map((p) => `p${p}`));
  expect(abbreviatedNames([0, ...range(2, 21), 30], {})).toEqual(['p0', 'p2..p22', 'p30']);
});

test("an abbreviation uses the reader's names", () => {
  const processes = range(0, 26).map((p) => String.fromCharCode(65 + p));
  expect(abbreviatedNames(range(0, 26), { processes })).toEqual(['A..Z']);
  expect(abbreviatedNames(range(0, 26), { first: 1 })).toEqual(['p1..p26']);
});
