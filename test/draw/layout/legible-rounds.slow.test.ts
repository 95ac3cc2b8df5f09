import fc from 'fast-check';
import { expect, test } from 'vitest';
import { flattened } from '../../../src/draw/layout/plane.js';
import { layOutChain } from '../../../src/draw/table/table-figure.js';
import { composeExcerpt } from '../../../src/report/figure-content/compose-excerpt.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { draws, law } from '../../law.js';
import { barClearance, crossClearance, roundWidths } from '../crowding.js';

const chains = fc
  .record({ f: fc.integer({ min: 2, max: 4 }), correct: fc.integer({ min: 2, max: 4 }) })
  .map(({ f, correct }) => textbook({ n: f + correct, f, rounds: f }));

const looks = fc.record({
  marks: fc.boolean(),
  messages: fc.constantFrom(undefined, 'all' as const),
});

const widths = fc.option(fc.integer({ min: 295, max: 900 }), { nil: undefined });

law([chains, fc.nat(130), fc.integer({ min: 2, max: 20 }), looks, widths], { numRuns: draws(150) })(
  'in a question, a round has 36 pt, and no bar touches its boundary and no cross an arrow',
  (chain, from, links, options, width) => {
    const strip = excerpt(chain, BigInt(from), BigInt(Math.min(148, from + links)));
    const table = runToEnd(composeExcerpt(strip, 'strip', { ...options, blankWitnesses: true }));
    const figure = layOutChain(table, { width, legend: false });

    expect(figure.width).toBeLessThanOrEqual((width ?? 900) + 0.01);
    expect(Math.min(...roundWidths(figure))).toBeGreaterThanOrEqual(36);
    expect(barClearance(figure)).toBeGreaterThan(1);
    expect(crossClearance(figure)).toBeGreaterThan(0);
  },
);

/** Lays out the first executions of the chain for two crashes in the width of an article. */
function stripUpTo(last: bigint) {
  const strip = excerpt(textbook({ n: 4, f: 2, rounds: 2 }), 0n, last);
  return layOutChain(runToEnd(composeExcerpt(strip, 'strip', {})), { width: 460, legend: true });
}

test('wider rounds do not break a strip inside a detour, or move it onto a second page', () => {
  const figure = stripUpTo(19n);
  const frames = flattened(figure.items).flatMap((item) =>
    item.kind === 'box' && item.role === 'edge' ? item.at.y : [],
  );

  const lineLengths = [...new Set(frames)].map((y) => frames.filter((top) => top === y).length);
  expect(lineLengths).toEqual([4, 6, 6, 6, 2]);
  expect(figure.height).toBeLessThan(733);
});

test('a strip whose rows have room for them gets rounds of 36 pt', () => {
  const strip = excerpt(textbook({ n: 4, f: 2, rounds: 2 }), 0n, 19n);
  const table = runToEnd(composeExcerpt(strip, 'strip', {}));
  const figure = layOutChain(table, { width: 790, legend: false });

  expect(Math.min(...roundWidths(figure))).toBeGreaterThanOrEqual(36);
});

test('if the two executions of a link are below each other, its ≠ is inside the figure', () => {
  const link = excerpt(textbook({ n: 7, f: 5, rounds: 5 }), 299n, 300n);
  const table = runToEnd(composeExcerpt(link, 'link', {}));
  const figure = layOutChain(table, { width: 220, legend: false });

  const items = flattened(figure.items);
  const frames = items.flatMap((item) => (item.kind === 'box' && item.role === 'edge' ? item : []));
  const signs = items.flatMap((item) => (item.kind === 'line' && item.role === 'sign' ? item : []));
  expect(new Set(frames.map(({ at }) => at.y)).size).toBe(2);
  expect(signs).not.toEqual([]);
  expect(Math.max(...signs.map(({ to }) => to.x))).toBeLessThan(figure.width);
  expect(figure.width).toBeLessThanOrEqual(220.01);
});
