import { expect, test } from 'vitest';
import { forCopier } from '../../../../src/draw/layout/copier.js';
import { isCrossed } from '../../../../src/draw/layout/diagram/crossing.js';
import type { Figure, LineItem } from '../../../../src/draw/layout/figure.js';
import { lookOf } from '../../../../src/draw/layout/looks.js';
import { along, arrowHead, distance, flattened } from '../../../../src/draw/layout/plane.js';
import { layOutChain } from '../../../../src/draw/table/table-figure.js';
import { composeExcerpt } from '../../../../src/report/figure-content/compose-excerpt.js';
import { runToEnd } from '../../../../src/support/work.js';

/** A table with all messages, in which `sender` crashes and misses the last processes, or one. */
function table(n: number, rounds: number, sender: number): Figure {
  const others = [...Array(n).keys()].filter((process) => process !== sender);
  const reached = [
    ...others.map((_, kept) => others.slice(0, kept)),
    ...others.map((missed) => others.filter((process) => process !== missed)),
  ];
  const steps = reached.map((reaches, i) => ({
    execution: { inputs: Array(n).fill(0), crashes: [{ process: sender, round: 1, reaches }] },
    index: BigInt(i),
    name: undefined,
    witness: undefined,
  }));
  const excerpt = { model: { n, f: rounds, rounds }, steps };
  const content = runToEnd(composeExcerpt(excerpt, 'strip', { messages: 'all', marks: true }));
  return layOutChain(content, { width: 600, legend: false });
}

function linesOf({ items }: Figure): readonly LineItem[] {
  return flattened(items).filter((item) => item.kind === 'line');
}

/** Whether the outline of an arrow's head meets a bar, given the widths of their strokes. */
function touches(arrow: LineItem, bar: LineItem, stroke: number): boolean {
  const headStroke = (lookOf(arrow).width ?? 1) * stroke;
  const box = {
    at: along(bar.from, bar.to, 0.5),
    width: (lookOf(bar).width ?? 1) * stroke + headStroke,
    height: bar.to.y - bar.from.y + headStroke,
  };
  const corners = arrowHead(arrow, stroke);
  return corners.some((from) => corners.some((to) => isCrossed(box, { from, to })));
}

const SIZES = [
  { n: 3, rounds: 1 },
  { n: 4, rounds: 1 },
  { n: 4, rounds: 2 },
  { n: 5, rounds: 1 },
  { n: 6, rounds: 1 },
  { n: 8, rounds: 1 },
];

test.each(SIZES)('no arrowhead touches a bar with n=$n and rounds=$rounds', ({ n, rounds }) => {
  const figures = [0, 1, n - 1].map((sender) => table(n, rounds, sender));
  for (const figure of [...figures, ...figures.map(forCopier)]) {
    const lines = linesOf(figure);
    const bars = lines.filter(({ role }) => role === 'stop');
    expect(bars).not.toEqual([]);
    for (const bar of bars) {
      const nearby = lines.filter(({ head, to }) => head && distance(to, bar.to) < 40);
      expect(nearby.filter((arrow) => touches(arrow, bar, figure.stroke))).toEqual([]);
    }
  }
});

test.each(SIZES)('no lost message hides another with n=$n and rounds=$rounds', ({ n, rounds }) => {
  const slopeOf = ({ from, to }: LineItem): number => (to.y - from.y) / (to.x - from.x);
  const lines = linesOf(table(n, rounds, 0));
  const arrows = lines.filter(({ head }) => head);
  const slopeOfOneRow = Math.min(...arrows.map((arrow) => Math.abs(slopeOf(arrow))));
  const losses = lines.filter(({ role }) => role === 'lost');
  const messages = [...arrows, ...losses];

  for (const lost of losses) {
    const siblings = messages.filter(
      (line) => line !== lost && distance(line.from, lost.from) < 0.01,
    );
    for (const sibling of siblings) {
      expect(Math.abs(slopeOf(sibling) - slopeOf(lost))).toBeGreaterThan(0.4 * slopeOfOneRow);
    }
  }
});

test.each(SIZES)('a lost message is one straight line with n=$n and rounds=$rounds', (size) => {
  const lines = linesOf(table(size.n, size.rounds, 0));
  const bars = lines.filter(({ role }) => role === 'stop');
  const stops = bars.map(({ from, to }) => along(from, to, 0.5));

  for (const lost of lines.filter(({ role }) => role === 'lost')) {
    expect(stops.some((stop) => distance(stop, lost.to) < 0.01)).toBe(true);
  }
});
