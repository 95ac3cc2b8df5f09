import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, linkSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text as textOf } from 'node:stream/consumers';
import { expect, test, vi } from 'vitest';
import { emptyFolder, PROGRAM } from '../../folder.js';
import { posixTest } from '../../law.js';
import { WAIT } from '../../wait.js';
import { sameview } from './sameview.js';

const folder = emptyFolder();

const at = (name: string): string => join(folder, name);
const generate = (output: string, ...more: readonly string[]) =>
  sameview(['generate', '-n', '3', '-f', '1', '--format', 'chain', '-o', output, ...more]);

test('a file may have the longest name that the system allows', async () => {
  const name = 'x'.repeat(255);
  expect((await generate(at(name))).exit).toBe(0);
  expect(readdirSync(folder)).toEqual([name]);
});

test('a read-only file is not overwritten unless --force is given', async () => {
  writeFileSync(at('a.chain'), 'mine');
  chmodSync(at('a.chain'), 0o440);
  const { exit, stderr } = await generate(at('a.chain'));
  expect([exit, stderr]).toEqual([2, expect.stringContaining('it is read-only')]);
  expect(readFileSync(at('a.chain'), 'utf8')).toBe('mine');
  expect((await generate(at('a.chain'), '--force')).exit).toBe(0);
  expect(readFileSync(at('a.chain'), 'utf8')).toMatch(/^sameview\/chain/);
  expect(statSync(at('a.chain')).mode & 0o777).toBe(0o440);
});

const ALGORITHM = `const same = (own) => own;
export const algorithm = { name: 'mine', rounds: () => 1,
  init: (p, n, f, input) => input, send: same, receive: same, decide: same };`;

test.each([
  ['a proof', 'expand FILE -n 3 -f 1 -o OUTPUT', 'theorem:\n  do nothing\n'],
  ['a chain', 'check FILE --result OUTPUT --shard 1/1', 'n=3 f=1 rounds=1\n000\n'],
  ['a picture', 'draw FILE --format svg -o OUTPUT', 'n=3 f=1 rounds=1\n000\n'],
  ['a run', 'recover FILE --format json -o OUTPUT', 'p0: a! [] x\np1: a?\n'],
  ['an algorithm', 'run FILE 000 -f 1 --format svg -o OUTPUT', ALGORITHM],
])('a command does not overwrite %s that it reads, even via a link', async (_, line, body) => {
  const format = { expand: 'proof', recover: 'run' }[line.split(' ')[0]!] ?? 'chain';
  const text = body === ALGORITHM ? body : `sameview/${format} 1\n${body}`;
  const name = body === ALGORITHM ? 'input.mjs' : 'input';
  writeFileSync(at(name), text);
  linkSync(at(name), at('other'));
  const words = (output: string) =>
    line.replace('FILE', at(name)).replace('OUTPUT', at(output)).split(' ');
  for (const output of [name, 'other']) {
    const { stderr } = await sameview(words(output));
    expect(stderr).toContain('file.unwritable');
    expect(stderr).toContain('it is an input of this command');
    expect(readFileSync(at(name), 'utf8')).toBe(text);
  }
  expect((await sameview([...words(name), '--force'])).exit).toBeLessThan(2);
  expect(readFileSync(at(name), 'utf8')).not.toBe(text);
});

test.each(['SIGHUP', 'SIGTERM', 'SIGINT'] as const)(
  '%s stops a command that is writing, even if sent twice, and leaves no temporary file',
  async (signal) => {
    const child = spawn(process.execPath, [
      `--import=${new URL('repeat-signal.mjs', import.meta.url)}`,
      PROGRAM,
      ...'generate -n 9 -f 7 -o'.split(' '),
      at('x'),
    ]);
    const [closed, printed] = [once(child, 'close'), textOf(child.stdout)];
    await vi.waitUntil(() => readdirSync(folder).length > 0, WAIT);
    child.kill(signal);
    expect(await closed).toEqual([null, signal]);
    expect(await printed).toBe(`${signal}\n`.repeat(2));
    expect(readdirSync(folder)).toEqual([]);
  },
);

posixTest('where chmod fails, a replaced file and its private copy still get their modes', () => {
  const share = `import fs from 'node:fs'; import { syncBuiltinESMExports } from 'node:module';
    const error = Object.assign(new Error('chmod'), { code: 'EPERM', syscall: 'chmod' });
    fs.promises.chmod = () => Promise.reject(error);
    syncBuiltinESMExports();`;
  writeFileSync(at('share.mjs'), share);
  writeFileSync(at('a.tex'), 'mine', { mode: 0o600 });

  const line = ['--import', at('share.mjs'), PROGRAM, ...'draw -n 3 -f 1 -o a.tex'.split(' ')];
  expect(spawnSync(process.execPath, line, { cwd: folder }).status).toBe(0);
  const modes = ['a.tex', '.sameview-backups/1'].map((name) => statSync(at(name)).mode & 0o777);
  expect(modes).toEqual([0o600, 0o700]);
});

posixTest('if there are too few open files for its threads, check suggests one job', () => {
  const line = ['-c', 'ulimit -n 48; exec "$@" check -n 7 -f 5 --jobs 32', 'sh'];
  const { status, stderr } = spawnSync('sh', [...line, process.execPath, PROGRAM]);
  expect([status, String(stderr)]).toEqual([3, expect.stringContaining('use --jobs 1')]);
});
