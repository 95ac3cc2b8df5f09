import { execFileSync } from 'node:child_process';
import {
  mkdirSync,
  readdirSync,
  readFileSync,
  symlinkSync,
  truncateSync,
  writeFileSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseXml, type XmlElement } from '@rgrove/parse-xml';
import { parse } from 'csv-parse/sync';
import { zipSync } from 'fflate';
import { describe, expect, test } from 'vitest';
import { PLAIN } from '../../../../src/report/style.js';
import { bytesOf } from '../../../../src/support/input/bytes.js';
import { invalid } from '../../../../src/support/input/diagnostic.js';
import { Reading } from '../../../../src/support/input/reading.js';
import { gradebookCsv } from '../../../../src/topics/teaching/gradebook/grade-table.js';
import { gradingAnswer } from '../../../../src/topics/teaching/gradebook/grading-answer.js';
import { gradeClass } from '../../../../src/topics/teaching/grading/grade-class.js';
import type { SubmittedFile } from '../../../../src/topics/teaching/submissions/submission.js';
import { en } from '../../../../src/topics/teaching/texts/en.js';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, sharedFolder, writerIn } from '../../../folder.js';
import { posixTest, slowTest } from '../../../law.js';

const CLASS = fileURLToPath(
  new URL('../../../../scenarios/grading/grade-a-class', import.meta.url),
);
const SHEET = join(CLASS, 'homework.json');

const [root, folder] = [sharedFolder(), emptyFolder()];

const RIGHT = readFileSync(join(CLASS, 'handed-in/tony/answer1.chain'), 'utf8');

/** Writes submitted files, by their paths. */
function handIn(files: Readonly<Record<string, string>>): void {
  for (const [path, content] of Object.entries(files)) writerIn(folder)(path, content);
}

/** The table of a class: a line per submission, without the total. */
async function table(...options: readonly string[]): Promise<readonly string[]> {
  const { stdout } = await sameview(['grade', SHEET, folder, ...options]);
  return stdout
    .split('\n\n')[0]!
    .split('\n')
    .map((it) => it.trim().replace(/ {2,}/g, ' | '));
}

/** Eleven of the thirty submissions of the class. */
const WRONG: Readonly<Record<string, string>> = {
  'ada/answer1': 'claim.model',
  'alan/answer1': 'claim.end',
  'donald/answer1': 'claim.end',
  'edsger/answer1': 'link.view-differs',
  'frances/answer1': 'format.syntax',
  'grace/answer2': 'claim.witness',
  'john/answer2': 'link.no-witness',
  'leslie/answer2': 'link.witness-faulty',
  'margaret/answer2': 'submission.other-part',
  'nancy/answer2': 'claim.model',
  'niklaus/answer2': 'format.syntax',
};

slowTest('one command writes both a valid CSV of grades and a valid JUnit report', async () => {
  const grades = join(folder, 'grades.csv');
  const line = ['grade', SHEET, join(CLASS, 'handed-in'), '-o', grades, '--reporter', 'junit'];
  const { exit, stdout } = await sameview(line);
  expect(exit).toBe(1);

  const rows: Record<string, string>[] = parse(readFileSync(grades), { columns: true });
  expect(rows).toHaveLength(15);
  for (const { 'Full name': name, Grade, answer1, answer2, ...row } of rows) {
    if (name === 'frances') {
      // An empty file is left to a person.
      expect([Grade, answer1, answer2]).toEqual(['', '', '2']);
      continue;
    }
    if (name === 'margaret') {
      // So is an answer to another part.
      expect([Grade, answer1, answer2]).toEqual(['', '3', '']);
      continue;
    }
    expect(Number(Grade)).toBe(Number(answer1) + Number(answer2));
    expect([answer1, answer2]).toEqual([
      `${name}/answer1` in WRONG ? '0' : '3',
      `${name}/answer2` in WRONG ? '0' : '2',
    ]);
    expect(row['Feedback comments'] === '').toBe(Grade === '5');
  }

  const cases = elements(elements(parseXml(stdout).root!)[0]!);
  const failures = cases.flatMap((it) =>
    elements(it).flatMap(({ name, attributes }) =>
      name === 'failure' ? [[it.attributes['name'], attributes['type']]] : [],
    ),
  );
  expect(cases).toHaveLength(30);
  const testName = (path: string) => path.replace('/', ': ');
  expect(failures).toEqual(Object.entries(WRONG).map(([name, code]) => [testName(name), code]));
});

