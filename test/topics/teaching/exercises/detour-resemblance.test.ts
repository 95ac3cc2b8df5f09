import { expect, test } from 'vitest';
import { parseExecution } from '../../../../src/model/notation/notation.js';
import { typedTaskList } from '../../../../src/topics/teaching/commands/task-sources.js';
import { giveawayNote } from '../../../../src/topics/teaching/commands/worksheet/giveaway-note.js';
import { unsavedTaskList } from '../../../../src/topics/teaching/commands/worksheet/secrets.js';
import { resemblesDetour } from '../../../../src/topics/teaching/exercises/detour-resemblance.js';
import { giveaways } from '../../../../src/topics/teaching/giveaways.js';
import { type Worksheet, worksheet } from '../../../../src/topics/teaching/worksheet.js';
import { slowTest } from '../../../law.js';

const MODEL = { n: 4, f: 2, rounds: 2 };

test.each([
  ['0110 p3@2 p0@2:p1', true],
  ['1111 p2@1-p0 p0@2:p3', true],
  ['0000 p1@2 ~ 0000 p1@1-p3', true],
  ['0000 p1@1-p0 ~ 0000 p1@2', true],
  ['0000 p1@2', false],
  ['0000 p1@2 ~ 0000 ~ 0000 p1@1-p3', false],
  ['0000 p3@2 p0@2', false],
  ['0000 p2@1-p1 p0@2:p3', false],
  ['0000 p2@1 p0@2:p3', false],
])('%s resembles the detour: %s', (chain, resembles) => {
  const executions = chain.split(' ~ ').map((text) => Object(parseExecution(text)).execution);
  expect(resemblesDetour(MODEL, executions)).toBe(resembles);
});

const OPTIONS = {
  processes: 4,
  faulty: 2,
  exercises: [{ exercise: 'mistake' }, { exercise: 'too-big' }, { exercise: 'detour' }],
} as const;

const sheetFor = (options: Parameters<typeof typedTaskList>[0]) =>
  worksheet(typedTaskList(options)) as Worksheet;
const showsDetour = ({ exercises }: Worksheet) => giveaways(exercises).some((it) => it.isRenamed);

slowTest(
  'a seed that gives the detour away gets a note, and an unsaved worksheet avoids one',
  () => {
    const seeded = [1, 2, 3, 4, 5, 6].map((seed) => sheetFor({ ...OPTIONS, seed, edition: 4 }));
    expect(giveawayNote(seeded.filter(showsDetour))).toContain('Only the processes or the inputs');

    // More than a third of all seeds are fine, so 50 tries fail less than once in a billion times.
    const fresh = Array.from({ length: 8 }, () => worksheet(unsavedTaskList(OPTIONS)) as Worksheet);
    expect(fresh.filter(showsDetour)).toEqual([]);
  },
);
