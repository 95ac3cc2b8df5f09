import { expect, test } from 'vitest';
import { sampled, shuffled } from '../../law.js';
import { graded, ONE, SHEET, TWO, WRONG } from './graded.js';

const LINE = `grade 7 in --edition 2 ${SHEET}`;
const WITH_ROSTER = `${LINE} --roster r --variants 1`;
const ROSTER = 'name,number,login\nAl Ng,1001,dev\nJo Wu,1224,jw\nMo Li,1003,mo-l';

interface Author {
  readonly name: string;
  readonly login: string;
  readonly number: string;
  /** The platform's ID for the user, which is another student's number. */
  readonly id: string;
}

const STUDENTS: readonly Author[] = [
  { name: 'Al Ng', login: 'dev', number: '1001', id: '1224' },
  { name: 'Jo Wu', login: 'jw', number: '1224', id: '1003' },
  { name: 'Mo Li', login: 'mo-l', number: '1003', id: '5001' },
];
/** His login ends in a student's, and his ID is that student's number. */
const STRANGER: Author = { name: 'Tom Berg', login: 'pl-dev', number: '7007', id: '1001' };

const reversed = ({ name }: Author, separator: string) => name.split(' ').reverse().join(separator);

/** The path of a first upload, and that of a second one if the layout allows it. */
const LAYOUTS: Readonly<Record<string, (it: Author, upload: 1 | 2) => string>> = {
  moodle: (it, k) =>
    `${it.name}_${it.id}_assignsubmission_file/answer1${k > 1 ? ' (1)' : ''}.chain`,
  canvas: (it, k) => `${reversed(it, '').toLowerCase()}_${it.id}_122${k}_answer1.chain`,
  quiz: (it, k) => `${reversed(it, '_').toLowerCase()}${it.id}_question_1224_${k}_answer1.chain`,
  blackboard: (it, k) => `HW_${it.login}_attempt_2026-03-0${k}-12-24-00_answer1.chain`,
  ilias: (it, k) => `Abgaben/${reversed(it, '_')}_${it.login}_${it.id}/${k}/answer1.chain`,
  team: (it, k) =>
    `Abgaben/Team ${it.id}/${reversed(it, '_')}_${it.login}_${it.id}/${k}/answer1.chain`,
  brightspace: (it, k) => `${it.id}-1003 - ${it.name} - May ${k}, 2026 1224 PM/answer1.chain`,
  teams: (it, k) => `Submitted files/${it.name}/Sheet 7/Version ${k}/answer1.chain`,
  classroom: (it, k) => `sheet-7-${it.login}${k > 1 ? '-1' : ''}/answer1.chain`,
  numbers: (it, k) => `DS_HW_3_${it.number}${k > 1 ? '_new' : ''}/answer1.chain`,
  prefixes: (it, k) => `${it.name.split(' ')[1]!.toLowerCase()}_${it.number}_${k}_answer1.chain`,
};

/** A student's uploads. The last one is the answer that should count. */
const UPLOADS = [[], [ONE], [WRONG], [WRONG, ONE]];

// A lone stranger whose ID is a student's number looks exactly like that student's own file.
const classes = UPLOADS.flatMap((a) => UPLOADS.flatMap((b) => UPLOADS.map((c) => [a, b, c])))
  .filter((given) => given.some((it) => it.length > 0))
  .flatMap((given) => [false, true].map((hasStranger) => ({ given, hasStranger })));

test.each(Object.keys(LAYOUTS))(
  'in the folder layout %s, nobody gets another’s work, and no correct answer gets a final 0',
  async (layout) => {
    for (const it of sampled(shuffled(classes))) await expectFairGrades(layout, it);
  },
);

async function expectFairGrades(layout: string, { given, hasStranger }: (typeof classes)[number]) {
  const authors = [...STUDENTS.map((it, i) => [it, given[i]!] as const)];
  if (hasStranger) authors.push([STRANGER, [ONE]]);
  const owners = new Map<string, string>();
  const files = authors.flatMap(([author, texts]) =>
    texts.map((text, i) => {
      const path = LAYOUTS[layout]!(author, i === 0 ? 1 : 2);
      owners.set(path, author.name);
      return [`in/${path}`, text];
    }),
  );
  const label = [...owners.keys()].join('\n');
  const { data, points } = await graded({ r: ROSTER, ...Object.fromEntries(files) }, WITH_ROSTER);
  const students = data!['students'] as {
    name: string;
    isUnlisted?: true;
    submissions: { file?: string }[];
  }[];
  for (const { name, submissions } of students.filter((it) => !it.isUnlisted))
    for (const { file } of submissions) if (file) expect(owners.get(file), label).toBe(name);
  for (const [i, { name }] of STUDENTS.entries()) {
    const own = students.findIndex((it) => it.name === name && !it.isUnlisted);
    expect(own).toBeGreaterThanOrEqual(0);
    if (given[i]!.includes(ONE)) expect(points[name]![0], label).not.toBe(0);
    if (given[i]!.length === 1 && given[i]![0] === ONE) expect(points[name]![0], label).toBe(1);
  }
}

