import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { graded, SHEET, TWO, WRONG } from './graded.js';

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const PARTS = [{ name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } }];
const COURSE = {
  'hw.json': JSON.stringify({
    format: 'sameview/assignment',
    version: 1,
    title: 'T',
    parts: PARTS,
  }),
  'r.csv': 'name\nAda\nBob\nCem\n',
};

slowTest('a regrade lists each changed grade once, with the old and the new one', async () => {
  const line = 'grade hw.json in -o g.csv';
  const early = { ...COURSE, 'in/Ada/proof.chain': PROOF, 'in/Bob/proof.chain': '' };
  const first = await graded(early, line);
  expect(first.stdout).not.toContain('Changed');

  const late = { ...early, 'in/Bob/proof.chain': PROOF, 'in/Cem/proof.chain': PROOF };
  const second = await graded({ ...late, ...first.written }, line);
  expect(second.stdout).toContain('grades:\n  Bob  from open to 4\n  Cem  from no grade to 4\n\n');

  let table = { ...second.written };
  for (const [before, after] of [
    [4, 3],
    [3, 2],
  ]) {
    const text = Buffer.from(table['g.csv'] ?? []).toString();
    const edited = text.replace(`Ada,${before}`, `Ada,${after}`);
    const { data, written } = await graded({ ...late, ...table, 'g.csv': edited }, line);
    expect(data?.['changedGrades']).toEqual([{ student: 'Ada', before, after }]);
    table = written;
  }
  expect((await graded({ ...late, ...table }, line)).stdout).not.toContain('Changed');
});

test('the report says only once why the absent students are open', async () => {
  const files = { ...COURSE, 'in/owl/proof.chain': PROOF };
  const { stdout, totals } = await graded(files, 'grade hw.json in --roster r.csv');

  expect(totals).toEqual([null, null, null, 4]);
  expect(stdout).toContain('an unmatched one may be theirs:\n  Ada\n  Bob\n  Cem\n');
  expect(stdout).not.toContain('Needs review');
});

test.each([
  ['Haddad, Fatima (late)', ['Fatima Haddad', 'Fatima Rao']],
  ['Yilmaz, Emre (late)', ['Emre Yılmaz']],
  ['Gus (late)', ['Gus']],
  ['Gus with Yilmaz', ['Emre Yılmaz', 'Gus']],
  ['Haddad (late)', ['Emre Yılmaz', 'Fatima Haddad', 'Fatima Rao', 'Gus']],
])('the unmatched folder %j leaves %j open', async (folder, open) => {
  const r = 'name\nEmre Yılmaz\nFatima Haddad\nFatima Rao\nGus\n';
  const files = { ...COURSE, r, [`in/${folder}/proof.chain`]: PROOF };
  const { points } = await graded(files, 'grade hw.json in --roster r');
  expect(Object.keys(points).filter((name) => points[name]?.[0] === null)).toEqual(open);
});

test.each(['human', 'github'])(
  'the %s report has one line per absent student',
  async (reporter) => {
    const files = { 'r.csv': COURSE['r.csv'], 'in/Ada/answer2.chain': TWO };
    const options = `--roster r.csv --variants 1 --reporter ${reporter}`;
    const line = `grade 7 in --edition 2 ${SHEET} ${options}`;
    expect((await graded(files, line)).stdout.match(/Bob/g)).toHaveLength(1);
  },
);

test.each([
  ['$&\nSee me.', 'See me.'],
  ['$&. See me.', 'proof: See me.'],
  ['See me. $&', 'See me.'],
])('the feedback does not repeat the error in the comment %j', async (edit, comment) => {
  const files = { ...COURSE, 'in/Ada/proof.chain': PROOF.replace('~p1', '~p2') };
  const line = 'grade hw.json in -o g.csv --feedback out';
  const first = await graded(files, line);
  const table = first.text('g.csv').replace(/proof, line [^"]*/, edit);
  const { text } = await graded({ ...files, ...first.written, 'g.csv': table }, line);

  expect(text('out/Ada.md').match(/can distinguish/g)).toHaveLength(1);
  expect(text('out/Ada.md')).toContain(`points\n\n${comment}\n\n## proof`);
});

test.each([
  ['Lukasz Mueller', ['Łukasz Müller', 'Al Ng'], 'Łukasz Müller'],
  ['berg_soren', ['Søren Berg', 'Al Ng'], 'Søren Berg'],
  ['Đorđe Ilić', ['Dorde Ilic', 'Al Ng'], 'Dorde Ilic'],
  ['soren berg', ['Søren Berg', 'Soren Berg'], 'Soren Berg'],
  ['søren berg', ['Søren Berg', 'Soren Berg'], 'Søren Berg'],
  ['Emre Yilmaz', ['Emre Yılmaz', 'Al Ng'], 'Emre Yılmaz'],
  ['Thora Saether', ['Þóra Sæther', 'Al Ng'], 'Þóra Sæther'],
  ['Guenes Yildiz', ['Güneş Yıldız', 'Al Ng'], 'Güneş Yıldız'],
  ['Gunes Yildiz', ['Güneş Yıldız', 'Al Ng'], 'Güneş Yıldız'],
  ['Ivan Petrov', ['Иван Петров', 'Al Ng'], 'Ivan Petrov'],
  ['张伟', ['章伟', 'Al Ng'], '张伟'],
  ['Li Mmmdov', ['Əli Məmmədov', 'Al Ng'], 'Li Mmmdov'],
  ['Michal Bialy', ['Michał Bialy', 'Michal Biały'], 'Michal Bialy'],
])('the folder %s, with the roster %j, is graded as %s', async (folder, names, student) => {
  const files = {
    ...COURSE,
    r: ['name', ...names].join('\n'),
    [`in/${folder}/proof.chain`]: PROOF,
  };
  const { points } = await graded(files, 'grade hw.json in --roster r');
  expect(Object.keys(points).filter((name) => points[name]?.[0] === 4)).toEqual([student]);
});

test.each([
  ["It's clear that p0 can't know.", false],
  ["sameview/chain 1\nn=3 f=1\nIt's clear.\n", false],
  [PROOF.replace('sameview/chain 1', ''), true],
])('feedback has notes from the parser only on what it could read: %#', async (answer, hasNote) => {
  const files = { ...COURSE, 'in/Ada/proof.txt': answer };
  const { text } = await graded(files, 'grade hw.json in --feedback out');
  expect(text('out/Ada.md')).toContain('# T: Ada');
  expect(text('out/Ada.md').includes('Note:')).toBe(hasNote);
});

test('--partial gives partial credit with a version 1 file, as its field does', async () => {
  const exercises = ['witness', 'missing'];
  const sheet = { seed: 7, edition: 2, processes: 3, faulty: 1, exercises };
  const filesWith = (worksheet: object) => ({
    'hw.json': JSON.stringify({ format: 'sameview/assignment', version: 1, worksheet, parts: [] }),
    'in/Ada/answer1.chain': WRONG,
    'in/Ada/answer2.chain': TWO,
  });

  const typed = await graded(filesWith(sheet), 'grade hw.json in --partial');
  expect(typed.points).toEqual({ Ada: [0.67, 1] });
  const { points } = await graded(filesWith({ ...sheet, partial: true }), 'grade hw.json in');
  expect(points).toEqual({ Ada: [0.67, 1] });
});
