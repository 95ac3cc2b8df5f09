import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  DIFFICULTIES,
  isCorrectAnswer,
  listQuestion,
} from '../../../src/topics/teaching/exercise.js';
import { EXERCISE_NAMES } from '../../../src/topics/teaching/exercise-types.js';
import { choicesIn } from '../../../src/topics/teaching/grading/mark-form.js';
import { draws, slowLaw } from '../../law.js';
import { type FileTree, graded, HEAD, ONE, SHEET, TWO, WRONG } from './graded.js';

const CLASS = { 'class.csv': 'name\nada\nbob\n' };

slowLaw([fc.nat(), fc.constantFrom(...DIFFICULTIES), fc.constantFrom('en -f 1', 'de -f 2')], {
  numRuns: draws(12),
})(
  'for every exercise, the solution earns all points and the blank form earns none',
  async (seed, level, more) => {
    const options = `--exercises ${EXERCISE_NAMES} --difficulty ${level}`;
    const shared = `${options} -n 4 --language ${more} --roster class.csv --partial`;
    for (const [solution, total] of [
      ['--solution', EXERCISE_NAMES.length],
      ['', 0],
    ]) {
      const create = `worksheet --seed ${seed} --edition 2 ${shared}`;
      const write = `${create} --format form --split in ${solution}`;
      const { written } = await graded(CLASS, write);
      const { totals, stdout } = await graded(
        { ...CLASS, ...written },
        `grade ${seed} in --edition 2 ${shared}`,
      );
      expect(totals, stdout).toEqual([total, total]);
    }
  },
);

