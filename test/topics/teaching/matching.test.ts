import fc from 'fast-check';
import { expect, test } from 'vitest';
import { bytesOf } from '../../../src/support/input/bytes.js';
import { readTable } from '../../../src/topics/teaching/class/read-table.js';
import { type Roster, rosterOf } from '../../../src/topics/teaching/class/roster.js';
import { seatsOf } from '../../../src/topics/teaching/class/seats.js';
import type { SavedTable } from '../../../src/topics/teaching/class/table.js';
import { PartNames } from '../../../src/topics/teaching/submissions/sections.js';
import { draws, law, slowLaw } from '../../law.js';
import { graded, ONE, SHEET, TWO, WRONG } from './graded.js';

interface Person {
  readonly first: string;
  readonly last: string;
  readonly login: string;
  readonly number: string;
  /** The platform's ID, which is often another person's student number. */
  readonly id: string;
}

const FIRST = ['Anna', 'Anna Maria', 'Maria', 'Wei', 'Li', 'Jörg', 'Joerg', 'Kim'];
const LAST = ['Schmidt', 'Maria', 'Li', 'Wei', 'Lee', 'Kim', 'Schmidt-Lee'];
const NUMBERS = ['2026', '2027', '1001', '1002', '10011', '10012', '100', '3'];

const slug = (text: string, separator: string) =>
  text.toLowerCase().replaceAll('ö', 'oe').replace(/\W+/g, separator);

/** Logins are made of the same few names, and not always of their owner's. */
const logins = fc
  .tuple(
    fc.constantFrom('', 'a', ...FIRST),
    fc.constantFrom(...LAST),
    fc.constantFrom('', '.', '-', '_'),
    fc.constantFrom('', '', '2'),
  )
  .map(([first, last, separator, digit]) => slug(`${first} ${last}`.trim(), separator) + digit);

const numbers = fc.shuffledSubarray(NUMBERS, { minLength: NUMBERS.length });
const people = fc.record({
  first: fc.constantFrom(...FIRST),
  last: fc.constantFrom(...LAST),
  login: logins,
});
const classes = fc
  .tuple(
    fc.uniqueArray(people, { selector: (it) => it.login, minLength: 2, maxLength: 8 }),
    numbers,
    numbers,
  )
  .map(([all, own, ids]) => all.map((it, i): Person => ({ ...it, number: own[i]!, id: ids[i]! })));

const nameOf = (it: Person) => `${it.first} ${it.last}`;
const attempt = (it: Person) => `HW_3_${it.login}_attempt_2026-03-01-10-00-00`;

const PATHS: Readonly<Record<string, (person: Person) => string>> = {
  moodle: (it) => `${nameOf(it)}_${it.id}_assignsubmission_file/answer1.chain`,
  canvas: (it) => `${slug(it.last + it.first, '')}_LATE_${it.id}_9${it.id}_answer1.chain`,
  gradescope: (it) => `export/submission_${it.id}/answer1.chain`,
  blackboard: (it) => `${attempt(it)}_answer1.chain`,
  ilias: (it) => `HW/Abgaben/${it.last}_${it.first}_${it.login}_${it.id}/answer1.chain`,
  'canvas quiz': (it) =>
    `${slug(`${it.last} ${it.first}`, '_')}${it.id}_question_1001_9${it.id}_answer1.chain`,
  'ilias teams': (it) =>
    `Abgaben/Team ${it.id}/${it.last}_${it.first}_${it.login}_${it.id}/answer1.chain`,
  brightspace: (it) => `${it.id}-1002 - ${nameOf(it)} - May 17, 2026 1001 AM/answer1.chain`,
  teams: (it) => `Submitted files/${nameOf(it)}/HW/Version 1001/answer1.chain`,
  classroom: (it) => `hw-3-${it.login}/answer1.chain`,
  'classroom with a year': (it) => `ds-2026-${it.login}/answer1.chain`,
  name: (it) => `${nameOf(it)}/answer1.chain`,
  login: (it) => `${it.login}/answer1.chain`,
  'name and number': (it) => `${it.number}_${slug(nameOf(it), '_')}/answer1.chain`,
  'family name and year': (it) => `${slug(it.last, '')}-2026/answer1.chain`,
};

function manifestsOf(platform: string, authors: readonly Person[]): readonly [string, string][] {
  if (platform === 'blackboard')
    return authors.map((it) => [`${attempt(it)}.txt`, `Name: ${nameOf(it)} (${it.login})\n`]);
  const entry = (it: Person) =>
    `submission_${it.id}:\n  :submitters:\n  - :name: ${nameOf(it)}\n` +
    `    :sid: '${it.number}'\n    :email: ${it.login}@example.org\n`;
  const text = authors.map(entry).join('');
  return platform === 'gradescope' ? [['export/submission_metadata.yml', text]] : [];
}

/** For each student, the paths credited to them, and whether missing answers stay open. */
async function seatsIn(
  platform: string,
  all: readonly Person[],
  authors: readonly Person[],
  hasIds: boolean,
) {
  const idHeader =
    { moodle: 'participant', canvas: 'canvas id', 'canvas quiz': 'canvas id' }[platform] ?? 'other';
  const rows = [
    ['name', 'number', 'login', idHeader],
    ...all.map((it) => [nameOf(it), it.number, it.login, hasIds ? it.id : '']),
  ].map((cells, line) => ({ line, cells }));
  const texts = [
    ...authors.map((it) => [PATHS[platform]!(it), '']),
    ...manifestsOf(platform, authors),
  ];
  const files = texts.map(([path = '', text = '']) => ({
    path,
    read: async () => ({ kind: 'bytes' as const, bytes: bytesOf(text) }),
  }));
  const roster = rosterOf({ kind: 'table', separator: ',', rows }, 1) as Roster;
  const { seats } = await seatsOf({ files, name: 'in', roster }, 'HW', new PartNames(['answer1']));
  return seats.slice(0, all.length);
}

