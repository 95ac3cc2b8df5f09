import fc from 'fast-check';
import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { draws, slowLaw, slowTest } from '../../law.js';
import { type FileTree, graded, ONE, SHEET, TWO } from './graded.js';

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const PARTS = [{ name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } }];
const CLASS = {
  'hw.json': JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'T',
    parts: PARTS,
  }),
  'r.csv': 'name,number\nAda,1\nBob,2\nCem,3\n',
  'in/owl/proof.chain': PROOF,
};
const LINE = 'grade hw.json in --roster r.csv';
const SAVED = 'hw-authors.csv';

const authors = (...rows: string[]) => `${['submission,student', ...rows].join('\n')}\n`;
const linesOf = (text: string) => text.trim().split('\r\n');

test('a regrade keeps the decisions of --authors, and does not rewrite them', async () => {
  const first = await graded({ ...CLASS, a: authors('owl,2') }, `${LINE} -o g.csv --authors a`);
  const second = await graded({ ...CLASS, ...first.written }, `${LINE} -o g.csv`);

  expect(second.points).toEqual({ Ada: [0], Bob: [4], Cem: [0] });
  expect(second.stdout).toContain(`Read 1 decision on authors from ${SAVED}.`);
  expect(second.written).not.toHaveProperty([SAVED]);
});

test('crediting a submission drops no points, unless it takes them from a student', async () => {
  const regraded = async (earlier: FileTree, author: string) =>
    graded({ ...CLASS, ...earlier, a: authors(`owl,${author}`) }, `${LINE} -o g.csv --authors a`);
  const unmatched = await graded(CLASS, `${LINE} -o g.csv`);
  const credited = await regraded(unmatched.written, 'Bob');
  const corrected = await regraded(credited.written, 'Cem');

  expect(credited.totals).toEqual([0, 4, 0]);
  expect(credited.stdout).not.toContain('dropped');
  expect(corrected.stdout).toContain('Points have dropped since the last run for Bob (4 to 0).');
});

test('the hint for an edited row of a newly credited submission leads to a regrade', async () => {
  const unmatched = await graded(CLASS, `${LINE} -o g.csv`);
  const table = unmatched.text('g.csv');
  const regraded = (edited: string) =>
    graded(
      { ...CLASS, ...unmatched.written, 'g.csv': edited, a: authors('owl,Bob') },
      `${LINE} -o g.csv --authors a`,
    );

  const rejected = await regraded(table.replace(',owl,4,', ',owl,3,'));
  expect(rejected.stderr).toContain("move its edits to the student's row and then delete it");

  const moved = await regraded(table.replace(',Bob,,', ',Bob,3,').replace(/^,owl,.*\r\n/m, ''));
  expect(moved.totals).toEqual([0, 3, 0]);
});

test('an open quotation mark does not swallow a decision', async () => {
  const files = { ...CLASS, a: authors('"fox,1', 'owl",2') };
  const { stderr } = await graded(files, `${LINE} --authors a`);
  expect(stderr).toContain('a:2:1: format.syntax: the quotation mark in column 1 is not closed');
});

test('a new decision wins, and the other rows and columns stay', async () => {
  const saved = 'why;student;submission\n"two\nlines";Dora;fox\nmailed;1;owl\n';
  const files = { ...CLASS, [SAVED]: saved, a: authors('OWL,Cem', '=x,-') };
  const { points, stdout, text } = await graded(files, `${LINE} --authors a`);

  expect(points).toEqual({ Ada: [0], Bob: [0], Cem: [4] });
  expect(linesOf(text(SAVED)).slice(1)).toEqual([
    'mailed;Cem;OWL',
    ";-;'=x",
    '"two\nlines";Dora;fox',
  ]);
  expect(stdout).toContain('"OWL" (from "1" to "Cem")');
  expect(stdout).toContain(`Line 5 of ${SAVED} was skipped: "Dora" does not identify`);
  expect(text(`.sameview-backups/1/${SAVED}`)).toBe(saved);
});

