import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import type { Item, Point, SimpleItem } from '../../../src/draw/layout/figure.js';
import { layOutPicture } from '../../../src/draw/layout/lay-out-picture.js';
import { moved } from '../../../src/draw/layout/plane.js';
import type { LevelCell } from '../../../src/draw/levels/proof-levels.js';
import { ProofLevel } from '../../../src/proof/levels/level.js';
import { chainPicture } from '../../../src/report/figure-content/chain-picture.js';
import { levelsPicture } from '../../../src/report/figure-content/levels-picture.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';

const messagesIn = ({ diagram }: LevelCell): readonly string[] =>
  diagram.arrows.map(({ from, to }) => `${from.row} ${to.row} ${from.column}`);

test.each([undefined, 'silenced'] as const)(
  'with the messages %s, no level hides one that a level above draws for the same execution',
  (messages) => {
    const whole = new ProofLevel(textbook({ n: 4, f: 2, rounds: 2 }));
    for (const link of [whole.deepest, whole.link(1n), whole.link(20n), whole.link(100n)]) {
      const above = new Map<string, readonly string[]>();
      for (const cell of levelsPicture(link, { messages }).rows.flatMap((it) => it.cells)) {
        const drawn = messagesIn(cell);
        expect(drawn).toEqual(expect.arrayContaining([...(above.get(cell.notation) ?? [])]));
        above.set(cell.notation, drawn);
      }
    }
  },
);

/** Each item of a figure, with the origin of its coordinates. */
function placed(items: readonly Item[], origin: Point): readonly [SimpleItem, Point][] {
  return items.flatMap((it) =>
    it.kind === 'group' ? placed(it.items, moved(origin, it.at.x, it.at.y)) : [[it, origin]],
  );
}

test.each([460, 900])('at a width of %i, no change ends in the band of a witness', (width) => {
  const steps = excerpt(textbook({ n: 4, f: 1, rounds: 1 }), 0n, 14n);
  const picture = runToEnd(chainPicture(steps, 'strip'));
  const items = placed(layOutPicture(picture, { width, legend: false }).items, { x: 0, y: 0 });
  const bands = items.flatMap(([it, { x, y }]) =>
    it.kind === 'box' && it.role === 'witness' ? { ...it, at: moved(it.at, x, y) } : [],
  );
  const changes = items.flatMap(([it, { x, y }]) =>
    it.emphasis === 'changed' ? moved(it.kind === 'line' ? it.to : it.at, x, y) : [],
  );
  const isInBand = ({ x, y }: Point): boolean =>
    bands.some(
      (it) => Math.abs(x - it.at.x) < it.width / 2 && Math.abs(y - it.at.y) < it.height / 2,
    );
  expect(bands).toHaveLength(2 * 14);
  expect(changes.length).toBeGreaterThanOrEqual(14);
  expect(changes.filter(isInBand)).toEqual([]);
});

const GENERAL = readFileSync('examples/slides/general.chain', 'utf8');

const drawn = async (options: string, stdin = GENERAL): Promise<string> =>
  (await sameview(`draw - ${options}`, { stdin })).stdout;

test.each(['', '--link 3', '--format beamer', '--animate --format svg'])(
  'titles in i and j come with their values, with the options "%s"',
  async (options) => {
    expect(await drawn(options)).toMatch(/shown for n=5, i=2 and j=2/i);
  },
);

test('the levels give the values of the titles that they show', async () => {
  expect(await drawn('--levels --width 900')).toContain('shown for n=5');
});

test('no values are given if the rows have names, or if none fit all titles', async () => {
  expect(await drawn('')).toMatch(/shown for/i);
  expect(await drawn('--process-names a,b,c,d,e')).not.toMatch(/shown for/i);
  expect(await drawn('', GENERAL.replace('α_{j+1}^i', 'α_{j+2}^i'))).not.toMatch(/shown for/i);
});
