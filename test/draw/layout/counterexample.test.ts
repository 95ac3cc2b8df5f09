import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { BoxItem, LineItem } from '../../../src/draw/layout/figure.js';
import { layOutPicture } from '../../../src/draw/layout/lay-out-picture.js';
import { arrowHead } from '../../../src/draw/layout/plane.js';
import { executionFigure } from '../../../src/report/refute/figure.js';
import { flattened } from '../any-diagram.js';

/** p0 forges these texts for all others in round 2, and they disagree. */
function figureOf(texts: readonly string[], width: number) {
  const n = texts.length + 1;
  const peers = texts.map((_, i) => i + 1);
  const forged = Object.fromEntries(peers.map((to) => [to, texts[to - 1]!]));
  const omissions = [{ kind: 'send', process: 0, round: 2, peers, forged } as const];
  const execution = { inputs: Array<number>(n).fill(1), crashes: [], omissions };
  const all = [0, ...peers];
  const sent = [1, 2].flatMap((round) =>
    all.flatMap((from) =>
      all.flatMap((to) => (to === from ? [] : { from, to, round, text: forged[to] ?? '1' })),
    ),
  );
  const picture = executionFigure({
    algorithm: 'test',
    model: { n, f: 1, rounds: 2 },
    problem: { properties: ['agreement'], agreement: 1, validity: 'unanimous' },
    outcome: { execution, decisions: all.map((p) => (p ? { value: p % 2, round: 2 } : undefined)) },
    violation: { property: 'agreement', processes: [1, 2] },
    sent,
  });
  return flattened(layOutPicture(picture, { legend: false, width }).items);
}

test('no forged label and no frame of a decision covers an arrowhead', () => {
  const text = fc.stringMatching(/^[01,[\]]{1,12}$/);
  fc.assert(
    fc.property(
      fc.array(text, { minLength: 2, maxLength: 6 }),
      fc.integer({ min: 250, max: 900 }),
      (texts, room) => {
        const items = figureOf(texts, room);
        const frames = items.filter(
          (it): it is BoxItem => it.kind === 'box' && it.role === 'change',
        );
        expect(frames).toHaveLength(texts.length + 2);
        const arrows = items.filter((it): it is LineItem => it.kind === 'line' && it.head);
        for (const { x, y } of arrows.flatMap((arrow) => arrowHead(arrow, 1)))
          for (const { at, width, height } of frames)
            expect(Math.abs(x - at.x) > width / 2 || Math.abs(y - at.y) > height / 2).toBe(true);
      },
    ),
  );
});

test('a counterexample is narrowed to fit a column, so that its path is not split', () => {
  const names = figureOf(['[0,1]', '[1,1]'], 460).filter(
    (it) => it.kind === 'text' && it.role === 'process',
  );
  expect(names).toHaveLength(3);
});
