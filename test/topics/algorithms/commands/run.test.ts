import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { sharedFolder } from '../../../folder.js';
import { slowTest } from '../../../law.js';
import { algorithmFile } from './algorithm-files.js';

const folder = sharedFolder();

const LINE = "run floodset '011 p0@1:p1' -f 1";

test('a trace diagram labels the arrows with messages and lists the states', async () => {
  const { stdout } = await sameview(`${LINE} --trace --format text`);
  expect(stdout).toMatch(/│\{0\}/);
  expect(stdout).toContain('after round 1: p1 {0, 1} · p2 {1}');
});

test('a report and a diagram can be combined if the diagram goes to a file', async () => {
  const file = join(folder, 'run.svg');
  const { stdout } = await sameview(`${LINE} --json -o ${file}`);
  expect(JSON.parse(stdout).verdict).toBe('holds');
  expect(readFileSync(file, 'utf8')).toMatch(/^<svg/);
  const refused = await sameview(`${LINE} --json --format svg`);
  expect(refused.exit).toBe(2);
  expect(refused.stderr).toContain('cannot both go to standard output');
});

test.skipIf(process.platform === 'win32')('a deleted working directory is an error', () => {
  const program = fileURLToPath(new URL('../../../../bin/sameview.js', import.meta.url));
  const script = 'cd "$(mktemp -d)"; rmdir "$PWD"; exec "$0" "$1" run floodset 000 -f 1';
  const { status, stderr } = spawnSync('sh', ['-c', script, process.execPath, program]);
  expect(status).toBe(2);
  expect(String(stderr)).toMatch(/^sameview: file.unreadable: cannot read the current folder: /);
});

test('--first 1 numbers the processes from p1 in the input and the whole report', async () => {
  const flags = '-f 1 -r 1 --why --trace';
  const fromZero = await sameview(`run floodset '101 p1@1-p2' ${flags}`);
  const fromOne = await sameview(`run floodset '101 p2@1-p3' ${flags} --first 1`);
  expect(fromOne.exit).toBe(1);
  expect(fromOne.stdout).toContain('p1 decides 0 and p3 decides 1');
  expect(fromOne.stdout).toBe(fromZero.stdout.replace(/p(\d)/g, (_, p) => `p${Number(p) + 1}`));
});

slowTest(
  '--first 1 renumbers diagrams and errors, but not JSON or exception messages',
  async () => {
    const line = "run floodset '011 p1@1:p2' -f 1 --first 1";
    expect((await sameview(`${line} --format text`)).stdout).toMatch(/^p3 1/m);
    expect(JSON.parse((await sameview(`${line} --json`)).stdout).execution).toBe('011 p0@1-p2');
    const file = algorithmFile(folder, 'throws', "decide() { throw new Error('p0'); }");
    const { stderr } = await sameview(`run ${file} '01 p1@1' -f 1 --first 1`);
    expect(stderr).toMatch(/decide for p2 .*Error: p0 in execution 01 p1@1/);
    expect(stderr).toContain('--first 1');
  },
);

slowTest('--first 1 does not renumber a decision that is the name of a process', async () => {
  const members = `
    receive: (_state, _round, [lowest]) => lowest.from,
    decide: (leader) => 'p' + leader,
    properties: { anything: () => true }`;
  const file = algorithmFile(folder, 'election', members);
  const properties = '--property agreement --property anything';
  const line = `run ${file} '000 p1@1-p3' -f 1 ${properties} --why --first 1`;
  const cause = (from: string, to: string) =>
    `decides p1 because ${from} crashed in round 1 before sending to ${to}. ` +
    'With that message it would decide p0.';
  expect((await sameview(line)).stdout).toContain(cause('p1', 'p3'));
  const { causes } = JSON.parse((await sameview(`${line} --json`)).stdout);
  expect(causes.join()).toContain(cause('p0', 'p2'));
});

slowTest(
  'the table of processes mentions only messages that the algorithm really sent',
  async () => {
    const file = algorithmFile(
      folder,
      'to-p1',
      'send: (own, _, to) => (to === 1 ? own : undefined)',
    );
    const crash = await sameview(`run ${file} '0000 p0@1-p3' -f 1`);
    expect(crash.stdout).toMatch(/crashes in round 1, reaches p1$/m);
    const loss = await sameview(`run ${file} '000 p0/1' -f 2 --failures message-loss`);
    expect(loss.stdout.match(/p\d(?= .*misses)/g)).toEqual(['p1']);
  },
);
