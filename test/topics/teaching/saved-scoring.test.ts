import { describe, expect, test } from 'vitest';
import { type FileTree, graded, TWO, WRONG } from './graded.js';

const FILE = 'hw.assignment.json';
const GRADE = `grade ${FILE} in`;
const RERUN = 'worksheet -n 3 --edition 2 --exercises witness,missing -o hw.md';
const WORKSHEET = { seed: 7, edition: 2, processes: 3, faulty: 1 };
const EXERCISES = [{ exercise: 'witness', text: 'Read this first.' }, { exercise: 'missing' }];
const PART = { name: 'extra', points: 4, partial: false, model: { n: 3, f: 1, rounds: 1 } };

/** Ada has two of three links in her first answer, and all of the second one. */
function course(fields: object = {}): FileTree {
  const header = { format: 'sameview/assignment', version: 2, title: 'HW' };
  return {
    [FILE]: JSON.stringify({ ...header, worksheet: WORKSHEET, parts: EXERCISES, ...fields }),
    'in/Ada/answer1.chain': WRONG,
    'in/Ada/answer2.chain': TWO,
  };
}

async function filesAfter(files: FileTree, ...lines: string[]): Promise<FileTree> {
  const all = { ...files };
  for (const line of lines) {
    const { exit, stderr, written } = await graded(all, line);
    expect(exit, stderr).toBeLessThan(2);
    Object.assign(all, written);
  }
  return all;
}

const savedIn = (files: FileTree) => JSON.parse(Buffer.from(files[FILE] ?? '').toString());
const pointsIn = async (files: FileTree) => (await graded(files, GRADE)).points['Ada'];

describe('the scoring options of grade', () => {
  test('count at once, and are saved with a backup and a note', async () => {
    const { points, stdout, text } = await graded(course(), `${GRADE} --partial --points 3,2`);
    expect(points).toEqual({ Ada: [2, 2] });
    expect(stdout).toContain(`Saved --partial and --points in ${FILE}.`);
    expect(text(`.sameview-backups/1/${FILE}`)).toBe(course()[FILE]);
  });

  test.each([
    ['2', {}],
    [
      '1',
      { version: 1, worksheet: { ...WORKSHEET, exercises: ['witness', 'missing'] }, parts: [] },
    ],
  ])('hold in a version %s file until others are given', async (_, fields) => {
    const saved = await filesAfter(course(fields), `${GRADE} --partial`, `${GRADE} --points 3`);
    expect(await pointsIn(saved)).toEqual([2, 3]);
    expect(await pointsIn(await filesAfter(saved, `${GRADE} --no-partial`))).toEqual([0, 3]);
  });

  test('hold if the worksheet is made again, unless that is given others', async () => {
    const saved = await filesAfter(course(), `${GRADE} --partial --points 3,2`);
    expect(await pointsIn(await filesAfter(saved, RERUN))).toEqual([2, 2]);
    const replaced = await filesAfter(saved, `${RERUN} --no-partial --points 5`);
    expect(await pointsIn(replaced)).toEqual([0, 5]);
  });

  test('give a new exercise the points that all others have', async () => {
    const files = await filesAfter(course(), `${GRADE} --points 3`, `${RERUN} --count 3`);
    expect(savedIn(files).parts).toMatchObject([{ points: 3 }, { points: 3 }, { points: 3 }]);
  });

  test("keep the instructor's fields and parts, and name those parts", async () => {
    const [first, second] = EXERCISES;
    const files = course({
      $schema: 'hw.schema.json',
      hints: 'none',
      parts: [first, PART, second],
    });
    const { written, stdout } = await graded(files, `${GRADE} --partial --points 3,2`);
    expect(savedIn(written)).toEqual({
      ...savedIn(files),
      worksheet: { ...WORKSHEET, partial: true },
      parts: [{ ...first, points: 3 }, PART, { ...second, points: 2 }],
    });
    expect(stdout).toContain('only to the exercises. For extra,');
  });

  test('apply to the parts of a file without exercises', async () => {
    const files = course({ worksheet: undefined, parts: [{ ...PART, name: 'answer1' }] });
    const { parts } = savedIn(await filesAfter(files, `${GRADE} --partial --points 6`));
    expect(parts).toEqual([{ ...PART, name: 'answer1', partial: true, points: 6 }]);
  });

  test('count with --single, but are not saved', async () => {
    const { totals, written } = await graded(course(), `${GRADE}/Ada --single --points 3`);
    expect([totals, written]).toEqual([[3], {}]);
  });

  test.each([
    ['change nothing', `${GRADE} --no-partial`, 1],
    ['do not fit', `${GRADE} --points 1,2,3`, 2],
    ['find no submissions', `grade ${FILE} nowhere --partial`, 2],
    ['cannot write the table', `${GRADE} --partial -o in`, 2],
  ])('leave the file as it is if they %s', async (_, line, expectedExit) => {
    const { exit, written } = await graded(course(), line);
    expect([exit, written]).toEqual([expectedExit, {}]);
  });
});
