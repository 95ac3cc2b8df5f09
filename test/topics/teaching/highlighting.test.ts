import fc from 'fast-check';
import { expect, test } from 'vitest';
import type { Item } from '../../../src/draw/layout/figure.js';
import { kindOf } from '../../../src/draw/output/drawable.js';
import { DIFFICULTIES, type SheetPicture } from '../../../src/topics/teaching/exercise.js';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { cellsIn } from '../../../src/topics/teaching/print/alternative-text.js';
import { worded } from '../../../src/topics/teaching/prose.js';
import { draws, law, slowTest } from '../../law.js';
import { typesOf, worksheet } from './one-size.js';

/** Everything in a picture that draws the eye: emphasised items, bands, halos, = and ≠. */
function highlights(picture: SheetPicture): readonly Item[] {
  const within = (item: Item): readonly Item[] => {
    if (item.kind === 'group') return item.items.flatMap(within);
    // In a cell, the lines of all processes are grey.
    const isUsual =
      item.emphasis === 'plain' || (item.role === 'process' && item.emphasis === 'muted');
    const isPlain = isUsual && !/^(witness|change|reason|sign)$/.test(item.role);
    return isPlain ? [] : [item];
  };
  // A diagram that is cut into panels has faint letters at the cuts, which are not highlights.
  const figure = kindOf(picture).layOut(picture, { width: 100_000, ascii: false, legend: true });
  return figure.items.flatMap(within);
}

const MODELS = [
  { n: 3, f: 1, rounds: 1 },
  { n: 4, f: 2, rounds: 2 },
];
/** `rule` needs a search, so it is checked only once below. */
const QUICK = EXERCISE_NAMES.filter((it) => it !== 'rule');

function expectNoHints(picture: SheetPicture, name: string): void {
  expect(highlights(picture), name).toEqual([]);
  expect(picture.caption, name).toBeUndefined();
  expect([picture.title, picture.description, ...picture.notes].join(), name).not.toMatch(
    /witness|view|distinguish|differ|orphan|useless|domino|recovery|highlight/i,
  );
  // `mistake` shows the claims of its chain, and the false one must look like the others.
  const kinds = cellsIn(picture).flatMap(({ relation }) => relation?.kind ?? []);
  expect(kinds, name).not.toContain('different');
  if (name !== 'mistake' && name !== 'shorter') expect(kinds, name).not.toContain('similar');
}

law(
  [
    fc.constantFrom(...QUICK),
    fc.constantFrom(...MODELS),
    fc.constantFrom(...DIFFICULTIES),
    fc.nat(),
  ],
  { numRuns: draws(100) },
)('no question highlights or describes its answer', (name, model, difficulty, seed) => {
  const { exercises } = worksheet(model, seed, { names: [name], difficulty });
  for (const { picture } of exercises) if (picture) expectNoHints(picture(false), name);
});

const SHEET = worksheet(MODELS[1]!, 7, { names: EXERCISE_NAMES });

slowTest('every exercise type highlights the answer in the solution, not in the question', () => {
  expect(typesOf(SHEET)).toEqual(EXERCISE_NAMES);
  for (const [i, { picture }] of SHEET.exercises.entries()) {
    const name = typesOf(SHEET)[i]!;
    if (picture === undefined) continue;
    expectNoHints(picture(false), name);
    // The answer to `rule` is a row of its table.
    if (name !== 'rule') expect(highlights(picture(true)), name).not.toEqual([]);
  }
});

test.each(['orphans', 'useless', 'view'] as const)(
  'the solution of %s highlights exactly what was asked for',
  (name) => {
    const { picture, questions } = SHEET.exercises[typesOf(SHEET).indexOf(name)]!;
    const marked = cellsIn(picture!(true)).flatMap(({ diagram: { arrows, marks, rows } }) => [
      ...arrows.filter((it) => it.emphasis === 'changed').map((it) => it.label),
      ...marks
        .filter((it) => it.emphasis === 'changed')
        .map((it) => `p${it.at.row}.${it.text![0]}`),
      ...rows.filter((it) => it.emphasis === 'lit').map((it) => `p${it.process}`),
    ]);
    const asked = questions.flatMap((it) => /p\d/.exec(worded(it.text, {}))?.[0] ?? it.answers);
    expect(new Set(marked)).toEqual(new Set(asked));
  },
);
