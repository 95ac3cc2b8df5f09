import { expect, test } from 'vitest';
import { graded, HEAD, ONE, SHEET, TWO } from './graded.js';

/** Grades the second exercise of each student, and returns the report with its list of mistakes. */
async function report(...answers: readonly string[]) {
  const files = answers.flatMap((answer, index) => [
    [`in/student${index}/answer1.chain`, ONE],
    [`in/student${index}/answer2.chain`, answer],
  ]);
  const { stdout } = await graded(Object.fromEntries(files));
  const [, mistakes = ''] = /Most frequent mistakes:\n(.*?)\n\n/s.exec(stdout) ?? [];
  const reasonOf = (student: string): string | undefined =>
    new RegExp(`${student} +answer2 +wrong +0/1 +\\d+:\\d+: (.*)`).exec(stdout)?.[1];
  return { mistakes, reasonOf };
}

const [start = '', middle = '', end = ''] = TWO.replace(HEAD, '').split('\n');
const UNFINISHED = `${start}\n${middle}\n`;

test('the summary counts submissions and students in separate sentences', async () => {
  const files = {
    'class.csv': 'name\nAda Lovelace\nAlan Turing\nGrace Hopper\n',
    'in/nobody/answer1.chain': ONE,
  };
  const line = 'grade 7 in --edition 2 -n 3 -f 1 --exercises witness --roster class.csv';
  expect((await graded(files, line)).stdout).toContain(
    'Graded 1 submission from 1 student: 0 correct. 1 needs review. ' +
      'The grade is open for 3 students without a submission.\n',
  );
});

test.each([
  ['an unfinished chain', UNFINISHED],
  ['a gap', `${start}\n${end.replace(/~p\d/, '≈')}\n`],
])("the frequent mistakes describe %s as the student's row does", async (_, answer) => {
  const { mistakes, reasonOf } = await report(answer, answer);
  expect(mistakes.split('\n')[0]).toBe(`  2×  answer2  ${reasonOf('student0')}`);
});

test('mistakes of one kind are counted together, under their most common message', async () => {
  const { mistakes, reasonOf } = await report(`${UNFINISHED}~ ${start}\n`, UNFINISHED, UNFINISHED);
  expect(mistakes).toContain(`3×  answer2  for example, ${reasonOf('student1')}`);
});

test.each([
  ['before', 'ada,9,"one\ntwo\nthree",,', 4],
  ['after', 'ada,,"one\ntwo\nthree",9,', 6],
  ['after', 'ada,,"one\r\n\r\nthree\r\n",,nonsense', 7],
])('an error in a cell %s a long comment points to its line', async (_, row, line) => {
  const header = 'Full name,Grade,Feedback comments,answer1,Computed (do not edit)';
  const files = {
    'in/ada/answer1.chain': ONE,
    'in/bob/answer1.chain': ONE,
    'g.csv': `${header}\nbob,,"one\ntwo",,\n${row}\n`,
  };
  const { stderr } = await graded(files, `grade 7 in --edition 2 ${SHEET} --overrides g.csv`);
  expect(stderr).toContain(`g.csv:${line}:1: format.schema`);
});
