import { expect, test } from 'vitest';
import type { Item, SimpleItem } from '../../../src/draw/layout/figure.js';
import { frames, pictureSlides } from '../../../src/draw/layout/slides.js';
import { tex } from '../../../src/draw/render/tex.js';
import { chainSlides } from '../../../src/draw/table/table-slides.js';
import { chainTable } from '../../../src/report/figure-content/table/chain-table.js';
import { excerpt } from '../../../src/similarity/chain/excerpt.js';
import { textbook } from '../../../src/similarity/generate/textbook.js';
import { runToEnd } from '../../../src/support/work.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { PICTURES } from '../examples.js';

const stripOf = (n: number, f: number) =>
  runToEnd(chainTable(excerpt(textbook({ n, f, rounds: f }), 2n, 5n), {}));

const flat = (it: Item): SimpleItem[] => (it.kind === 'group' ? it.items.flatMap(flat) : [it]);

slowTest.each([409, 530])(
  'figures fit a slide %d units wide with a font size of at least 11',
  (width) => {
    const strips = [stripOf(3, 1), stripOf(5, 3), stripOf(10, 7), stripOf(20, 9)];
    const room = { width, height: 273 };
    const shows = [
      ...Object.values(PICTURES).map((it) => pictureSlides(it, room)),
      ...strips.map((it) => chainSlides(it, room, true)),
    ];
    for (const figure of shows.flat()) {
      const sizes = figure.items
        .flatMap(flat)
        .flatMap((it) => (it.kind === 'text' ? [it.size] : []));
      expect(Math.min(...sizes)).toBeGreaterThanOrEqual(11);
      expect(Math.max(figure.width / width, figure.height / 273), figure.title).toBeLessThan(1.001);
    }
  },
);

test('each link’s slide has the witness’s band', () => {
  expect(stripOf(4, 1).scenes!().rows.map(({ cells }) => cells[1]!.band)).toEqual([2, 1, 2]);
});

test.each([
  ['p_{i-1}', '$p_{i-1}$'],
  ['α^{i+1}_j', '$\\alpha_{j}^{i+1}$'],
  ['~p_0 ~p_i', '$\\sim_{p_{0}}$ $\\sim$$p_{i}$'],
  ['0110 p0@1-p2,p3 p1!2:p0: p2', '0110 p0@1{-}p2,p3 p1!2:p0: $p_{2}$'],
  ['n=4, n ≥ f+2.', '$n=4$, $n \\ge  f+2$.'],
  ['the first i inputs', 'the first $i$ inputs'],
  ['Ala i kot, i.e. conf=3', 'Ala i kot, i.e. conf=3'],
  ['a_name is_a_b x_1_y', 'a\\_name is\\_a\\_b x\\_1\\_y'],
  ['p_{\\bye}', 'p\\_\\{\\textbackslash{}bye\\}'],
])('the label %s is typeset in TeX as %s', (name, set) => {
  expect(tex(name)).toBe(set);
});

test.each(['chain', 'json', 'ndjson'])(
  'execution names in a %s file become diagram titles',
  async (format) => {
    const { stdout: stdin } = await sameview(`generate -n 3 -f 1 --names --format ${format}`);
    expect((await sameview('draw - --link 2', { stdin })).stdout).toContain('α_1^0 ~p2 α_2^0');
  },
);

test('a comment becomes an execution’s title, and its processes are not renumbered', async () => {
  const { stdout } = await sameview(['draw', '000 p1@1 # no p1@9!', '--first', '1']);
  expect(stdout).toMatch(/^ *no p1@9!\n *round 1\np1 /);
});

test('a chain’s two ends are drawn as connected (≈) only if every link is valid', async () => {
  const ends = (witness: string) =>
    sameview('draw - --ends', {
      stdin: `sameview/chain 1\nn=3 f=1 rounds=1\n000\n~${witness} 000 p0@1-p2\n~p2 000 p0@1\n`,
    });
  expect((await ends('p1')).stdout).toContain('≈');
  expect(await ends('p2')).toMatchObject({
    stdout: '',
    stderr: expect.stringContaining('link 1 is invalid'),
  });
});

test('the slides of a rollback show one step of the domino effect each', () => {
  expect(frames(PICTURES.rollback)).toEqual(PICTURES.rollback.cells);
});

test('a synchronous execution is one slide, and an asynchronous run appears step by step', () => {
  expect(frames(PICTURES.execution).length).toBe(1);
  const seen = frames(PICTURES.domino).map(({ diagram: { arrows, marks } }) => {
    return [...arrows, ...marks].filter((it) => !it.hidden).length;
  });
  const { arrows, marks } = PICTURES.domino.cells[0]!.diagram;
  expect(seen).toEqual([...new Set(seen)].sort((a, b) => a - b));
  expect(seen.at(-1)).toBe(arrows.length + marks.length);
});
