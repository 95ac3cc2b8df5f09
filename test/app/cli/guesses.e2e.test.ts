import { existsSync, mkdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';
import { commandsOf } from '../../../src/scenario/command-line.js';
import { sharedFolder } from '../../folder.js';
import { searchInTestProcess } from '../../topics/algorithms/isolation/in-test-process.js';
import { pipeline } from './pipeline.js';

searchInTestProcess();

const folder = sharedFolder();
const run = (line: string) => pipeline(commandsOf(`sameview ${line}`), folder);

beforeAll(async () => {
  mkdirSync(join(folder, 'test'));
  await run('new typescript -o mine.ts');
  await run('generate -n 3 -f 1 -o proof.chain');
});

test.each([
  ['mine.ts', 'refute mine.ts -n 4 -f 1'],
  ['check mine.ts', 'refute mine.ts -n 4 -f 1'],
  ['refute proof.chain', 'check proof.chain'],
  ['refute proof.chain -n 3 -f 1', 'check proof.chain'],
  ['refute mine.ts', 'refute mine.ts -n 4 -f 1'],
  ['refute mine.ts -f 3', 'refute mine.ts -f 3 -n 5'],
  ['run mine.ts 011', 'run mine.ts 011 -f 1'],
  ['test mine.ts -n 3 -f 1', 'refute mine.ts -n 3 -f 1'],
  ['floodset -n 3 -f 1', 'refute floodset -n 3 -f 1'],
  ['refute floodset --nodes 3 -f 1', 'refute floodset -n 3 -f 1'],
  ['refute phase-king -n 5 -f 1 --byzantine', 'refute phase-king -n 5 -f 1 --failures byzantine'],
  ['check proof.chain --format junit', 'check proof.chain --reporter junit'],
  ['graph -n 3 -f 1 --format=dot', 'graph -n 3 -f 1 --export dot'],
  ['graph -n 3 -f 1 --format json', 'graph -n 3 -f 1 --json'],
  ['new --python', 'new python'],
  ['solve broadcast -n 3 -f 1', 'solve --problem broadcast -n 3 -f 1'],
  ['run floodset 011 -f 1 --step', 'run floodset 011 -f 1 --trace'],
  ['paxos gaps -o a.svg', 'new story -o story.json'],
  ['recover domino', 'new run -o domino.run'],
  ['byzantine -n 3', 'draw -n 3 -f 1 --failures byzantine'],
  ['new chain first.chain', 'new chain -o first.chain'],
  ['draw 011 --svg', 'draw 011 --format svg'],
  ['generate -n 3 -f 1 --round 1', 'generate -n 3 -f 1 -r 1'],
])('the error for "%s" suggests "%s", which works', async (guess, meant) => {
  const { exit, stdout, stderr } = await run(guess);
  expect(exit).toBe(2);
  expect(stdout + stderr).toMatch(new RegExp(`sameview ${meant}("\\?)?\\n`));
  expect((await run(meant)).exit).toBe(0);
});

test('an unknown option that only resembles a real one gets no suggestion', async () => {
  const { stderr } = await run('explore proof.chain --format docx');
  expect(stderr).toContain('run "sameview explore --help"');
});

test('after a command, -v means --why or is an error, and never prints the version', async () => {
  const line = 'refute floodset -n 3 -f 1 -r 1';
  expect(await run(`${line} -v`)).toEqual(await run(`${line} --why`));
  expect(await run('generate -n 3 -f 1 -v')).toMatchObject({ exit: 2, stdout: '' });
  expect(await run('-v')).toEqual(await run('--version'));
});

test('if an option was probably forgotten, a hint follows the verdict', async () => {
  const line = 'refute dolev-strong -n 4 -f 1';
  const suggested = `${line} --problem broadcast`;
  const { stdout } = await run(line);
  expect(stdout.split('\n').slice(1, 3).join('\n')).toContain(`sameview ${suggested}`);
  expect((await run(suggested)).exit).toBe(0);
});

test.each([
  [
    'refute floodset -n 3 -f 1 -r 1 --title x --scale 2',
    '--title and --scale have no effect without',
  ],
  ['refute floodset -n 3 -f 1 -r 1 -o a.html --no-legend', '--no-legend has no effect on a page'],
  ['draw 011 --format svg --standalone', '--standalone has no effect on the format svg'],
  ['graph -n 3 -f 1 --format svg --limit 5', '--limit has no effect on a figure'],
  ['graph -n 3 -f 1 --export dot --why', '--why has no effect with --export'],
  [
    'worksheet --seed 1 --edition 2 --format markdown --paper letter',
    '--paper has no effect on the format',
  ],
])('an option without an effect gets a note: %s', async (line, note) => {
  expect((await run(line)).stderr).toContain(`note: ${note}`);
});

test.each([
  ['draw 011 --title Lecture --no-legend --width 60', 'Lecture'],
  ['draw -n 3 -f 1 --animate --format svg --theme dark', '<svg'],
  ['refute floodset -n 3 -f 1 -r 1 -o b.svg --theme dark --json', '"refuted"'],
  ['refute floodset -n 3 -f 1 -r 1 -o b.html --title Lecture', 'refuted:'],
])('an option that has an effect gets no "no effect" note: %s', async (line, output) => {
  const { stdout, stderr } = await run(line);
  expect(stdout).toContain(output);
  expect(stderr).not.toContain('no effect');
});

test.each(['refute floodset -n 3 -f 1', 'run floodset 011 -f 1', 'valence floodset -n 3 -f 1'])(
  '--json -o result.json writes the report to that file: %s',
  async (line) => {
    const { stdout } = await run(`${line} --json -o result.json`);
    expect(stdout).toBe('');
    const written = readFileSync(join(folder, 'result.json'), 'utf8');
    expect(written).toBe((await run(`${line} --json`)).stdout);
  },
);

test.each([
  ['view alpha_1^1 -n 4 --json', "view '1000 p1@1-p3' --json"],
  ['view α^n -n 2 --json', 'view 11 --json'],
  ['view 011 -n 3', 'view 011'],
  ['view alpha_1^0 -n 3 --first 1 --json', "view '000 p1@1-p3' --first 1 --json"],
  ['similar 1000 beta_1^0 --json', "similar 1000 '1000 p0@1-p3' --json"],
  ['run floodset alpha^1 -n 3 -f 1', 'run floodset 100 -f 1'],
  ['valence floodset alpha^2 -n 3 -f 1', 'valence floodset 110 -f 1'],
  ['draw alpha^1 -n 4', 'draw alpha^1 -n 4 -f 1'],
  ['draw 011 -n 3', 'draw 011'],
  ['check proof.chain -n 3 --to alpha^n', 'check proof.chain -n 3 --to 111'],
])('the command "%s" gives the same output as "%s"', async (line, plain) => {
  expect(await run(line)).toEqual({ ...(await run(plain)), exit: 0 });
});

test.each([
  ['view alpha^1', 'alpha^1 requires -n'],
  ['view alpha_7^1 -n 3', 'there is no execution α_7^1 with n=3'],
  ['run floodset 0000 -n 3 -f 1', '-n is 3, but the execution has 4 inputs'],
])('the command "%s" is rejected with an explanation', async (line, message) => {
  expect(await run(line)).toMatchObject({ exit: 2, stderr: expect.stringContaining(message) });
});

test.each([
  ['chain', 'mine.chain', 1, /^unfinished: 2 links/],
  ['run', 'sample.run', 0, /^$/],
  ['story', 'sample.json', 0, /^$/],
  ['typescript', 'other.ts', 0, /^proven/],
])('"new %s" prints a next command that works', async (starter, file, exit, output) => {
  const { stderr } = await run(`new ${starter} -o ${file}`);
  const [, next = ''] = /^ {2}sameview (.*)/m.exec(stderr) ?? [];
  expect(await run(next)).toMatchObject({ exit, stdout: expect.stringMatching(output) });
  expect(existsSync(join(folder, / -o (.*)/.exec(next)?.[1] ?? file))).toBe(true);
});