const submitted = fc.array(fc.boolean(), { minLength: 8, maxLength: 8 });

slowLaw([fc.constantFrom(...Object.keys(PATHS)), classes, submitted, fc.boolean()], {
  numRuns: draws(1500),
})(
  'no work is credited to the wrong student, and no author of unmatched work counts as absent',
  async (platform, all, hasSubmitted, hasIds) => {
    const authors = all.filter((_, i) => hasSubmitted[i]);
    // A folder that spells out another student's login and number can only be taken for theirs.
    const spellsOut = (author: Person, other: Person) =>
      other !== author && PATHS[platform]!(author).startsWith(`${other.login}-${other.number}/`);
    fc.pre(authors.every((author) => all.every((other) => !spellsOut(author, other))));
    const seats = await seatsIn(platform, all, authors, hasIds);
    for (const [i, { files, mayHaveMore }] of seats.entries()) {
      const own = hasSubmitted[i] ? [PATHS[platform]!(all[i]!)] : [];
      expect(files.map((it) => it.path)).toEqual(mayHaveMore && files.length === 0 ? [] : own);
    }
  },
);

law([fc.constantFrom('moodle', 'canvas', 'canvas quiz', 'gradescope', 'blackboard'), classes], {
  numRuns: draws(200),
})(
  "a platform's identifiers match every student, however similar the names are",
  async (platform, all) => {
    const seats = await seatsIn(platform, all, all, true);
    expect(seats.map((it) => it.files.length)).toEqual(all.map(() => 1));
  },
);

const LINE = `grade 7 in --edition 2 ${SHEET}`;
const WITH_ROSTER = `${LINE} --roster r --variants 1`;

test.each([
  ['jo.lee', 'name,login\nJo Ann Lee,jo.lee\nJo Lee,jo.lee2', 'Jo Lee or Jo Ann Lee'],
  ['wu-2025', 'name,number\nAl Ng,2025\nJo Wu,2024', 'Al Ng (2025) or Jo Wu (2024)'],
  ['wu-4711', 'name,number\nAl Ng,4711\nJo Wu,4712', 'Al Ng (4711) or Jo Wu (4712)'],
])('the folder %s matches two students, so both need review', async (folder, r, authors) => {
  const files = { r, [`in/${folder}/all.txt`]: ONE + TWO };
  const { totals, stdout } = await graded(files, WITH_ROSTER);
  expect(totals).toEqual([null, null, 2]);
  expect(stdout).toContain(`${folder}  may belong to ${authors}\n`);
});

test.each([
  [
    'Student,ID,SIS User ID,SIS Login ID,Section,HW (7)\n,,,,,Manual Posting\n' +
      '  Points Possible,,,,,2\n"Ng, Al",51,s1,an,A,\n' +
      '"Wu, Jo",52,s2,jw,A,\n"Student, Test",9,,f,A,',
    'ngalbert_51_text.html',
  ],
  ['identifier,github_username,github_id,name\n"Ng, Al",an,5,x\n"Wu, Jo",,,', 'hw-an/all.txt'],
])('the platform export %j is read as a roster of two students', async (r, path) => {
  const { points } = await graded({ r, [`in/${path}`]: `<pre>${ONE}${TWO}</pre>` }, WITH_ROSTER);
  expect(points).toEqual({ 'Ng, Al': [1, 1], 'Wu, Jo': [0, 0] });
});

test('every member of a Gradescope group gets the points for the group’s submission', async () => {
  const { points } = await graded({
    'in/submission_1/answer1.chain': ONE,
    'in/submission_metadata.yml':
      "submission_1:\n  :submitters:\n  - :name: 'Al O''Hara'\n  - :name: Jo\n  :history:\n" +
      '  - :submitters:\n    - :name: Former\n',
  });
  expect(points).toEqual({ "Al O'Hara": [1, 0], Jo: [1, 0] });
});

test('Blackboard’s newest attempt is graded, as is an answer in its text field', async () => {
  const { points } = await graded({
    'in/HW_an_attempt_2026-03-01-10-00-00_answer1.chain': WRONG,
    'in/HW_an_attempt_2026-03-02-09-00-00_answer1.chain': ONE,
    'in/HW_an_attempt_2026-03-02-09-00-00.txt': 'Name: Al Ng (an)\nAssignment: HW\n',
    'in/HW_jw_attempt_2026-03-02-09-00-00.txt': `Name: Jo Wu (jw)\nSubmission Field:\n${TWO}`,
  });
  expect(points).toMatchObject({ 'Al Ng': [1, 0], 'Jo Wu': { 1: 1 } });
});

test.each([
  [['al/hw_3_2026_answer1.chain', 'jo/hw_3_2026_answer1.chain'], 'al jo'],
  [['hw_3_1001_answer1.chain', 'hw_3_1002_answer1.chain'], 'hw_3_1001 hw_3_1002'],
])('the manually named files %j are not read as a Canvas download', async (paths, students) => {
  const { points } = await graded(Object.fromEntries(paths.map((it) => [`in/${it}`, ONE])));
  expect(Object.keys(points).join(' ')).toBe(students);
});

test('a Canvas roster assigns the same variants as in earlier releases', async () => {
  const csv = 'Student,ID,SIS User ID\n  Points Possible,,\n"Ng, Al",51,s1\n"Wu, Jo",52,s2\n';
  const roster = rosterOf((await readTable(bytesOf(csv))) as SavedTable, undefined) as Roster;
  expect(roster.students.map((it) => it.variant)).toEqual([2, 3]);
});
