import { expect, test } from 'vitest';
import { graded, ONE, WRONG } from './graded.js';

const assignment = (fields: object) =>
  JSON.stringify({ format: 'sameview/assignment', version: 2, title: 'Homework', ...fields });

const DETOUR = assignment({
  worksheet: { seed: 11, salt: 'given', edition: 4, processes: 4, faulty: 1, partial: true },
  parts: [{ exercise: 'detour', points: 3 }],
});
const FIRST = 'n=4 f=2\n0100 p3@2\n';

test.each([
  [2, '~p2 0100 p1@2:p2 p3@2\n~p0 0100 p1@2:p2 p3@1-p1'],
  [0, '~p2 0100 p3@2:p0\n~p0 0100 p3@2:p0,p2\n~p0 0100 p3@1-p1'],
  [2, '~p2 0100 p1@2:p2 p3@2\n~p2 0100 p1@2:p2 p3@1-p1\n~p2 0100 p3@1-p1'],
])(
  'a detour earns %i of 3 points for %j, and has no error about its length',
  async (points, links) => {
    const files = { 'hw.json': DETOUR, 'in/ada/answer1.chain': `${FIRST}${links}\n` };
    const { totals, text } = await graded(files, 'grade hw.json in --feedback out');
    expect(totals).toEqual([points]);
    const isShort = links.split('\n').length < 3;
    expect(!isShort && text('out/ada.md').includes('at least 3')).toBe(false);
    expect(text('out/ada.md')).toContain(`credit for ${points} of 3 required links`);
  },
);

test('a chain on one line is read below a heading', async () => {
  const steps = (chain: string) => chain.match(/^(?:~p\d )?[01]{3}[^#\n]*/gm)?.join(' ');
  const answers = (chain: string) => ({
    'in/ada.txt': `Exercise 1:\n${steps(chain)}\n\nExercise 2:\n000\n~p1 000 p0@1-p2\n`,
  });
  expect((await graded(answers(ONE))).stdout).toMatch(/answer1 +right/);
  expect((await graded(answers(WRONG))).stdout).toMatch(/answer1 +wrong/);
});

test('a link with several witnesses gets a message and a fix', async () => {
  const chain = 'n=3 f=1\n000\n~p1,p2 000 p0@1-p2\n~p2, p1 000 p0@1\n';
  const { stdout, text } = await graded({ 'a.chain': chain }, 'check a.chain --fix');
  expect(text('a.chain')).toBe('n=3 f=1\n000\n~p1 000 p0@1-p2\n~p2 000 p0@1\n');
  expect(stdout).not.toContain('expected the inputs');

  const marked = await graded({ 'in/ada/answer1.chain': chain });
  expect(marked.stdout).toContain('a link takes one witness');
});

test.each([
  ['"Doe, Jane"   ,1001', 'Jane Doe', 'Doe, Jane'],
  ['Sean OʼNeil,1001', "Sean O'Neil", 'Sean OʼNeil'],
  ['Keʻala Kai,1001', 'Keala Kai', 'Keʻala Kai'],
])('the roster row %s matches the folder %s', async (row, folder, name) => {
  const files = {
    'class.csv': `name,number\n${row}\n`,
    'one.json': assignment({ parts: [{ name: 'proof', model: { n: 3, f: 1, rounds: 1 } }] }),
    [`in/${folder}/proof.chain`]: (await graded({}, 'generate -n 3 -f 1')).stdout,
  };
  const { points } = await graded(files, 'grade one.json in --roster class.csv');
  expect(points).toEqual({ [name]: [1] });
});
