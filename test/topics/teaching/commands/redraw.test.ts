import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { slowTest } from '../../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);
const read = (name: string) => readFileSync(join(folder, name), 'utf8');

/** Runs a command, with each path that starts with ./ in the test's folder. */
function run(line: string) {
  return sameview(
    line.split(' ').map((word) => (word.startsWith('./') ? join(folder, word) : word)),
  );
}

const WORKSHEET = { seed: 1, salt: 'pepper', edition: 4, processes: 4, faulty: 1 };
const PARTS = [{ exercise: 'witness' }, { exercise: 'missing' }, { exercise: 'next' }];

function saveAssignment(worksheet: object = {}, parts: object[] = PARTS): void {
  const header = { format: 'sameview/assignment', version: 2 };
  write('hw.assignment.json', { ...header, worksheet: { ...WORKSHEET, ...worksheet }, parts });
}

/** Returns the text of each exercise in each variant. */
async function exercisesIn(assignment: string): Promise<string[][]> {
  const { stdout } = await run(`worksheet ./${assignment} --format form`);
  const forms = stdout.split(/(?=^# answer1:)/m).slice(1);
  return forms.map((form) => form.split(/(?=^# answer\d:)/m).map(chainLines));
}

const chainLines = (text: string) => text.match(/^(?:~p\? )?[01]{4}.*$/gm)!.join('\n');
const names = (count: number) =>
  `name\n${Array.from({ length: count }, (_, i) => `Student ${i + 1}\n`).join('')}`;

test('every worksheet that is made from an assignment comes with its commands', async () => {
  const first = 'worksheet --exercises witness --format form -o ./hw.txt';
  const saved = 'worksheet ./hw.assignment.json --format form -o ./hw.txt';
  for (const line of [first, first, `${first} -n 5`, saved, `${saved} --redraw 1`]) {
    const { stderr } = await run(line);
    expect(stderr, line).toMatch(/Keep \S+ secret.*\n.* --solution .*\n {2}sameview grade /);
  }
});

describe('--redraw', () => {
  slowTest('replaces one exercise in every variant, also in those of late students', async () => {
    write('class.csv', names(2));
    await run('worksheet --exercises witness,missing,next --roster ./class.csv -o ./hw.txt');
    write('class.csv', names(4));
    await run('worksheet ./hw.assignment.json --roster ./class.csv -o ./hw.txt');
    const before = await exercisesIn('hw.assignment.json');

    const { exit, stderr } = await run(
      'worksheet ./hw.assignment.json --redraw 2 --format form -o ./hw.txt',
    );
    expect(exit).toBe(0);
    expect(stderr).toMatch(
      /warning: .* had another exercise 2 \(\w+\)\..* use .*hw.old-1.assignment.json/,
    );

    const after = await exercisesIn('hw.assignment.json');
    const areEqual = after.map((own, i) => own.map((text, k) => text === before[i]![k]));
    expect(areEqual).toEqual(Array.from({ length: 4 }, () => [true, false, true]));
    expect(await exercisesIn('hw.old-1.assignment.json')).toEqual(before);
    expect(read('hw.txt')).toBe((await run('worksheet ./hw.assignment.json --format form')).stdout);
  });

  slowTest('the key of the new exercise is graded as right, also with other points', async () => {
    saveAssignment();
    await run('worksheet ./hw.assignment.json --redraw 1 -o ./hw.txt');
    write(
      'ada/answers.txt',
      (await run('worksheet ./hw.assignment.json --format form --solution')).stdout,
    );

    expect((await run('grade ./hw.assignment.json ./ada --single')).exit).toBe(0);
    expect((await run('grade ./hw.old-1.assignment.json ./ada --single')).exit).toBe(1);
    await run('grade ./hw.assignment.json ./ada --points 3');
    expect(JSON.parse(read('hw.assignment.json')).parts[0]).toMatchObject({
      points: 3,
      draws: { 1: expect.any(Number) },
    });
  });

  test('turns a file of version 1 into version 2, with its other exercises', async () => {
    const worksheet = {
      ...WORKSHEET,
      exercises: ['witness', 'missing', 'next'],
      points: [1, 2, 3],
    };
    write('hw.json', { format: 'sameview/assignment', version: 1, worksheet, parts: [] });
    const [before] = await exercisesIn('hw.json');

    expect((await run('worksheet ./hw.json --redraw 3 -o ./hw.txt')).exit).toBe(0);
    const [after] = await exercisesIn('hw.json');
    expect(after!.map((text, i) => text === before![i])).toEqual([true, true, false]);
    expect(JSON.parse(read('hw.json')).parts).toMatchObject(
      [1, 2, 3].map((points) => ({ points })),
    );
  });

  test.each([
    ['./hw.assignment.json --redraw 1', 'requires -o'],
    ['./hw.assignment.json --redraw 2 -o ./hw.txt', 'no generated exercise 2'],
    ['./hw.assignment.json --redraw 3 -o ./hw.txt', 'the generated ones are 1'],
    ['./hw.assignment.json --redraw 1 --solution -o ./hw.txt', '--solution'],
    ['--redraw 1 -o ./hw.txt', 'requires an assignment file'],
  ])('%s is an error, and changes nothing', async (options, reason) => {
    saveAssignment({}, [{ exercise: 'witness' }, { exercise: 'proof' }]);
    const saved = read('hw.assignment.json');

    const { exit, stderr } = await run(`worksheet ${options}`);
    expect({ exit, stderr }).toEqual({ exit: 2, stderr: expect.stringContaining(reason) });
    expect(read('hw.assignment.json')).toBe(saved);
    expect(existsSync(join(folder, 'hw.txt'))).toBe(false);
  });
});

describe('a saved assignment', () => {
  const VIEWS = '--exercises view --variants 12';

  test('keeps its exercises, flawed or not, if a rerun changes only the layout', async () => {
    saveAssignment({ variants: 12 }, [{ exercise: 'view' }]);
    await run(`worksheet ${VIEWS} --date Monday -o ./hw.txt`);
    expect(JSON.parse(read('hw.assignment.json'))).toMatchObject({ worksheet: { date: 'Monday' } });
    expect(read('hw.assignment.json')).not.toContain('draws');
  });

  test('gets draws for the exercises that a rerun adds', async () => {
    saveAssignment({ variants: 12 }, [{ exercise: 'rule' }]);
    await run(`worksheet ${VIEWS} -o ./hw.txt`);
    expect(read('hw.assignment.json')).toContain('draws');
  });

  slowTest(
    'is not rewritten for late students, and a note names their flawed variants',
    async () => {
      const first = 'worksheet --exercises mistake:f=2,detour --roster ./class.csv -o ./hw.txt';
      write('class.csv', names(1));
      await run(first);
      const saved = read('hw.assignment.json');

      // More than a third of these variants resemble their detour.
      write('class.csv', names(50));
      const { stderr } = await run(first);
      expect(read('hw.assignment.json')).toBe(saved);
      expect(stderr).toMatch(
        /In variant \d+, exercise 1 shows.* Variants \d+, .* with --redraw 1\./,
      );
    },
  );

  slowTest('gets a note if a draw is the exercise of a later variant', async () => {
    const printed = async (draw: number) => {
      saveAssignment({ variants: 4 }, [{ exercise: 'detour', draws: { 1: draw } }]);
      const { stderr } = await run('worksheet ./hw.assignment.json --format form');
      return stderr.replace(/^Keep .* secret.*/ms, '');
    };
    const notes: string[] = [];
    for (let draw = 1; draw < 400 && !notes.at(-1); draw++) {
      notes.push(await printed(draw));
    }
    expect(notes.at(-1)).toMatch(/^Variant \d shares an exercise with an earlier variant/);
  });
});

describe('the format exam', () => {
  const isExam = (name: string) => read(name).startsWith('% KEEP THIS FILE SECRET');

  slowTest('applies again to the same output, so that --redraw reaches every variant', async () => {
    await run('worksheet --exercises witness --variants 2 --format exam -o ./q.tex');
    const before = read('q-2.tex');
    expect(JSON.parse(read('q.assignment.json')).worksheet.exam).toBe('q.tex');

    await run('worksheet ./q.assignment.json --redraw 1 -o ./q.tex');
    expect(isExam('q-2.tex')).toBe(true);
    expect(read('q-2.tex')).not.toBe(before);
    expect(existsSync(join(folder, 'q.tex'))).toBe(false);
  });

  test.each([
    ['', 'other.tex'],
    ['', 'www/q.tex'],
    [' --format latex', 'q.tex'],
    [' --solution', 'key.tex'],
  ])('does not apply with "%s" to %s', async (options, output) => {
    write('www/index.html', '');
    await run('worksheet --exercises witness --format exam -o ./q.tex');

    expect((await run(`worksheet ./q.assignment.json${options} -o ./${output}`)).exit).toBe(0);
    expect(read(output)).toMatch(/^\\documentclass.*\{article\}/m);
    expect(isExam(output)).toBe(false);
  });
});
