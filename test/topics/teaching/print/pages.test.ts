import { expect, test } from 'vitest';
import type { Item } from '../../../../src/draw/layout/figure.js';
import { rowsOf } from '../../../../src/draw/layout/pages.js';
import { textbook } from '../../../../src/similarity/generate/textbook.js';
import { EXERCISE_NAMES } from '../../../../src/topics/teaching/exercise-types.js';
import { pagesOf, TEXT_HEIGHT } from '../../../../src/topics/teaching/print/pages.js';
import {
  type ScaledFigure,
  TEXT_WIDTH,
} from '../../../../src/topics/teaching/print/sheet-figure.js';
import { slowTest } from '../../../law.js';
import { worksheet } from '../one-size.js';

const ASKED = { isSolved: false, paper: 'letter' } as const;
const CENTIMETRE = 96 / 2.54;

function flat(items: readonly Item[]): readonly Item[] {
  return items.flatMap((it) => (it.kind === 'group' ? flat(it.items) : [it]));
}

function textsIn({ figure }: ScaledFigure, role: string) {
  return flat(figure.items).flatMap((it) => (it.kind === 'text' && it.role === role ? [it] : []));
}

slowTest.each([
  [3, 1, 'easy'],
  [4, 2, 'medium'],
  [6, 3, 'hard'],
] as const)('with n=%i and f=%i, %s figures fit, at one legible scale', (n, f, difficulty) => {
  const names = EXERCISE_NAMES.filter((it) => it !== 'rule');
  const sheet = worksheet({ n, f, rounds: f }, 7, { names, difficulty });
  const sizes = new Set<string>();
  for (const page of pagesOf(sheet, ASKED)) {
    const figures = page.flatMap((it) => it.figure ?? []);
    const height = figures.reduce((sum, it) => sum + it.figure.height * it.scale, 0);
    expect(height).toBeLessThan((TEXT_HEIGHT.letter / 10) * CENTIMETRE);
    for (const it of figures) {
      expect(it.figure.width * it.scale).toBeLessThan(TEXT_WIDTH + 0.01);
      const points = 0.75 * it.scale * textsIn(it, 'process')[0]!.size;
      expect(points, page[0]!.heading).toBeGreaterThanOrEqual(7);
      sizes.add(points.toFixed(8));
    }
  }
  expect(sizes.size).toBe(1);
});

test('the default worksheet has process lines 7.5 mm apart, and no lines next to its forms', () => {
  const sheet = worksheet({ n: 4, f: 1, rounds: 1 }, 7);
  const sections = pagesOf(sheet, { ...ASKED, paper: 'a4' }).flat();
  for (const drawn of sections.map((it) => it.figure!)) {
    const [first, second] = textsIn(drawn, 'process');
    expect((second!.at.y - first!.at.y) * drawn.scale).toBeGreaterThan(0.75 * CENTIMETRE);
  }
  for (const { room } of sections.slice(1)) expect(room).toBe(0);
});

test.each([6, 8])('with n=%i, a blank has its lines at least 6 mm apart', (n) => {
  const sheet = worksheet({ n, f: 1, rounds: 1 }, 7, { names: ['missing', 'continue'] });
  const figures = pagesOf(sheet, ASKED).flatMap((page) => page.flatMap((it) => it.figure ?? []));
  expect(figures.length).toBeGreaterThan(1);
  for (const drawn of figures) {
    const [first, second] = textsIn(drawn, 'process');
    expect((second!.at.y - first!.at.y) * drawn.scale).toBeGreaterThan(0.6 * CENTIMETRE);
  }
});

test.each([3, 4])('with n=%i, four executions of one round fill one row', (n) => {
  const sheet = worksheet({ n, f: 1, rounds: 1 }, 7, { names: ['witness'] });
  const { figure, scale } = pagesOf(sheet, ASKED)[0]![0]!.figure!;
  expect(rowsOf(figure)).toHaveLength(1);
  expect(figure.width * scale).toBeGreaterThan(0.9 * TEXT_WIDTH);
});

slowTest('a chain that needs several pages has both ends of each link on one page', () => {
  const chain = textbook({ n: 8, f: 3, rounds: 3 });
  const sheet = worksheet(chain.model, 7, { names: ['witness'], difficulty: 'hard' });
  const sections = pagesOf(sheet, ASKED).flat();
  expect(sections.at(-1)!.heading).toBe('1. Name the witnesses (continued)');
  expect(sections.filter((it) => it.file)).toEqual([sections.at(-1)]);
  const links = sections.flatMap(({ figure }) => {
    const names = textsIn(figure!, 'name').map((it) => it.text);
    // Each line starts with the last execution of the line above.
    return names.slice(1).flatMap((name, i) => (name === names[i] ? [] : `${names[i]} ${name}`));
  });
  expect(links).toEqual([1, 2, 3, 4, 5].map((i) => `γ_${i} γ_${i + 1}`));
});

test('questions that would leave no room for their diagram move to the next page', () => {
  const chain = textbook({ n: 8, f: 6, rounds: 6 });
  const sheet = worksheet(chain.model, 7, { names: ['view'], difficulty: 'hard', edition: 1 });
  const [first, second] = pagesOf(sheet, ASKED).flat();
  expect(first!.figure!.figure.width * first!.figure!.scale).toBeGreaterThan(14 * CENTIMETRE);
  expect(second!.lines).toHaveLength(18);
});

test('figures are not enlarged so far that an exercise needs a second page', () => {
  const sheet = worksheet({ n: 4, f: 2, rounds: 2 }, 7);
  expect(pagesOf(sheet, { ...ASKED, paper: 'a4' }).flat()).toHaveLength(sheet.exercises.length);
});
