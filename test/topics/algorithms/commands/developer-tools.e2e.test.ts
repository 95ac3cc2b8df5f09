import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../../../src/app/cli/run.js';
import { Interrupted } from '../../../../src/commands/framework/host/context.js';
import { sameview } from '../../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { testIo } from '../../../io.js';
import { tool } from '../../../tool.js';
import { MINIMUM_IN_PYTHON, minimumProgram } from '../isolation/minimum.js';

const folder = emptyFolder();

const MODULE = `export const rounds = () => howMany();
export function init(p, n, f, input) {
  return input;
}
export const send = (least) => least;
export const receive = (least, round, inbox) => Math.min(least, ...inbox.map((it) => it.message));
export const decide = send;
import { howMany } from './rounds.mjs';`;

function write(rounds: string): void {
  writeFileSync(`${folder}/rounds.mjs`, `export const howMany = () => ${rounds};`);
}

test('--watch reruns when an import changes, even after an error', async () => {
  writeFileSync(`${folder}/mine.mjs`, MODULE);
  write('-1');
  const abort = new AbortController();
  const io = testIo({ signal: abort.signal });
  const exit = run(['refute', `${folder}/mine.mjs`, '-n', '3', '-f', '1', '--watch'], io);
  await expect.poll(() => io.written.stderr).toContain('algorithm.rounds');
  write('2');
  await expect.poll(() => io.written.stdout).toContain('proven');
  abort.abort(new Interrupted());
  expect(await exit).toBe(130);
});

/** Watches an algorithm, and edits it as soon as the first run has printed `first`. */
async function expectRerun(algorithm: readonly string[], first: string, edit: () => void) {
  const abort = new AbortController();
  const io = testIo({ signal: abort.signal });
  const exit = run(['refute', ...algorithm, '-n', '3', '-f', '1', '--watch'], io);
  await expect.poll(() => io.written.stdout + io.written.stderr).toContain(first);
  edit();
  await expect.poll(() => io.written.stdout).toContain('proven');
  abort.abort(new Interrupted());
  expect(await exit).toBe(130);
}

test('--watch reruns Python when a syntax error in an import is fixed', async (context) => {
  tool('Python', context);
  const save = writerIn(folder);
  const file = save('mine.py', `from bound import rounds\n${MINIMUM_IN_PYTHON}`);
  save('bound.py', 'def rounds(n, f) return 2');
  await expectRerun([file], 'SyntaxError', () => save('bound.py', 'def rounds(n, f): return 2'));
});

test('--watch reruns a program when a file in its command changes', async () => {
  const save = (rounds: number) => writerIn(folder)('my program.cjs', minimumProgram(rounds));
  await expectRerun(['--exec', `node "${save(1)}"`], 'refuted', () => save(2));
});

test('--watch rejects a command that names no file', async () => {
  const { exit, stderr } = await sameview('refute --exec make -n 3 -f 1 --watch'.split(' '));
  expect([exit, stderr]).toEqual([2, expect.stringContaining('--watch found no file')]);
});

test('--inspect opens a local debugger that pauses once, in the algorithm’s init', async () => {
  writeFileSync(`${folder}/mine.mjs`, MODULE);
  write('2');
  let said = '';
  const node = (line: string) => {
    const child = spawn(process.execPath, line.split(' '));
    onTestFinished(() => void child.kill());
    for (const it of [child.stdout, child.stderr]) it.on('data', (text) => (said += text));
    return child;
  };
  const closed = once(
    node(`bin/sameview.js run ${folder}/mine.mjs 011 -f 1 --inspect-port 0`),
    'close',
  );
  const command = /inspect 127\.0\.0\.1:\d+/;
  await expect.poll(() => said).toMatch(command);
  const client = node(command.exec(said)![0]);
  await expect.poll(() => said).toMatch(/> 3 +return input/);
  client.stdin.write('cont\n');
  await expect.poll(() => said).toContain('holds: mine satisfies agreement');
  // Node can crash if a debugger disconnects while a message is being sent to it. Once the waiting
  // process has answered a request, it has nothing left to send.
  await expect.poll(() => said).toContain('Waiting for the debugger to disconnect');
  client.stdin.write('Runtime.getHeapUsage()\n');
  await expect.poll(() => said).toContain('usedSize');
  client.kill();
  expect(await closed).toEqual([0, null]);
});

test('an exception shows source lines, even via a path alias, and a Reproduce line', async () => {
  writeFileSync(
    `${folder}/tsconfig.json`,
    '{ "compilerOptions": { "paths": { "@/*": ["./*"] } } }',
  );
  writeFileSync(
    `${folder}/pick.ts`,
    'type A =\n any;\nexport const pick = (all: A) => all[2].message;',
  );
  writeFileSync(
    `${folder}/mine.ts`,
    `${MODULE.replace('least, ...', 'pick(inbox), $&')}import { pick } from '@/pick';`,
  );
  write('3');
  const { stderr } = await sameview(`refute ${folder}/mine.ts -n 4 -f 2 --random --seed 1`);
  expect(stderr).toMatch(/at pick \(.*pick.ts:3\)\n +at receive \(.*mine.ts:6\)/);
  expect(stderr).toMatch(/\nReproduce: sameview run \S+ '(0000|1111) p\d@1\S*' -f 2 -r 3\n$/);
});
