import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { draws, slowLaw, slowTest } from '../../law.js';
import { type FileTree, graded } from './graded.js';

const FILE = 'hw.assignment.json';
const HOMEWORK = '--exercises witness,missing,witness:f=2,proof:n=3 --points 2,2,3,5';
const ONE_CRASH = { n: 3, f: 1, rounds: 1 };
const SILENCE = {
  name: 'silence',
  model: { n: 4, f: 2, rounds: 2 },
  from: '0000',
  to: '0000 p0@2',
};
const PROGRAM = { name: 'king', algorithm: { tests: [{ n: 3, f: 1 }] } };
const WORKSHEET = { seed: 41, salt: 'plum', edition: 4, processes: 4, faulty: 1 };

function fileWith(parts: readonly object[], fields: object = { title: 'HW' }): FileTree {
  const assignment = { format: 'sameview/assignment', version: 2, ...fields, parts };
  return { [FILE]: JSON.stringify(assignment, undefined, 1) };
}

async function printed(files: FileTree, options = ''): Promise<string> {
  const { exit, stdout, stderr } = await graded(files, `worksheet ${FILE} ${options}`);
  expect(exit, stderr).toBe(0);
  return stdout;
}

async function totalsOfKey(files: FileTree): Promise<readonly (number | null)[]> {
  const key = await graded(files, `worksheet ${FILE} --solution --format form --split in`);
  return (await graded({ ...files, ...key.written }, `grade ${FILE} in`)).totals;
}

