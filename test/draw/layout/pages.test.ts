import { expect, test } from 'vitest';
import { stack } from '../../../src/draw/layout/arrange.js';
import { layOutPicture } from '../../../src/draw/layout/lay-out-picture.js';
import { asRows, rowsOf, unbrokenParts } from '../../../src/draw/layout/pages.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { PICTURES } from '../examples.js';

test('rows that arrows connect are one part, unless they are taller than a page', () => {
  const blocks = [10, 20, 30, 40].map((height) => ({ width: 1, height, items: [] }));
  const body = stack(
    asRows(blocks, (i) => i === 2),
    0,
    'left',
  );
  const rows = rowsOf({ ...body, title: '', description: '', stroke: 1 });
  const heights = (page: number) => unbrokenParts(rows, page).map((it) => it.height);
  expect(heights(50)).toEqual([10, 50, 40]);
  expect(heights(49)).toEqual([10, 20, 30, 40]);
});

test('a panel is tied to the one above if it continues a message', () => {
  const rows = rowsOf(layOutPicture(PICTURES.domino, { width: 160 }));
  const hasLetters = rows.map((it) => /"text":"[a-z]"/.test(JSON.stringify(it.items)));
  expect(rows.some((it) => it.isTied)).toBe(true);
  expect(rows.every((it, i) => !it.isTied || (hasLetters[i] && hasLetters[i - 1]))).toBe(true);
});

const picturesOf = async (line: string): Promise<number> =>
  (await sameview(`${line} --format tikz`)).stdout.match(/begin\{tikzpicture/g)!.length;

slowTest('a figure has several pictures only if it does not fit on one page', async () => {
  expect(await picturesOf('draw examples/slides/general.chain')).toBe(1);
  expect(await picturesOf('draw -n 4 -f 2 --strip 0..30')).toBeGreaterThan(1);
  expect(await picturesOf('draw examples/slides/general.chain --standalone')).toBe(1);
});

test('a tree that fits on a page is one picture, because its edges connect its rows', async () => {
  expect(await picturesOf('valence floodset -n 3 -f 1')).toBe(1);
});