test('a new decision keeps winning over one with another name for the submission', async () => {
  const files = { ...CLASS, [SAVED]: authors('owl,1'), a: authors('owl/proof.chain,2') };
  const first = await graded(files, `${LINE} --authors a`);
  const second = await graded({ ...files, ...first.written }, LINE);
  expect([first.totals, second.totals]).toEqual([
    [0, 4, 0],
    [0, 4, 0],
  ]);
});

const decisions = fc.dictionary(
  fc.constantFrom('owl', '=fox', 'a;b'),
  fc.constantFrom('1', '2', '-'),
);

slowLaw([fc.array(decisions, { minLength: 1, maxLength: 3 })], { numRuns: draws(80) })(
  'decisions that are made one after another give the same grades as all of them at once',
  async (runs) => {
    const all = { ...CLASS, 'in/=fox/proof.chain': '', 'in/a;b/proof.chain': PROOF };
    const tableOf = (made: object) =>
      authors(...Object.entries(made).map(([submission, student]) => `"${submission}",${student}`));

    let files: FileTree = all;
    for (const run of runs) {
      const { written } = await graded({ ...files, a: tableOf(run) }, `${LINE} --authors a`);
      files = { ...files, ...written };
    }
    const a = tableOf(Object.assign({}, ...runs));
    const atOnce = await graded({ ...all, a }, `${LINE} --authors a`);
    expect((await graded(files, LINE)).points).toEqual(atOnce.points);
  },
);

test.each(['grade hw.json in', `${LINE} --single`])('"%s" does not read the file', async (line) => {
  const { stdout, stderr } = await graded({ ...CLASS, [SAVED]: 'broken' }, line);
  expect([stdout, stderr]).toEqual([expect.stringContaining('1 correct'), '']);
});

test.each([
  ['a broken saved file', { [SAVED]: 'who,what\nowl,1\n' }, '', `${SAVED}:1:1: format.schema`],
  ['an unknown new author', { a: authors('owl,Dora') }, '', 'a:2:1: format.schema'],
  ['a foreign table', { 'g.csv': 'x\ny\n' }, '-o g.csv', 'is not a grade table'],
  ['a clash of outputs', {}, `-o ${SAVED}`, 'two outputs'],
])('%s stops the run before it writes anything', async (_, more, options, words) => {
  const files = { ...CLASS, a: authors('owl,2'), ...more };
  const { exit, stderr, written } = await graded(files, `${LINE} --authors a ${options}`);
  expect([exit, stderr, written]).toEqual([2, expect.stringContaining(words), {}]);
});

test('--authors may name the saved file', async () => {
  const files = { ...CLASS, [SAVED]: authors('owl,2', 'fox,Dora') };
  const { totals, written } = await graded(files, `${LINE} --authors ./${SAVED}`);
  expect([totals, written]).toEqual([[0, 4, 0], {}]);
});

test('with a seed, the decisions are next to the table, and follow it to a new one', async () => {
  const line = `grade 7 in --edition 2 ${SHEET} --roster r.csv --variants 1`;
  const files = { 'r.csv': CLASS['r.csv'], 'in/owl/all.txt': ONE + TWO, a: authors('owl,2') };
  const first = await graded(files, `${line} -o g.csv --authors a`);
  const moved = await graded({ ...files, ...first.written }, `${line} --overrides g.csv -o h.csv`);

  expect(moved.totals).toEqual([0, 2, 0]);
  expect(moved.text('h-authors.csv')).toBe(first.text('g-authors.csv'));
});

slowTest("--authors and --why use the assignment's roster, and require some roster", async () => {
  const roster = { 'r.csv': CLASS['r.csv'] };
  const { written } = await graded(roster, `worksheet ${SHEET} --roster r.csv -o hw.md`);
  const files = { ...roster, ...written, 'in/owl/all.txt': ONE, a: authors('owl,2') };
  const result = await graded(files, 'grade hw.assignment.json in --authors a --why');

  expect(result.stdout).toMatch(/Bob +owl +by authors file/);
  expect(result.written).toHaveProperty([SAVED]);
  expect((await graded(CLASS, 'grade hw.json in --why')).stderr).toContain('requires --roster');
});
