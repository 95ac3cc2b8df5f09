import fc from 'fast-check';
import { zipSync } from 'fflate';
import { expect, test } from 'vitest';
import { unicodeText } from '../../any-text.js';
import { draws, slowLaw } from '../../law.js';
import { type FileTree, graded, HEAD, ONE, SHEET, TWO, WRONG } from './graded.js';

const PNG = Buffer.from('\x89PNG\r\n\x1a\n\0', 'latin1');
const FORM = ONE.replace(/~p\d/g, '~p?');
const bare = (chain: string) => chain.replace(HEAD, '');
const html = (text: string) =>
  text.replace(/.*\n/g, (it) => `<p dir="ltr">${it.trim().replaceAll(' ', '&nbsp;')}</p>`);
const inFolder = (folder: string, files: FileTree) =>
  Object.fromEntries(Object.entries(files).map(([path, it]) => [`${folder}/${path}`, it]));

test.each([
  'answer1.chain.txt',
  'Answer 1.chain',
  'answer1_final.chain',
  'answer1 (1).chain',
  'Aufgabe_01.txt',
])('a file named %s is graded as answer1, and the feedback says so', async (name) => {
  const files = { [`in/ada/${name}`]: ONE.replace('-p', '–p'), [`in/bob-${name}`]: WRONG };
  const { points, text } = await graded(files, `grade 7 in --edition 2 ${SHEET} --feedback out`);
  expect(points).toEqual({ ada: [1, 0], bob: [0, 0] });
  expect(text('out/ada.md')).toMatch(/Note: answer1 was read from .*; read – as -/);
  expect(text('out/ada.md')).toContain('Correct: a valid chain of 3 links from 100 p0@1 to ');
});

test.each<[string, FileTree, (number | null)[]]>([
  ['two chains in one text', { 'all.txt': `Hello!\n${TWO}\n${ONE}Bye\n` }, [1, 1]],
  ['headings', { 'answer1.txt': `Exercise 1:\n${bare(WRONG)}## Aufgabe 2\n${bare(TWO)}` }, [0, 1]],
  ['online text', { 'onlinetext.html': `${html(ONE + TWO)}<del>~p0 111</del>` }, [1, 1]],
  [
    'a draft and notes',
    { 'answer1.chain': ONE, 'x.chain': WRONG, 'answer1-notes.txt': 'hm' },
    [1, 0],
  ],
  ['a mistyped last link', { 'all.txt': TWO + ONE.replace('~p0', '-p0') }, [null, 1]],
  ['an equal copy', { 'answer1.chain': ONE, 'answer1 (1).chain': ONE }, [1, 0]],
  ['a picture beside a right text', { 'answer1.chain': ONE, 'answer1.png': PNG }, [1, 0]],
  ['a picture beside a wrong text', { 'answer1.chain': WRONG, 'answer1.png': PNG }, [null, 0]],
  ['a scan', { 'answer1.chain': ONE, 'scan.pdf': '%PDF-1.4' }, [1, null]],
  ['a copy of the form, filled in', { 'answer1.chain': FORM, 'mine.txt': ONE }, [null, 0]],
  ['the empty form and a scan', { 'answers.txt': FORM + TWO, 'scan.png': PNG }, [null, 1]],
  ['a wrong text and any picture', { 'answers.txt': WRONG + TWO, 'logo.png': PNG }, [0, 1]],
  ['words below a heading', { 'all.txt': `${TWO}Exercise 1:\np2, p1, p0\n` }, [null, 1]],
  ['a chain in one line', { 'all.txt': `${ONE}# answer2\n${TWO.replaceAll('\n~', ' ~')}` }, [1, 1]],
  ['a last link without a sign', { 'all.txt': ONE + TWO.replace('~p2 ', '') }, [1, null]],
  ['rich text', { 'answer1.chain': `{\\rtf1 ${ONE}}` }, [null, 0]],
  ['words after the chain', { 'answer1.chain': `${ONE}Is this right?\n` }, [null, 0]],
  ['the form as it was', { 'answer1.chain': FORM }, [0, 0]],
  [
    'a comment in another encoding',
    { 'answer1.chain': Buffer.from(`#\x81\n${ONE}`, 'latin1') },
    [null, 0],
  ],
])('a submission with %s is graded, or left for review if ambiguous', async (_, files, ada) => {
  const { points, stdout } = await graded(inFolder('in/ada', files));
  expect(points).toEqual({ ada });
  expect(stdout.includes('Needs review:')).toBe(ada.includes(null));
});

test.each([
  [['class/ada/answer1.chain', 'class/bob/sub/answer1.chain', 'grades.csv'], 'ada bob'],
  [['a/b/ada-answer1.chain', 'a/b/bob-answer1.chain'], 'ada bob'],
  [['class/a.txt', 'class/b.txt', 'class/c.txt', 'class/d.txt'], 'a b c d'],
  [['late.txt', 'class/ada/answer1.chain', 'class/bob/answer1.chain'], 'ada bob late'],
  [['x/Ada_7_assignsubmission_file/a.txt', 'x/Ada_7_assignsubmission_onlinetext/b.html'], 'Ada'],
  [['ada/one/answer1.chain', 'ada/two/answer2.chain'], 'ada'],
  [['ada/answer1.chain', 'ada/old/answer1.chain'], 'ada'],
  [['ada/first.chain', 'ada/second.chain'], 'ada'],
])('the files %j are attributed to the students %s', async (paths, students) => {
  const { points } = await graded(Object.fromEntries(paths.map((it) => [`in/${it}`, ONE])));
  expect(Object.keys(points).join(' ')).toBe(students);
});

test.each([
  ['2026-03-01 10:01', 1, '"answer1 (1).chain" is the newest and was graded'],
  ['2026-02-28 23:00', 0, '"answer1.chain" is the newest and was graded'],
  ['2026-03-01 10:00', null, 'submitted 2 times'],
  ['1980-01-02 00:00', null, 'submitted 2 times'],
])(
  'the newer of two uploads in a zip is graded: a correct one dated %s earns %s points',
  async (mtime, earned, words) => {
    const archive = zipSync({
      'ada/answer1.chain': [Buffer.from(WRONG), { mtime: '2026-03-01 10:00' }],
      'ada/answer1 (1).chain': [Buffer.from(ONE), { mtime }],
    });
    const { points, stdout } = await graded({ in: archive });
    expect(points).toEqual({ ada: [earned, 0] });
    expect(stdout).toContain(words);
  },
);

const FRAGMENTS = [
  ...WRONG.split(/(?<=\n)/),
  ...'<p>|<!--|&#0;|{|\0|\n|answer2:\n|2a: |?|#|p9'.split('|'),
];
const anyText = fc.array(fc.oneof(fc.constantFrom(...FRAGMENTS), unicodeText()), {
  size: 'medium',
});

slowLaw([anyText, fc.constantFrom('answer1.chain', 'answer2.txt', 'onlinetext.html')], {
  numRuns: draws(100),
})(
  'arbitrary text never crashes grading, and never earns full points with a wrong witness',
  async (fragments, name) => {
    const files = { [`in/ada/${name}`]: fragments.join(''), 'in/bob/answer1.chain': ONE };
    const { points } = await graded(
      files,
      'grade 7 in --edition 2 -n 3 -f 1 --exercises witness,view --partial --feedback out',
    );
    expect(points['ada']![0]).not.toBe(1);
    expect(points['bob']![0]).toBe(1);
  },
);
