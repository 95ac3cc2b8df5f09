import { expect, test } from 'vitest';
import { formatExecution, textbook } from '../../../src/index.js';
import { graded } from './graded.js';

/** Grades one answer for n=4 out of 100 points. */
async function gradeAnswer(f: number, answer: string, options = '') {
  const model = { n: 4, f, rounds: f };
  const parts = [{ name: 'proof', points: 100, partial: true, validity: 'weak', model }];
  const assignment = { format: 'sameview/assignment', version: 1, title: 'T', first: 0, parts };
  const files = {
    'hw.json': JSON.stringify(assignment),
    'class/ada/proof.chain': `n=4 f=${f}\n${answer}\n`,
  };
  return graded(files, `grade hw.json class ${options}`.trim());
}

const PROOF = [...textbook({ n: 4, f: 1, rounds: 1 })].map((it) => formatExecution(it.execution));

test('links that are connected to neither end get only a proposed score', async () => {
  const links = [
    '0000 p0@1:p1 p1@2 ~ 1000 p0@1:p1 p1@2',
    '1000 p1@1:p0 p0@2 ~ 1100 p1@1:p0 p0@2',
    '1100 p2@1:p0 p0@2 ~ 1110 p2@1:p0 p0@2',
    '1110 p3@1:p0 p0@2 ~ 1111 p3@1:p0 p0@2',
  ];
  const { totals, stdout } = await gradeAnswer(2, links.join('\n'));
  expect(totals).toEqual([null]);
  expect(stdout).toContain('42.86 points proposed');
  expect(stdout).toContain('connected to neither end');
});

test.each([
  ['unconnected links that earn at most 15%', [PROOF.slice(8, 11), PROOF.slice(15, 18)], 14.29],
  ['a single unconnected piece', [PROOF.slice(7, 22)], 50],
  [
    'unconnected links that earn half of the score',
    [PROOF.slice(0, 8), PROOF.slice(10, 14), PROOF.slice(17, 22)],
    50,
  ],
  [
    'unconnected links that earn as much as those at the end',
    [PROOF.slice(7, 12), PROOF.slice(15, 19), PROOF.slice(21)],
    50,
  ],
  ['a slip near each end', [PROOF.toSpliced(26, 2).toSpliced(1, 2)], 78.57],
])('an answer with %s keeps its grade', async (_, pieces, points) => {
  const { totals } = await gradeAnswer(1, pieces.map((piece) => piece.join(' ~ ')).join('\n'));
  expect(totals).toEqual([points]);
});

const TYPO = 'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ α_{n-1}^i ~ … ~ β_0^i = α^{i+1}';

test('one typo in a line with variables leaves the grade open, with the edit', async () => {
  const { totals, stdout } = await gradeAnswer(1, TYPO);
  expect(totals).toEqual([null]);
  expect(stdout).toContain('42.86 points proposed');
  expect(stdout).toMatch(/one edit completes the proof \(line 2: .*β_\{n-1\}\^i/);
});

test('an edit that adds X ~ X also leaves the grade open, but is not quoted', async () => {
  const answer = TYPO.replace('~ α_{n-1}^i ~ …', '~ α_{n-1}^{i+1} ~ β_{n-1}^i ~ …');
  const { totals, stdout } = await gradeAnswer(1, answer);
  expect(totals).toEqual([null]);
  expect(stdout).toMatch(/one edit completes the proof(?! \()/);
});

test('the feedback does not show the edit to the student', async () => {
  const { written, text } = await gradeAnswer(1, TYPO, '--feedback out');
  const feedback = Object.keys(written).map(text).join('\n');
  expect(feedback).toContain('Your instructor will review this answer.');
  expect(feedback).not.toMatch(/one edit|β_\{n-1\}/);
});

test('a line with variables that needs several edits is not taken for a typo', async () => {
  const { stdout } = await gradeAnswer(1, 'α^i = α_0^i ~ α_3^i ~ β_3^i ~ β_0^i = α^{i+1}');
  expect(stdout).toContain('points proposed');
  expect(stdout).not.toContain('one edit');
});
