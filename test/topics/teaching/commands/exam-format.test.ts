import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { pointsOfParts } from '../../../../src/topics/teaching/points.js';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../folder.js';

const folder = emptyFolder();
const write = writerIn(folder);
const read = (name: string) => readFileSync(join(folder, name), 'utf8');

/** Runs `worksheet`, with each path that starts with ./ in the test's folder. */
function worksheet(line: string) {
  const words = line.split(' ').map((word) => (word.startsWith('./') ? join(folder, word) : word));
  return sameview(['worksheet', ...words]);
}

const EXAM = '--exercises witness --format exam';
const errorWith = (reason: string) => ({ exit: 2, stderr: expect.stringContaining(reason) });

test('a new exam is for paper, and both the file and the terminal call it secret', async () => {
  const { stderr } = await worksheet(`${EXAM} -o ./q.tex`);
  expect(stderr).toMatch(/Keep .*q.tex secret/);
  expect(read('q.tex')).toMatch(/^% KEEP THIS FILE SECRET/);
  expect(JSON.parse(read('q.assignment.json')).worksheet.answers).toBe('paper');

  const first = read('q.tex');
  expect((await worksheet('./q.assignment.json --format exam -o ./q.tex')).exit).toBe(0);
  expect(read('q.tex')).toBe(first);
});

test('each variant gets a file that names it', async () => {
  await worksheet(`${EXAM} --variants 2 -o ./q.tex`);
  expect(readdirSync(folder).sort()).toEqual(['q-1.tex', 'q-2.tex', 'q.assignment.json']);
  expect([read('q-1.tex'), read('q-2.tex')]).toEqual([
    expect.stringContaining('Variant 1. Definitions'),
    expect.stringContaining('Variant 2. Definitions'),
  ]);
});

test.each([
  ['--solution -o ./q.tex', 'always contains the key'],
  ['--split ./sheets', "--split is for students' files"],
  ['--answers files -o ./q.tex', 'is for answers in files'],
  ['--points 1.25 -o ./q.tex', 'cannot count 1.25 points'],
  ['--variants 2', 'needs a file for each variant'],
])('%s is an error, and writes nothing', async (options, reason) => {
  expect(await worksheet(`${EXAM} ${options}`)).toMatchObject(errorWith(reason));
  expect(readdirSync(folder)).toEqual([]);
});

test('an assignment for answers in files is rejected, and stays as it is', async () => {
  await worksheet('--exercises witness -o ./hw.md');
  const saved = read('hw.assignment.json');
  for (const line of ['./hw.assignment.json --format exam -o ./q.tex', `${EXAM} -o ./hw.tex`]) {
    expect(await worksheet(line)).toMatchObject(errorWith('for answers in files'));
  }
  expect(read('hw.assignment.json')).toBe(saved);
});

test('the file is protected as a key is', async () => {
  write('exam-2.tex', 'my own exam');
  expect(await worksheet(`${EXAM} -o ./exam-2.tex`)).toMatchObject(errorWith('is not a key'));
  expect(await worksheet(`${EXAM} --variants 2 -o ./exam.tex`)).toMatchObject(
    errorWith('not a key'),
  );
  expect([read('exam-2.tex'), existsSync(join(folder, 'exam-1.tex'))]).toEqual([
    'my own exam',
    false,
  ]);

  await worksheet(`${EXAM} -o ./q.tex`);
  expect(await worksheet('--format html --split ./')).toMatchObject(errorWith('q.tex is a key'));
});

test.each([
  ['exam', '--format exam'],
  ['class.csv', '--roster class.csv'],
])('--class %s gets the hint %s', async (value, hint) => {
  expect(await worksheet(`--class ${value}`)).toMatchObject(errorWith(hint));
});

test.each([
  [6, [3, 3]],
  [5, [2.5, 2.5]],
  [2.5, [1, 1.5]],
  [0.5, [0, 0.5]],
  [1.3, [0.5, 0.8]],
])('%d points are divided into %j', (points, shares) => {
  expect(pointsOfParts(points, 2)).toEqual(shares);
});

test('a paper sheet gives the points of its parts, and its key says what earns them', async () => {
  const options = '--exercises mistake,detour,view --points 2.5,10,1 --seed 1 --edition 4';
  const { stdout } = await worksheet(`${options} --answers paper --solution`);
  expect(stdout.match(/^\([ab]\) \(.*?\)|^Marking:/gm)).toEqual([
    ...['(a) (1 point)', 'Marking:', '(b) (1.5 points)', 'Marking:'],
    ...['(a) (5 points)', 'Marking:', '(b) (5 points)', 'Marking:'],
    'Marking:',
  ]);
});