describe('--exercises with sizes', () => {
  slowTest('gives a class one worksheet with one preamble, whose key earns the total', async () => {
    const roster = { 'class.csv': 'name\nAda\nBob\n' };
    const { written } = await graded(roster, `worksheet ${HOMEWORK} --roster class.csv -o hw.md`);
    const [sheet = ''] = (await printed(written)).split(/\n(?=# )/);
    expect(sheet.match(/The system has/g)).toHaveLength(1);
    expect(sheet).toContain('12 points');
    expect(sheet.match(/n=\d, f=\d, \d round/g)).toEqual([
      'n=4, f=1, 1 round',
      'n=4, f=1, 1 round',
      'n=4, f=2, 2 round',
      'n=3, f=1, 1 round',
    ]);
    expect(await totalsOfKey(written)).toEqual([12, 12]);
  });

  test('gives an exercise with f=2 two rounds, even if the worksheet has -r 1', async () => {
    const { stdout } = await graded({}, 'worksheet --exercises witness,witness:f=2 -r 1');
    expect(stdout.match(/f=\d, \d round/g)).toEqual(['f=1, 1 round', 'f=2, 2 round']);
  });

  test.each([
    ['witness:f=3', 'n=5 f=3 rounds=3'],
    ['witness:f=2:rounds=1', 'n=4 f=2 rounds=1'],
    ['witness:n=6', 'n=6 f=1 rounds=1'],
  ])('reads %s as %s', async (item, model) => {
    expect((await graded({}, `worksheet --exercises ${item}`)).stdout).toContain(model);
  });

  test.each([
    ['witness:k=2', 'Expected n=, f= or rounds='],
    ['witness:n=4:n=5', 'two values for n'],
    ['witness:n=4,f=2', 'colon before each size'],
    ['proof:n=9', 'limited to n=8'],
    ['witness,proof:rounds=2', 'exercise 2: there is no chain'],
    ['orphans:n=5', 'does not depend on n'],
  ])('rejects %s', async (item, reason) => {
    const { exit, stderr } = await graded({}, `worksheet --exercises ${item}`);
    expect([exit, stderr.replace(/\s+/g, ' ')]).toEqual([2, expect.stringContaining(reason)]);
  });

  test('warns only if exercises show links of the proof', async () => {
    const notes = async (items: string) =>
      (await graded({}, `worksheet --exercises ${items}`)).stderr;
    expect(await notes('witness,proof')).toContain('Exercise 1 shows some links of the proof');
    expect(await notes('witness,proof:n=3')).not.toContain('some links');
  });
});

const anyEntry = fc.record({
  exercise: fc.constantFrom('witness', 'missing', 'mistake', 'next', 'view', 'proof'),
  model: fc.constantFrom({}, { n: 3 }, { n: 5 }, { f: 2 }),
  points: fc.integer({ min: 1, max: 5 }),
});

slowLaw([fc.array(anyEntry, { minLength: 1, maxLength: 4 }), fc.nat(), fc.nat()], {
  numRuns: draws(160),
})(
  'a part in any place changes no exercise, and the key earns every point',
  async (entries, place, seed) => {
    const fields = { worksheet: { ...WORKSHEET, seed } };
    const mixed = fileWith(
      (entries as object[]).toSpliced(place % (entries.length + 1), 0, SILENCE),
      fields,
    );
    const chainsIn = async (files: FileTree) =>
      (await printed(files, '--format form'))
        .split(/^# /m)
        .filter((form) => form.startsWith('answer'))
        .map((form) => form.match(/^(?:~.*|[01]+(?: p.*)?)$|code: \d+/gm));

    expect(await chainsIn(mixed)).toEqual(await chainsIn(fileWith(entries, fields)));
    const total = entries.reduce((sum, { points }) => sum + points, 1);
    expect(await totalsOfKey(mixed)).toEqual([total]);
  },
);

describe('a file with only parts', () => {
  slowTest.each(['markdown', 'html', 'latex', 'moodle', 'form'])(
    'is printed as %s',
    async (format) => {
      const files = fileWith([SILENCE, { ...PROGRAM, text: 'Implement it.' }]);
      expect(await printed(files, `--format ${format}`)).toContain('~p? 0000 p0@2');
      expect(await printed(files, `--format ${format} --solution`)).toContain('~p1 0000 p0@2-p3');
    },
  );

  test('has model solutions that earn the points, in any model', async () => {
    const files = fileWith([
      SILENCE,
      { name: 'long', model: { n: 4, f: 2, rounds: 2 } },
      { name: 'half', model: ONE_CRASH, claim: 'bound', from: '111' },
      { name: 'commit', model: ONE_CRASH, problem: 'commit', text: 'Commit.' },
      { name: 'omit', model: { ...ONE_CRASH, failures: 'send-omission' }, text: 'Omissions.' },
    ]);
    expect(await totalsOfKey(files)).toEqual([5]);
  });

  test('is handed to a class without being rewritten', async () => {
    const files = { ...fileWith([SILENCE]), 'class.csv': 'name\nAda\nBob\n' };
    const { written } = await graded(files, `worksheet ${FILE} --roster class.csv --split out`);
    expect(Object.keys(written)).toEqual(['out/Ada.md', 'out/Bob.md']);
  });

  test.each([
    [PROGRAM, 'a program'],
    [{ name: 'all', model: { ...ONE_CRASH, n: '3..5' } }, 'a range of n'],
    [{ name: 'commit', model: ONE_CRASH, problem: 'commit' }, 'a problem other than'],
  ])('is not printed if %j has no text', async (part, reason) => {
    const { exit, stderr } = await graded(fileWith([part]), `worksheet ${FILE}`);
    expect(exit).toBe(2);
    expect(stderr).toMatch(RegExp(`${FILE}:6:3: format.schema: .*needs a "text".*${reason}`, 's'));
  });
});

describe('a text', () => {
  test("precedes a part's requirements and an exercise's task", async () => {
    const entries = [
      { exercise: 'witness', text: 'Warm up.' },
      { ...SILENCE, text: 'Hush.' },
    ];
    const sheet = await printed(fileWith(entries, { worksheet: WORKSHEET }));
    expect(sheet).toContain('Warm up. For each link');
    expect(sheet).toContain('\nHush. Give a chain');
  });

  test.each([
    ['html', '&#60;b&#62;5%'],
    ['latex', '\\textless{}b\\textgreater{}5\\% \\textbackslash{}input'],
    ['markdown', '\\# \\<b\\>5% \\\\input `0000 p0@2`'],
  ])('stays text in %s', async (format, escaped) => {
    const files = fileWith([{ ...SILENCE, text: '# <b>5%\n\\input `0000 p0@2`' }]);
    expect(await printed(files, `--format ${format}`)).toContain(escaped);
  });
});

test.each([
  [[{ exercise: 'witness' }], { title: 'HW' }, 'format.schema: an exercise requires the field'],
  [[{ exercise: 'witness' }], { version: 1, worksheet: WORKSHEET }, 'requires version 2'],
  [[SILENCE], { worksheet: { ...WORKSHEET, count: 2 } }, 'only allowed here in version 1'],
  [[], { worksheet: WORKSHEET }, 'at least one task'],
  [[{ exercise: 'proof', model: { rounds: 3 } }], { worksheet: WORKSHEET }, 'bound.not-provable'],
  [[{ exercise: 'witness', name: 'a' }], { worksheet: WORKSHEET }, 'format.schema'],
  [
    [{ ...SILENCE, name: 'Answer2' }, { exercise: 'next' }],
    { worksheet: WORKSHEET },
    'format.duplicate-key',
  ],
])('a file with the tasks %j and %j is rejected with a location', async (parts, fields, reason) => {
  const { exit, stderr } = await graded(fileWith(parts, fields), `grade ${FILE} in`);
  expect(exit).toBe(2);
  expect(stderr).toMatch(RegExp(`^${FILE}:\\d+:\\d+: .*${reason}`));
});

describe('a rerun', () => {
  const CREATE = 'worksheet --format form -o hw.txt --exercises';

  async function editedFile(): Promise<FileTree> {
    const saved = JSON.parse((await graded({}, `${CREATE} witness,next`)).text(FILE));
    const [witness, next] = saved.parts;
    return fileWith([witness, SILENCE, { ...next, text: 'Look.' }], saved);
  }

  test('prints the added parts and texts, and leaves the file alone', async () => {
    const { written, text } = await graded(await editedFile(), `${CREATE} witness,next`);
    expect(Object.keys(written)).toEqual(['hw.txt']);
    expect(text('hw.txt').match(/(?<=^# )\w+(?=:)/gm)).toEqual(['answer1', 'silence', 'answer3']);
  });

  test('with other exercises keeps the parts and texts, and warns', async () => {
    const { text, stderr } = await graded(await editedFile(), `${CREATE} next`);
    // Whether an exercise needs another draw depends on the random seed.
    const { parts } = JSON.parse(text(FILE), (key, value) => (key === 'draws' ? undefined : value));
    expect(parts).toEqual([{ exercise: 'next', points: 1, text: 'Look.' }, SILENCE]);
    expect(stderr).toMatch(/other values for --exercises\..*\.old-1\./s);
  });
});

describe('on paper', () => {
  const exam = (...parts: object[]) =>
    printed(fileWith(parts, { worksheet: WORKSHEET }), '--answers paper --format html');

  test.each([
    ['15 links', { model: ONE_CRASH }],
    ['10 links', { model: ONE_CRASH, from: '000', to: '110' }],
    ['two pages', { model: { n: 5, f: 2, rounds: 2 }, from: '00000', to: '00000 p0@2 p1@2' }],
  ])('a short proof with %s has 19 frames to draw in', async (_, part) => {
    const page = await exam({ name: 'short', ...part });
    const labels = page.slice(page.indexOf('<h2>')).match(/<text.*?<\/text>/g) ?? [];
    const names = labels.map((label) => label.replace(/<.*?>|[^<γ\d]/g, ''));
    const expected = Array.from({ length: 20 }, (_, i) => `γ${i + 1}`);
    expect(new Set(names.filter((name) => name.startsWith('γ')))).toEqual(new Set(expected));
    // A line starts with a dashed placeholder for the frame at which the line above ends.
    expect(page).toContain('<rect class="sv-lost"');
    expect(page).toContain('A dashed frame stands for the frame with the same name.');
  });

  test('a proof of more than 15 links gets ruled lines', async () => {
    const page = await exam({ exercise: 'proof' });
    expect(page.match(/<p class="line"><\/p>/g)?.length).toBeGreaterThan(20);
  });

  test('a spare frame is mentioned only if there is one', async () => {
    expect(await exam({ exercise: 'missing' })).toContain('use a spare frame');
    expect(await exam({ exercise: 'missing', model: { f: 2 } })).not.toContain('use a spare frame');
  });
});

test.each([
  ['html', '<bdi>דנה</bdi> · 1 point'],
  ['markdown', 'דנה&lrm; · 1 point'],
])('a right-to-left name does not reorder a heading in %s', async (format, heading) => {
  const files = { ...fileWith([SILENCE]), 'class.csv': 'name\nדנה\n' };
  expect(await printed(files, `--roster class.csv --format ${format}`)).toContain(heading);
});
