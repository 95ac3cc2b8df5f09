import { expect, test } from 'vitest';
import { sameview } from '../../../../src/app/cli/index.js';
import { slowTest } from '../../../law.js';
import { graded } from '../graded.js';

const MODEL = { n: 4, f: 2, rounds: 2 };

/** Prints an assignment that has one part with the instructor's own text. */
async function printPart(fields: object, options = ''): Promise<string> {
  const parts = [{ name: 'own', text: 'Solve this.', model: MODEL, ...fields }];
  const assignment = { format: 'sameview/assignment', version: 2, title: 'T', parts };
  const files = { 'hw.json': JSON.stringify(assignment) };
  return (await sameview(`worksheet hw.json ${options}`.trim(), { files })).stdout;
}

async function printExercises(types: string, options = ''): Promise<string> {
  const line = `worksheet --seed 7 --edition 4 --exercises ${types} ${options}`;
  return (await sameview(line.trim())).stdout;
}

test('a part with its own text still states all of its requirements', async () => {
  const part = { from: '0000 p0@2', to: '0000 p0@1-p3', links: 3, witnesses: true };
  expect(await printPart(part)).toContain(
    'Solve this. Give a chain of similar executions from `0000 p0@2` to `0000 p0@1-p3` with at ' +
      'least 3 links between different executions. Name a witness for each link.',
  );
  expect(await printPart(part, '--answers paper')).toContain(
    'δ: Inputs 0000; p0 crashes in round 1 and reaches p1, p2.',
  );
});

test('an omission in an end is shown on paper, and is quoted in the command', async () => {
  const part = { model: { ...MODEL, failures: 'send-omission' }, from: '0000', to: '0000 p0!1' };
  expect(await printPart(part, '--answers paper')).toContain('δ: `0000 p0!1`.');
  expect(await printPart(part)).toContain("--to '0000 p0!1'");
  expect(await printPart(part, '--format latex')).toContain('\\symbol{13}0000 p0!1\\symbol{13}');
});

test.each([
  [{}, 'they decide v if all inputs are v and no failure occurs (validity)'],
  [{ validity: 'unanimous' }, 'they decide v if all inputs are v (validity)'],
  [{ problem: 'consensus' }, 'this value is the input of some process (validity)'],
])('a proof task with %o states the validity that is graded', async (problem, words) => {
  expect(await printPart(problem)).toContain(words);
});

test('a proof task for another problem does not define consensus', async () => {
  const sheet = await printPart({ problem: 'commit' });
  expect(sheet).toContain('commit');
  expect(sheet).not.toContain('Consensus requires');
});

test.each([
  ['shorter', true],
  ['mistake', true],
  ['proof:n=3', true],
  ['witness', false],
  ['missing', false],
])('the form of %s says whether lines may be added (%s)', async (type, mayGrow) => {
  expect((await printExercises(type)).includes('Add as many lines')).toBe(mayGrow);
});

test('a worksheet says once what is not checked, and how to name a submission', async () => {
  const sheet = await printExercises('continue,shorter,missing');
  expect(sheet.match(/It cannot check.*/g)).toEqual([
    'It cannot check the maximum number of links (exercises 2 and 3).',
  ]);
  expect(sheet.match(/folder named with your full name/g)).toHaveLength(1);

  for (const options of ['--solution', '--answers paper']) {
    expect(await printExercises('shorter', options)).not.toMatch(/command|folder/);
  }
});

slowTest.each([
  ['proof:n=3', '', false],
  ['proof:f=2', '', true],
  ['proof:f=2', '--answers paper', true],
])('only the key of %s %s has a figure (an outline: %s)', async (type, options, isOutline) => {
  const exercise = async (more: string): Promise<string> =>
    (await printExercises(type, `--format html ${options} ${more}`)).split('<h2>')[1] ?? '';
  const key = await exercise('--solution');

  expect(await exercise('')).not.toContain('<svg');
  expect(key).toContain('<svg');
  expect(key.includes('≈')).toBe(isOutline);
});

test('the footer names the edition only if no assignment file records it', async () => {
  const { written } = await sameview('worksheet --exercises next -o hw.md', { files: {} });
  const sheet = Buffer.from(written['hw.md'] ?? []).toString();

  expect(sheet).toContain('What comes next?');
  expect(sheet).not.toContain('Edition');
  expect(await printExercises('next')).toContain('Edition 4.');
});

test.each([
  ['number', '1005', '1006'],
  ['number', '1', '2'],
  ['login', 'wang', 'wwang2'],
  ['email', 'wei.wang@a.example', 'wei.wang@b.example'],
])('namesakes are asked for a folder with their %s, which grade matches', async (column, a, b) => {
  const files = { 'class.csv': `name,${column}\nWei Wang,${a}\nWei Wang,${b}\nAda Byron,77\n` };
  const line = 'worksheet --roster class.csv --exercises witness -o hw.md';
  const { written, text } = await graded(files, line);
  const folders = text('hw.md').match(/(?<=folder named )(?:`.*?`|with your full name)/g);
  expect(folders).toEqual([`\`${a}\``, `\`${b}\``, 'with your full name']);

  const key = await graded({ ...files, ...written }, 'worksheet hw.assignment.json --solution');
  const [first = '', second = ''] = key.stdout.match(/sameview\/chain 1\n[^`]*/g) ?? [];
  const answers = { [`in/${a}/answer1.chain`]: first, [`in/${b}/answer1.chain`]: second };
  const { totals } = await graded(
    { ...files, ...written, ...answers },
    'grade hw.assignment.json in',
  );
  expect(totals.toSorted()).toEqual([0, 1, 1]);
});
