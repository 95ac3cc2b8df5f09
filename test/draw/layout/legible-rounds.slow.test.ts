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

law([chains, fc.nat(130), fc.integer({ min: 1, max: 12 }), looks, widths], { numRuns: draws(150) })(
  'in a strip, a round has 36 pt, and no bar touches its boundary and no cross an arrow',
  (chain, from, links, options, width) => {
    const strip = excerpt(chain, BigInt(from), BigInt(from + links));
    const table = runToEnd(composeExcerpt(strip, 'strip', options));
    const figure = layOutChain(table, { width, legend: false });

    expect(figure.width).toBeLessThanOrEqual((width ?? 900) + 0.01);
    expect(Math.min(...roundWidths(figure))).toBeGreaterThanOrEqual(36);
    expect(barClearance(figure)).toBeGreaterThan(1);
    expect(crossClearance(figure)).toBeGreaterThan(0);
  },
);

test('if the two executions of a link are below each other, its ≠ is inside the figure', () => {
  const link = excerpt(textbook({ n: 7, f: 5, rounds: 5 }), 299n, 300n);
  const table = runToEnd(composeExcerpt(link, 'link', {}));
  const figure = layOutChain(table, { width: 460, legend: false });

  const items = flattened(figure.items);
  const frames = items.flatMap((item) => (item.kind === 'box' && item.role === 'edge' ? item : []));
  const signs = items.flatMap((item) => (item.kind === 'line' && item.role === 'sign' ? item : []));
  expect(new Set(frames.map(({ at }) => at.y)).size).toBe(2);
  expect(signs).not.toEqual([]);
  expect(Math.max(...signs.map(({ to }) => to.x))).toBeLessThan(figure.width);
  expect(figure.width).toBeLessThanOrEqual(460.01);
});
