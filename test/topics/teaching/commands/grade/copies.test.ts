import { spawnSync } from 'node:child_process';
import {
  chmodSync,
  closeSync,
  mkdirSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
} from 'node:fs';
import { basename, join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { sameview } from '../../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../../folder.js';
import { slowTest } from '../../../../law.js';

const PROOF = (await sameview('generate -n 3 -f 1')).stdout;
const PARTS = [{ name: 'proof', points: 4, model: { n: 3, f: 1, rounds: 1 } }];

const folder = emptyFolder();
const write = writerIn(folder);
const posixTest = test.runIf(process.platform !== 'win32');

beforeEach(() => {
  write('hw.json', { format: 'sameview/assignment', version: 1, title: 'HW', parts: PARTS });
  write('in/Ada/proof.chain', PROOF);
  const before = process.cwd();
  process.chdir(folder);
  return () => process.chdir(before);
});

const grade = (options: string) => sameview(`grade hw.json in ${options}`);
const read = (path: string) => readFileSync(path, 'utf8');
const modeOf = (path: string) => statSync(path).mode & 0o777;
const filesBelow = (root: string) =>
  readdirSync(root, { recursive: true, encoding: 'utf8' })
    .filter((path) => statSync(join(root, path)).isFile())
    .sort();

/** Grades twice, with a submission in between that changes the table and the feedback. */
async function gradeTwice(options: string, between = () => {}) {
  await grade(options);
  between();
  write('in/Ada/proof.chain', PROOF.replace('~p1 000', '~p2 000'));
  return grade(options);
}

posixTest('every copy and record of a private table is private', async () => {
  await gradeTwice('-o g.csv --feedback out', () => {
    chmodSync('g.csv', 0o600);
    chmodSync('out', 0o700);
  });

  const tables = filesBelow('.').filter((path) => basename(path).includes('g.csv'));
  expect(tables.map(modeOf)).toEqual(Array(4).fill(0o600));
  expect(modeOf('.sameview-backups/1/out')).toBe(0o700);
});

posixTest('a table that was read-only for a while can be regraded again', async () => {
  await gradeTwice('-o g.csv --force', () => chmodSync('g.csv', 0o444));
  chmodSync('g.csv', 0o644);
  expect((await grade('-o g.csv')).stderr).toBe('');
});

test('a run that changes nothing makes no copy, not even of a zip archive', async () => {
  const options = '--overrides g.csv -o g.csv --feedback out.zip';
  await grade(options);
  await grade(options);
  expect(readdirSync('.').sort()).toEqual(['.g.csv.computed', 'g.csv', 'hw.json', 'in', 'out.zip']);
});

test.each([
  ['--feedback out/all', 'out/.sameview-backups/1/all/Ada.md'],
  ['--feedback out/all -o g.csv', '.sameview-backups/1/all/Ada.md'],
])('with %s, old feedback goes to %s, and is not handed out', async (options, copy) => {
  await gradeTwice(options, () => write('out/all/Ada.md', 'See me.'));
  expect(read(copy)).toBe('See me.');
  expect(readdirSync('out/all')).toEqual(['Ada.md']);
});

slowTest('the hidden folder is neither a submission nor a change for git', async () => {
  const options = '-o in/g.csv --overrides in/g.csv --feedback in/out';
  await gradeTwice(options);
  expect((await grade(options)).stdout).toContain('1 submission from 1 student');

  spawnSync('git', ['init', '--quiet']);
  const { stdout } = spawnSync('git', ['status', '--short', '-uall'], { encoding: 'utf8' });
  expect(stdout).toContain('in/g.csv');
  expect(stdout).not.toContain('backups');
});

test.each([
  ['-o g.csv', 'g.csv'],
  ['--feedback out', 'out/Ada.md'],
])('with %s, %s stays as it is if its copy cannot be made', async (options, file) => {
  write('.sameview-backups', 'a file is in the way');
  let before = '';
  const { exit, stderr } = await gradeTwice(options, () => {
    before = read(file);
  });

  expect([exit, read(file)]).toEqual([2, before]);
  expect(stderr).toContain('cannot write .sameview-backups');
  expect(filesBelow('.').filter((path) => path.endsWith('.bak'))).toEqual([]);
});

posixTest('the copies of a linked table and of feedback go next to the real table', async () => {
  symlinkSync(write('private/g.csv', ''), 'g.csv');
  await gradeTwice('-o g.csv --feedback out');
  expect(filesBelow('private/.sameview-backups/1')).toEqual(['g.csv', 'out/Ada.md']);
});

posixTest('no copy goes through a link that has the name of the hidden folder', async () => {
  mkdirSync('elsewhere');
  symlinkSync('elsewhere', '.sameview-backups');
  await gradeTwice('-o g.csv');
  expect(readdirSync('elsewhere')).toEqual([]);
});

posixTest('a name that is too long for a record only loses the record', async () => {
  const name = `${'g'.repeat(250)}.csv`;
  const { exit, stdout } = await gradeTwice(`-o ${name}`);
  expect(exit).toBe(1);
  expect(filesBelow('.sameview-backups')).toEqual(['.gitignore', `1/${name}`]);
  expect(stdout).toContain(`backed up to .sameview-backups/1/${name}`);
});

test.runIf(process.platform === 'linux')(
  'a stream gets neither a copy nor a record, even if it leads to a file',
  async () => {
    const descriptor = openSync(write('table.txt', 'earlier'), 'a');
    const { exit } = await grade(`-o /dev/fd/${descriptor} --format csv`);
    closeSync(descriptor);

    expect(exit).toBe(0);
    expect(read('table.txt')).toContain('Ada,4,4');
    expect(readdirSync('.').sort()).toEqual(['hw.json', 'in', 'table.txt']);
  },
);

test('after older copies are deleted, a new copy gets the highest number', async () => {
  write('.sameview-backups/2/g.csv', 'an earlier table');
  write('g.csv', 'Full name,Grade\n');

  await grade('-o g.csv');
  expect(read('.sameview-backups/2/g.csv')).toBe('an earlier table');
  expect(read('.sameview-backups/3/g.csv')).toBe('Full name,Grade\n');
});