slowTest('a zip archive is graded like the folder', async () => {
  const files = readdirSync(join(CLASS, 'handed-in'), { recursive: true, encoding: 'utf8' })
    .filter((it) => it.endsWith('.chain'))
    .map((it) => [it, new Uint8Array(readFileSync(join(CLASS, 'handed-in', it)))] as const);
  const archive = join(folder, 'class.zip');
  writeFileSync(archive, zipSync(Object.fromEntries(files)));
  expect(await sameview(['grade', SHEET, archive])).toEqual(
    await sameview(['grade', SHEET, join(CLASS, 'handed-in')]),
  );
});

function elements({ children }: XmlElement): readonly XmlElement[] {
  return children.filter((it): it is XmlElement => it.type === 'element');
}

posixTest('a submission that cannot be graded gets a row with the reason', async () => {
  handIn({
    'ada/answer1.chain': RIGHT,
    'ada/answer2 (1).chain': RIGHT,
    'ben/answer1.chain': RIGHT,
    'ben/final-answer1.chain': `${RIGHT}~p0 1111\n`,
    'cem/answer1.docx': 'PK\u0003\u0004\0\0',
    'dan/answer1.chain': '',
    'fay/notes.txt': 'p0: a! []\n',
    '.DS_Store': 'x',
    '__MACOSX/ada/answer1.chain': 'x',
  });
  truncateSync(join(folder, 'dan/answer1.chain'), 2 ** 30);
  mkdirSync(join(folder, 'eve'));
  symlinkSync(join(folder, 'ada/answer1.chain'), join(folder, 'eve/answer1.chain'));
  execFileSync('mkfifo', [join(folder, 'eve/answer2.chain')]);
  expect(await table()).toEqual([
    'ada | answer1 | right | 3/3',
    'ada | answer2 | open | ?/2 | this is an answer to answer1',
    'ben | answer1 | open | ?/3 | ' +
      'answer1 was submitted 2 times: "answer1.chain" and "final-answer1.chain"',
    'ben | answer2 | wrong | 0/2 | answer2 was not submitted',
    'cem | answer1 | open | ?/3 | 1:1: this is an office document or an archive',
    'cem | answer2 | wrong | 0/2 | answer2 was not submitted',
    'dan | answer1 | open | ?/3 | ' +
      'the file has 1,073,741,824 bytes, but the limit is 4,194,304',
    'dan | answer2 | wrong | 0/2 | answer2 was not submitted',
    'eve | answer1 | open | ?/3 | this is a symbolic link, which is not followed',
    'eve | answer2 | open | ?/2 | this is not a file',
    'fay | answer1 | open | ?/3 | answer1 was not submitted, unless it is in "notes.txt"',
    'fay | answer2 | open | ?/2 | answer2 was not submitted, unless it is in "notes.txt"',
  ]);
});

posixTest('a folder that directly contains answers is graded as one student', async () => {
  handIn({ 'answer1.chain': RIGHT, 'README.md': '# Homework', 'homework.json': '{}' });
  const { stdout } = await sameview(['grade', SHEET, folder, '--reporter', 'github']);
  expect(stdout.match(/^::\w+ file=.*?,/gm)).toEqual([
    `::notice file=${folder}/answer1.chain,`,
    `::error file=${join(folder, basename(folder))}/answer2,`,
  ]);
});

test('if a student’s folder is unreadable, the grades are left for manual review', async () => {
  const denied = invalid('file.unreadable', undefined, 'cannot read the file: permission denied');
  const files: readonly SubmittedFile[] = [
    { path: 'ada/', read: async () => denied },
    { path: 'bob/answer1.chain', read: async () => ({ kind: 'bytes', bytes: bytesOf(RIGHT) }) },
    { path: 'bob/old/', read: async () => denied },
  ];
  const parts = ['answer1', 'answer2'].map((name) => ({
    kind: 'chain' as const,
    name,
    points: 0.1,
    requirements: {},
  }));
  const grading = gradeClass(
    { title: 'Homework', identity: 'Homework', parts, variants: [parts], hints: 'few', texts: en },
    { files, name: 'class', reading: () => new Reading() },
  );
  let step = await grading.next();
  while (step.done !== true) step = await grading.next();
  const book = step.value;
  const rows: string[][] = parse(gradebookCsv(book), { from_line: 2 });
  const unread = 'cannot read the file: permission denied';
  expect(
    rows.map(([, name, grade, , , remark, ...points]) => [name, grade, remark, points]),
  ).toEqual([
    ['ada', '', `answer1: ${unread}\nanswer2: ${unread}`, ['', '']],
    ['bob', '', `answer2: ${unread}`, ['0.1', '']],
  ]);
  const text = String(gradingAnswer(book, 'class').text?.({ style: PLAIN }));
  expect(text).toMatch(/ada +answer1 +open +\?\/0\.1 +cannot read the file/);
});

