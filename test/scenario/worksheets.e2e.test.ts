import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';
import { pipeline } from '../app/cli/pipeline.js';
import { sharedFolder } from '../folder.js';
import { repositoryIn } from './repository.js';
import { shareScenarioWorker } from './shared-worker.js';

shareScenarioWorker();

const root = sharedFolder();
const MANIFEST = 'checks/q/scenario.json';
const ASSIGNMENT = 'q.assignment.json';
const NEW = 'worksheet --exercises witness';
const outcome = (exit: number, text: string) => ({ exit, text: expect.stringContaining(text) });

function course() {
  const { cwd, write } = repositoryIn(root);
  const read = (file: string) => readFileSync(join(cwd, file), 'utf8');
  const run = async (line: string) => {
    const { exit, stdout, stderr } = await pipeline(commandsOf(line), cwd);
    return { exit, text: stdout + stderr };
  };
  const record = (line: string) => run(`new scenario checks/q -- ${line}`);
  return { cwd, read, write, run, record, listed: () => JSON.parse(read(MANIFEST)).expect.files };
}

test('an update follows the variants of an exam, and keeps a copy of each edited one', async () => {
  const { read, write, run, record, listed } = course();
  await run(`${NEW} --variants 2 --format exam -o q.tex`);
  await record(`worksheet ${ASSIGNMENT} -o q.tex`);
  expect(listed()).toEqual(['q-1.tex', 'q-2.tex']);

  const edited = ['q-1.tex', 'q-2.tex'].map((file) => ({ file, text: `${read(file)}% mine\n` }));
  for (const { file, text } of edited) write(file, text);
  const assignment = read(ASSIGNMENT).replace('"variants": 2', '"variants": 3');
  write(ASSIGNMENT, assignment);
  const { text } = await run('scenarios checks');
  expect(text).toMatch(/q-2.tex differs.*q-3.tex is missing.*edited by hand.*--update --trust/s);

  expect((await run('scenarios checks --update --trust')).exit).toBe(0);
  expect([listed(), read(ASSIGNMENT)]).toEqual([['q-1.tex', 'q-2.tex', 'q-3.tex'], assignment]);
  for (const { file, text } of edited) expect(read(`.sameview-backups/1/${file}`)).toBe(text);
  expect((await run('scenarios checks')).exit).toBe(0);
});

test.each([
  ['-o q.md', 'q-1.svg'],
  ['-o q.html', 'q.html'],
  ['-o q.xml', 'q.xml'],
  ['--format form -o q.txt', 'q.txt'],
  ['--format latex --variants 2 --split q', 'q/variant-2.tex'],
])('recording a new worksheet with %s shows a command that compares %s', async (options, file) => {
  const { write, run, record, listed } = course();
  await run(`${NEW} ${options}`);
  const { text } = await record(`${NEW} ${options}`);
  expect(listed()).toBeUndefined();

  const [, instead = ''] = /instead:\n {2}sameview (.*)/.exec(text) ?? [];
  expect(await run(instead)).toEqual(outcome(0, 'Each replay will compare'));
  write(file, 'old');
  expect(await run('scenarios checks')).toEqual(outcome(1, `${file} differs`));
});

test('a worksheet with a seed is compared, apart from a folder that Git ignores', async () => {
  const { cwd, write, run, record, listed } = course();
  const line = `${NEW} --seed 7 --edition 4 --split out -o q.html`;
  execFileSync('git', ['init', '--quiet'], { cwd });
  write('.gitignore', 'out/\n');
  await run(line);
  await record(line);
  rmSync(join(cwd, 'out'), { recursive: true });
  expect([listed(), (await run('scenarios checks')).exit]).toEqual([['q.html'], 0]);
});

test('an update does not redraw a worksheet that would change the assignment', async () => {
  const { cwd, read, write, run, record } = course();
  await run(`${NEW} --variants 2 -o q.html`);
  const assignment = read(ASSIGNMENT);
  write('class.csv', 'name\nAda\nBob\n');
  await record(`worksheet ${ASSIGNMENT} --roster class.csv -o class.html`);
  write('class.html', 'old');
  expect(await run('scenarios checks --update --trust')).toEqual(outcome(1, 'does not redraw'));
  expect(read('class.html')).toBe('old');
  expect([read(ASSIGNMENT), existsSync(join(cwd, 'q-roster.csv'))]).toEqual([assignment, false]);
});

test.each([
  ['an assignment file', `worksheet ${ASSIGNMENT}`],
  ['a seed', `${NEW} --seed 7 --edition 4`],
])('with %s, a late student gets a worksheet only with a saved variant', async (_, start) => {
  const { read, write, run, record } = course();
  const update = () => run('scenarios checks --update --trust');
  const line = `${start} --roster class.csv -o q.html`;
  write('class.csv', 'name\nAda\nBob\n');
  if (start.includes(ASSIGNMENT)) {
    await run(`${NEW} --roster class.csv -o q.html`);
  }
  await run(line);
  await record(line);

  // Neither other line ends nor another order of the rows is a change.
  const [header, ...rows] = read('q-roster.csv').trim().split(/\r?\n/);
  write('q-roster.csv', [header, ...rows.reverse()].join('\n'));
  write('q.html', 'old');
  expect(await update()).toEqual(outcome(0, 'q.html was redrawn'));

  write('class.csv', 'name\nAda\nBob\nZoe\n');
  expect((await run('scenarios checks')).text).not.toContain('--update');
  const refused = await update();
  expect(refused).toEqual(outcome(1, 'would also change the assignment or the saved roster'));
  expect(read('q.html')).not.toContain('Zoe');

  const [, command = ''] = /, run: sameview (.*)/.exec(refused.text) ?? [];
  await run(command);
  expect(read('q-roster.csv')).toContain('Zoe');
  expect((await update()).exit).toBe(0);
});

test('a scenario cannot use --redraw', async () => {
  const { read, write, run, record } = course();
  await run(`${NEW} -o q.html`);
  const assignment = read(ASSIGNMENT);
  const line = `worksheet ${ASSIGNMENT} --redraw 1 -o q.html`;
  expect(await record(line)).toEqual(outcome(2, 'a scenario cannot use --redraw'));

  write(MANIFEST, JSON.stringify({ run: line, directory: '../..', expect: { exit: 0 } }));
  const { exit, text } = await run('scenarios checks --update --trust');
  expect([exit, text.includes('cannot use --redraw'), read(ASSIGNMENT)]).toEqual([
    1,
    true,
    assignment,
  ]);
});