test('Brightspace: each part’s latest upload counts, and IDs lose their leading #', async () => {
  const { points, data } = await graded(
    {
      r: 'OrgDefinedId,Username,Last Name,First Name,End-of-Line Indicator\n#301,#al.ng,Ng,Al,#',
      'in/15-35 - Al Ng - May 9, 2026 1159 PM/answer1.chain': WRONG,
      'in/15-35 - Al Ng - May 9, 2026 1159 PM/answer2.chain': TWO,
      'in/15-35 - Al Ng - May 18, 2026 1201 AM/answer1.chain': ONE,
      'in/index.html': '<html>',
    },
    WITH_ROSTER,
  );
  expect(points).toEqual({ 'Al Ng': [1, 1] });
  expect(data).toMatchObject({ students: [{ number: '301' }] });
});

test('two Brightspace users with the same name are graded separately', async () => {
  const upload = (id: number) => `in/${id}-35 - Al Ng - May 9, 2026 930 AM/answer1.chain`;
  const { totals } = await graded(
    { r: 'name\nAl Ng', [upload(1)]: ONE, [upload(2)]: WRONG },
    WITH_ROSTER,
  );
  expect(totals).toEqual([null, 1, 0]);
});

test("an ILIAS team's files count for each member, and absent students need review", async () => {
  const { points } = await graded(
    {
      r: ROSTER,
      'in/Abgaben/Team 31/Ng_Al_dev_7001/answer1.chain': ONE,
      'in/Abgaben/Team 31/Wu_Jo_jw_7002/answer2.chain': TWO,
    },
    WITH_ROSTER,
  );
  expect(points).toEqual({ 'Al Ng': [1, 1], 'Jo Wu': [1, 1], 'Mo Li': [null, null] });
});

test.each([
  ['Sheet 7', 1],
  ['Week 7', null],
])(
  'files for another assignment in a Teams export are not graded in place of "%s"',
  async (title, expected) => {
    const { points, stdout } = await graded({
      [`in/Submitted files/Al Ng/${title}/Version 1/answer1.chain`]: ONE,
      'in/Submitted files/Al Ng/Sheet 8/Version 2/answer1.chain': WRONG,
      'in/Working files/Al Ng/Sheet 7/answer1.chain': WRONG,
    });
    expect(points).toEqual({ 'Al Ng': [expected, 0] });
    expect(stdout.includes('Select one with --title')).toBe(expected === null);
  },
);

test.each([
  [['ng_1001_3_answer1.chain', 'wu_1224_3_answer1.chain']],
  [['Submissions/DS_HW_3_1001/answer1.chain', 'Submissions/DS_HW_3_1224/answer1.chain']],
])(
  'the files %j are matched by student number, although they resemble a learning platform’s export',
  async (paths) => {
    const files = Object.fromEntries(paths.map((it) => [`in/${it}`, ONE]));
    const { points } = await graded({ r: ROSTER, ...files }, WITH_ROSTER);
    expect(points).toEqual({ 'Al Ng': [1, 0], 'Jo Wu': [1, 0], 'Mo Li': [0, 0] });
  },
);

const CLASSROOM = {
  r: ROSTER,
  'in/sheet-7-jw/all.txt': WRONG + TWO,
  'in/sheet-7-jw-1/all.txt': ONE + TWO,
  'in/sheet-7-pl-dev/all.txt': ONE + TWO,
};

test('--authors resolves ambiguous submissions, and --why lists the matches', async () => {
  expect((await graded(CLASSROOM, WITH_ROSTER)).points).toMatchObject({
    'Al Ng': [null, null],
    'Jo Wu': [null, 1],
  });
  const a = 'submission,student\nsheet-7-jw,-\nsheet-7-jw-1,1224\nsheet-7-pl-dev,Mo Li\nsheet-8,-';
  const { points, stdout } = await graded({ ...CLASSROOM, a }, `${WITH_ROSTER} --authors a --why`);
  expect(points).toMatchObject({ 'Al Ng': [0, 0], 'Jo Wu': [1, 1], 'Mo Li': [1, 1] });
  expect(stdout).toMatch(/Matched submissions:\n +Jo Wu +sheet-7-jw-1 +by authors file\n/);
  expect(stdout).toContain('Line 5 of a was skipped: "sheet-8" fits no submission.');
  expect((await graded(CLASSROOM, `${WITH_ROSTER} --why`)).stdout).toMatch(/sheet-7-jw +by login/);
});

test.each([
  ['folder,name\nx,y', 'a:1:1: ', 'a column is missing'],
  ['submission,student\nx,Nobody', 'a:2:1: ', 'does not identify exactly one student'],
])('the authors file %j is rejected', async (a, place, words) => {
  const { exit, stderr } = await graded({ ...CLASSROOM, a }, `${WITH_ROSTER} --authors a`);
  expect([exit, stderr.startsWith(place), stderr.includes(words)]).toEqual([2, true, true]);
});