posixTest('escape sequences in folder and file names never reach the terminal', async () => {
  handIn({ '\u001b[2Jada/\u001b[31m.chain': RIGHT, 'bob/answer1.chain': RIGHT });
  for (const options of [['--format', 'csv'], ['--format', 'json'], [], ['--reporter', 'github']]) {
    const { stdout } = await sameview(['grade', SHEET, folder, ...options]);
    expect(stdout).toContain('[2Jada');
    expect(stdout).not.toContain('\u001b');
  }
});

test('a file without a student’s name does not affect other students’ grades', async () => {
  handIn({
    'answer1.chain': RIGHT,
    'ada-answer1.chain': RIGHT,
    'bob_answer1.chain': 'no chain',
    'notes.txt': 'to do',
  });
  const rows = (await table()).filter((it) => it.includes('answer1 |'));
  expect(rows.map((it) => it.split(' | ').slice(0, 3))).toEqual([
    ['ada', 'answer1', 'right'],
    ['bob', 'answer1', 'open'],
    [basename(folder), 'answer1', 'right'],
  ]);
});

test('Moodle folder names become participant IDs and names in the CSV', async () => {
  handIn({
    'Zoë Ng_4711_assignsubmission_file/answer1.chain': RIGHT,
    'Zoë Ng_815_assignsubmission_file_answer1.chain': RIGHT,
    '=1+1_7_assignsubmission_file_/answer1.chain': RIGHT,
  });
  const { stdout } = await sameview(['grade', SHEET, folder, '--format', 'csv']);
  const rows: Record<string, string>[] = parse(stdout, { columns: true });
  expect(rows.map((it) => [it['Identifier'], it['Full name'], it['Grade']])).toEqual([
    ['Participant 7', "'=1+1", '3'],
    ['Participant 4711', 'Zoë Ng', '3'],
    ['Participant 815', 'Zoë Ng', '3'],
  ]);
});

describe('feedback', () => {
  const names = (path: string) => readdirSync(path).sort();

  test('is one file per student, with as much detail as --hints allows', async () => {
    handIn({ 'john/answer2.chain': readFileSync(`${CLASS}/handed-in/john/answer2.chain`, 'utf8') });
    const told = async (hints: string) => {
      await table('--feedback', join(root, hints), '--hints', hints);
      return readFileSync(join(root, hints, 'john.md'), 'utf8');
    };
    expect(await told('all')).toContain(
      'has no witness: p0 receives a different round-1 message from p2',
    );
    expect(await told('few')).toMatch(/^- Line 5, column 1: link 1, .* has no witness\n/m);
    expect(await told('none')).toContain('- at least one link is invalid\n');
    expect(await told('none')).not.toContain('Line');
  });

  test('is never written outside its folder, whatever students are called', async () => {
    const archive = join(folder, 'class.zip');
    const files = [
      '../../answer1.chain',
      'a\\..\\b/answer1.chain',
      '/etc/answer1.chain',
      'ETC/answer1.chain',
    ];
    writeFileSync(
      archive,
      zipSync(Object.fromEntries(files.map((it) => [it, Buffer.from(RIGHT)]))),
    );
    const before = names(folder);
    const out = join(folder, 'out');
    const { exit, stderr } = await sameview(['grade', SHEET, archive, '--feedback', out]);
    expect([exit, stderr]).toEqual([1, '']);
    expect(names(folder)).toEqual([...before, 'out'].sort());
    expect(names(out)).toEqual(['ETC.md', 'a.md', 'class.md', 'etc (2).md']);
  });

  posixTest('is not written through a symbolic link', async () => {
    handIn({ 'ada/answer1.chain': RIGHT });
    const [out, victim] = [join(root, 'linked'), join(root, 'victim')];
    mkdirSync(out);
    writeFileSync(victim, 'keep me');
    symlinkSync(victim, join(out, 'ada.md'));
    const { exit, stderr } = await sameview(['grade', SHEET, folder, '--feedback', out]);
    expect(exit).toBe(2);
    expect(stderr).toContain('it is a symbolic link');
    expect(readFileSync(victim, 'utf8')).toBe('keep me');
  });
});