test('a blank form earns 0 without a review, also if processes are numbered from 1', async () => {
  const sheet = '-n 4 -f 1 --exercises view --first-process 1';
  const { stdout: form } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${sheet} --format form`,
  );
  const { points } = await graded(
    { 'in/ada/answer1.txt': form },
    `grade 7 in --edition 2 ${sheet}`,
  );
  expect(points).toEqual({ ada: [0] });
});

test.each([
  ['p1, p2', true],
  ['p2,p1', true],
  ['P1 and p2.', true],
  ['{p_2; p1}', true],
  ['p2 und p1', true],
  ['p1', false],
  ['p0 p1 p2', false],
  ['p1 p2 p7', false],
  ['niemand', false],
  ['all but p0', undefined],
  ['not p1, p2', undefined],
])('if the solution is p1 and p2, the answer "%s" is graded as %s', (written, verdict) => {
  const question = listQuestion('', ['p0', 'p1', 'p2'], ['p1', 'p2']);
  const named = choicesIn(written, question);
  expect(named && isCorrectAnswer(question, named)).toBe(verdict);
});

const CHOSEN = '--exercises chosen --difficulty easy';
const FORM = (await graded({}, `worksheet --seed 7 --edition 2 ${CHOSEN} --format form --solution`))
  .stdout;

test.each([
  ['one of two lines right', FORM.replace(': no', ': yes'), 1],
  ['both answers on a line', FORM.replace(': no', ': yes or no'), 1],
  ['a line left open', FORM.replace(': no', ': ?'), 1],
  ['other labels and words', FORM.replace(/1(.): no/, '1.$1) Nein'), 2],
  ['a sentence', FORM.replace(': no', ': I think no'), null],
  ['an answer in the comment', FORM.replace(/: no(.*)/, ': ?$1 no'), null],
  ['an answer on the next line', FORM.replace(/: no.*/, ':\nno'), null],
  ['a line twice', `${FORM}1a: yes\n1b: yes\n`, null],
  ['the code of another sheet', FORM.replace('code: ', 'code: 1'), null],
])('a form with %s is scored, or left for review if it is ambiguous', async (_, text, total) => {
  const line = `grade 7 in --edition 2 ${CHOSEN} --points 2 --partial`;
  expect((await graded({ 'in/ada/answers.txt': text }, line)).totals).toEqual([total]);
});

test('only --hints all reveals the answer, and --hints none hides the wrong line', async () => {
  const files = { 'in/ada/answer1.txt': FORM.replace(': no', ': yes') };
  const told = async (hints: string) =>
    (await graded(files, `grade 7 in --edition 2 ${CHOSEN} --feedback out --hints ${hints}`)).text(
      'out/ada.md',
    );
  expect(await told('all')).toContain('the answer is no');
  expect(await told('few')).toMatch(/"yes" is wrong\n\n/);
  expect(await told('none')).not.toMatch(/1[ab]/);
});

test('short answers are graded with the worksheet’s process numbering', async () => {
  const options = '-n 3 -f 1 --exercises view --difficulty hard';
  const { stdout } = await graded(
    {},
    `worksheet --seed 7 --edition 2 ${options} --first-process 1 --format form --solution`,
  );
  expect(stdout).toContain('p3');
  const files = { 'in/ada/answer1.txt': stdout };
  expect(
    (await graded(files, `grade 7 in --edition 2 ${options} --first-process 1`)).totals,
  ).toEqual([1]);
  expect((await graded(files, `grade 7 in --edition 2 ${options}`)).totals).toEqual([null]);
});

test('the summary of frequent mistakes names the answer that students missed', async () => {
  const text = FORM.replace(': no', ': yes');
  const { stdout } = await graded(
    { 'in/a.txt': text, 'in/b.txt': text },
    `grade 7 in --edition 2 ${CHOSEN}`,
  );
  expect(stdout).toContain('2×  answer1  missed the answer "no"');
});

const [start, middle, end] = TWO.replace(HEAD, '').split('\n') as [string, string, string];
const witness = middle.split(' ')[0];

test.each([
  ['a wrong witness', 1, WRONG, 2],
  ['a witness left open', 1, ONE.replace('~p2', '~p?'), 2],
  ['only the first link', 1, ONE.replace(/~p1.*/s, ''), 1],
  ['no witnesses', 1, ONE.replace(/~p\d/g, '~'), 0],
  ['half a bridge', 2, [start, middle, end.replace(/~p\d/, '~p?')].join('\n'), 1.5],
  ['the start twice', 2, [start, `${witness} ${start}`, end].join('\n'), 0],
  ['another end', 2, [start, middle, '~p0 010'].join('\n'), 0],
])('a chain with %s earns partial credit only with --partial', async (_, part, text, total) => {
  const [files, line] = [
    { [`in/ada/answer${part}.chain`]: text },
    `grade 7 in --edition 2 ${SHEET} --points 3`,
  ];
  expect((await graded(files, `${line} --partial`)).totals).toEqual([total]);
  expect((await graded(files, line)).totals).toEqual([0]);
});

/** Grades files by an assignment with these parts. */
function assigned(files: FileTree, ...changes: readonly object[]) {
  const parts = changes.map((it) => ({
    name: 'a',
    model: { n: 3, f: 1, rounds: 1 },
    claim: 'similar',
    ...it,
  }));
  const sheet = JSON.stringify({ format: 'sameview/assignment', version: 1, title: 'A', parts });
  return graded({ ...files, sheet }, 'grade sheet in --format csv');
}

test('a part in an assignment file can enable partial credit', async () => {
  const part = { points: 15, partial: true, claim: 'bound' };
  const { totals } = await assigned({ 'in/ada/a.chain': 'n=3 f=1\n000 ~ 000 p0@1-p1' }, part);
  expect(totals).toEqual([1]);
});

test('fractional points add up without floating-point noise', async () => {
  const files = { 'in/ada/a.chain': ONE, 'in/ada/b.chain': ONE };
  const { stdout } = await assigned(files, { points: 0.1 }, { name: 'b', points: 0.2 });
  expect(stdout.split('\n')[1]).toBe(',ada,0.3,0.3,,,0.1,0.2');
});

test('long-a.chain counts for the part "long-a", not "a", whichever is listed first', async () => {
  const files = { 'in/ada/long-a.chain': ONE, 'in/bob-long-a.chain': ONE, 'in/bob-a.chain': ONE };
  const long = { name: 'long-a' };
  expect((await assigned(files, {}, long)).points).toEqual({ ada: [0, 1], bob: [1, 1] });
  expect((await assigned(files, long, {})).points).toEqual({ ada: [1, 0], bob: [1, 1] });
});

test.each([
  [[{ to: '000 p3@1' }], 'execution.process-range: there is no p3'],
  [[{ to: '000 p0@1->p2' }], 'arrows are not supported'],
  [[{}, {}], 'format.duplicate-key: two parts are named a'],
  [[{ model: { n: 0, f: 1, rounds: 1 } }], 'model.processes'],
  [[{ name: '../a' }], 'format.schema: name '],
])('an assignment with the invalid parts %j is rejected', async (parts, reason) => {
  const { exit, stderr } = await assigned({}, ...parts);
  expect([exit, stderr]).toEqual([2, expect.stringMatching(/^sheet:1:\d+: /)]);
  expect(stderr).toContain(reason);
});

const THREE = {
  'in/ada/answer1.chain': ONE,
  'in/bob/answer1.chain': WRONG,
  'in/cem/answer1.chain': `# mine\n${WRONG.replaceAll(' ', '  ')}`,
};

test('the report ends with points per exercise, frequent mistakes and equal answers', async () => {
  const { stdout } = await graded(THREE);
  expect(stdout).toContain('answer1  mean 0.33 of 1  1 of 3 correct  2 distinct answers');
  expect(stdout).toMatch(
    /mistakes:\n {2}3× {2}answer2.*\n {2}2× {2}answer1 {2}link 1, .*: p1 can distinguish/,
  );
  expect(stdout).toContain('Identical wrong answers:\n  answer1  bob and cem\n\n');
  expect(stdout).not.toContain('salt');
});

test('with a wrong --salt, nobody gets a zero and the instructor is warned', async () => {
  const { totals, stderr } = await graded(
    THREE,
    `grade 7 in --edition 2 ${SHEET} --salt milk --format csv`,
  );
  expect(totals).toEqual([null, null, null]);
  expect(stderr).toContain('are for a different worksheet');
});
