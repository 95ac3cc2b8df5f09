import { createHash } from 'node:crypto';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { runToEnd } from '../../../src/support/work.js';
import { chooseDraws } from '../../../src/topics/teaching/class/choose-draws.js';
import { drawnExercise } from '../../../src/topics/teaching/class/draws.js';
import { variantsOf } from '../../../src/topics/teaching/class/variants.js';
import { typedTaskList } from '../../../src/topics/teaching/commands/task-sources.js';
import { shownSolutionNote } from '../../../src/topics/teaching/commands/worksheet/giveaway-note.js';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { giveaways, shownSolutions } from '../../../src/topics/teaching/giveaways.js';
import type { GeneratedTask, TaskList } from '../../../src/topics/teaching/tasks/task-list.js';
import { exerciseKeys, type Worksheet, worksheet } from '../../../src/topics/teaching/worksheet.js';
import { draws, slowLaw } from '../../law.js';

const EXAM = [
  { exercise: 'view' },
  { exercise: 'witness' },
  { exercise: 'missing' },
  { exercise: 'mistake', model: { f: 2 } },
  { exercise: 'detour' },
] as const;

const sheetsOf = (list: TaskList, count: number) =>
  runToEnd(variantsOf(worksheet(list) as Worksheet, count)).sheets;

/** Returns the executions that an exercise shows, without their inputs. */
const shownCrashes = (sheet: Worksheet, position: number) =>
  sheet.exercises[position]?.exposure?.().shownExecutions.map(({ crashes }) => crashes);

slowLaw([fc.nat()], { numRuns: draws(320) })(
  'a new exam gives no answer away, has no trivial exercise, and repeats no question',
  (seed) => {
    const list = typedTaskList({ exercises: EXAM, seed, edition: 4 });
    const chosen = runToEnd(chooseDraws(sheetsOf(list, 2), () => 'check'));

    // The assignment file has only the draws, so they alone must give these worksheets.
    const tasks = list.tasks.map((task, i) => ({ ...task, draws: chosen.draws[i] }));
    const sheets = sheetsOf({ ...list, tasks }, 2);
    expect(sheets.map(exerciseKeys)).toEqual(chosen.sheets.map(exerciseKeys));

    for (const { exercises } of sheets) {
      expect(giveaways(exercises)).toEqual([]);
      expect(exercises.filter(({ isTrivial }) => isTrivial)).toEqual([]);
    }
    for (const position of EXAM.keys()) {
      expect(shownCrashes(sheets[0]!, position)).not.toEqual(shownCrashes(sheets[1]!, position));
    }
  },
);

test('new draws keep a default worksheet from showing a solution', () => {
  const exercises = ['witness', 'missing', 'mistake', 'next'] as const;
  const options = { exercises: exercises.map((exercise) => ({ exercise })), edition: 4 };
  const seeded = [1, 2, 3, 4, 5, 6].map((seed) => sheetsOf(typedTaskList({ ...options, seed }), 1));
  const drawn = seeded.flatMap((sheets) => runToEnd(chooseDraws(sheets, () => 'check')).sheets);

  expect(shownSolutionNote(seeded.flat())).toMatch(/^Exercise \d shows the solution of exercise/);
  expect(drawn.flatMap((sheet) => shownSolutions(sheet.exercises))).toEqual([]);
});

test('an easy worksheet keeps a trivial exercise', () => {
  const options = { exercises: [{ exercise: 'view' }], edition: 4, difficulty: 'easy' } as const;
  const sheets = Array.from({ length: 20 }, (_, seed) =>
    sheetsOf(typedTaskList({ ...options, seed }), 1),
  );
  const trivial = sheets.find(([sheet]) => sheet?.exercises[0]?.isTrivial);

  expect(runToEnd(chooseDraws(trivial!, () => 'check')).draws).toEqual([undefined]);
});

test('a draw gives the exercise that it gave when assignments saved it', () => {
  const hashes = EXERCISE_NAMES.map((exercise) => {
    const list = typedTaskList({ exercises: [{ exercise }], seed: 7, salt: 'pepper', edition: 4 });
    const keys = sheetsOf(list, 2).flatMap((sheet) =>
      [1, 2, 3].map((draw) => drawnExercise(sheet, list.tasks[0] as GeneratedTask, draw)?.given),
    );
    return `${exercise} ${createHash('sha256').update(keys.join()).digest('hex').slice(0, 12)}`;
  });

  // These must never change, because handed-out worksheets depend on them.
  expect(hashes).toEqual([
    'witness 715c058bed01',
    'missing c88175c20f49',
    'mistake fa3fe6204fdd',
    'next 8b791ba750f0',
    'too-big c88175c20f49',
    'continue 1f30e254fbdc',
    'shorter 3de45d0e5fc1',
    'view 98dce0784f05',
    'orphans 2506707d5fcf',
    'line c2fa83c13d2a',
    'useless 2b22fd29974a',
    'dominoes ad0bf67d4c36',
    'proposals edf2a1bf551a',
    'chosen e4bcc38d31d6',
    'rule 30535f627837',
    'bivalent cdcbe857fa90',
    'detour 964c735878f3',
  ]);
});
