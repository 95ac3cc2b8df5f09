import fc from 'fast-check';
import { expect, test } from 'vitest';
import { forCopier } from '../../../../src/draw/layout/copier.js';
import type { Figure, SimpleItem } from '../../../../src/draw/layout/figure.js';
import { flattened } from '../../../../src/draw/layout/plane.js';
import { layOutChain } from '../../../../src/draw/table/table-figure.js';
import type { Model } from '../../../../src/kernel/model/model.js';
import { itemAt } from '../../../../src/support/collections/item-at.js';
import { DIFFICULTIES, type Exercise } from '../../../../src/topics/teaching/exercise.js';
import { TEXT_WIDTH } from '../../../../src/topics/teaching/print/sheet-figure.js';
import { barClearance, crossClearance, roundWidths } from '../../../draw/crowding.js';
import { draws, law } from '../../../law.js';
import { worksheet } from '../one-size.js';

/** The width of a worksheet, and 400 points, which is that of a question in an exam. */
const WIDTHS = [TEXT_WIDTH, 400 / 0.75];

const CHAINS = ['witness', 'missing', 'mistake', 'next', 'too-big', 'continue', 'shorter'] as const;

/** Lays out the figures of an exercise as a paper sheet or its key prints them. */
function figuresOf(exercise: Exercise, isSolved: boolean, width: number): readonly Figure[] {
  const tasks = exercise.onPaper?.({ isSolved, names: {} });
  const pictures = tasks?.map(({ picture }) => picture) ?? [exercise.picture?.(isSolved, {})];
  return pictures.flatMap((picture) =>
    picture?.kind === 'chain-table'
      ? forCopier(layOutChain(picture, { width, legend: false }))
      : [],
  );
}

const models = fc
  .integer({ min: 2, max: 6 })
  .chain((f) => fc.integer({ min: f + 2, max: 8 }).map((n): Model => ({ n, f, rounds: f })));

// A detour has two executions side by side, which leaves room for four rounds.
const tasks = fc
  .record({ model: models, name: fc.constantFrom(...CHAINS, 'view', 'detour') })
  .filter(({ model, name }) => name !== 'detour' || model.rounds <= 4);

law([tasks, fc.constantFrom(...DIFFICULTIES), fc.nat()], { numRuns: draws(150) })(
  'on paper, a round has 36 pt, and no bar touches its boundary and no cross an arrow',
  ({ model, name }, difficulty, seed) => {
    const { exercises } = worksheet(model, seed, { names: [name], difficulty });
    for (const width of WIDTHS) {
      const figures = exercises.flatMap((exercise) =>
        [false, true].flatMap((isSolved) => figuresOf(exercise, isSolved, width)),
      );
      for (const figure of figures) {
        expect(figure.width).toBeLessThanOrEqual(width + 0.01);
        expect(Math.min(...roundWidths(figure))).toBeGreaterThanOrEqual(36);
        expect(barClearance(figure)).toBeGreaterThan(1);
        expect(crossClearance(figure)).toBeGreaterThan(0);
      }
    }
  },
);

/** Returns what part (b) of a mistake draws. */
function repairItems(model: Model, isSolved: boolean, width: number): readonly SimpleItem[] {
  const exercise = itemAt(worksheet(model, 1, { names: ['mistake'] }).exercises, 0);
  return flattened(itemAt(figuresOf(exercise, isSolved, width), 1).items);
}

/** Lists the names, and the boxes that are wide enough for a pen, as they are read. */
function readingOf(items: readonly SimpleItem[]): string {
  const parts = items.flatMap((item) => {
    if (item.kind === 'text' && /^[γδ]/.test(item.text)) {
      return { at: item.at, word: item.text.charAt(0) };
    }
    const isBox = item.kind === 'box' && item.width > 45 && item.height < 40;
    return isBox ? { at: item.at, word: '□' } : [];
  });
  return parts
    .toSorted(({ at: a }, { at: b }) => (Math.abs(a.y - b.y) < 15 ? a.x - b.x : a.y - b.y))
    .map(({ word }) => word)
    .join('');
}

function frameRoles(items: readonly SimpleItem[]): readonly string[] {
  return items.flatMap((item) => (item.kind === 'box' && item.height > 40 ? item.role : []));
}

const REPAIRS = [1, 2, 3, 6].flatMap((f) => WIDTHS.map((width) => ({ f, width })));

test.each(REPAIRS)(
  'a repair for f=$f in $width pixels has each box between two names, and no frames for its ends',
  ({ f, width }) => {
    const model = { n: f + 2, f, rounds: f };
    const question = repairItems(model, false, width);
    expect(readingOf(question)).toBe('γ□δ□δ□γ');
    expect(frameRoles(question)).toEqual(['decide', 'decide']);

    const key = repairItems(model, true, width);
    expect(readingOf(key)).toBe(`γ□${'δ□'.repeat(frameRoles(key).length)}γ`);
  },
);
