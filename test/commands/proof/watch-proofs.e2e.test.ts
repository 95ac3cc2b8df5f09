import { readFileSync, renameSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { run } from '../../../src/app/cli/run.js';
import { Interrupted } from '../../../src/commands/framework/host/context.js';
import { sameview } from '../../app/cli/sameview.js';
import { emptyFolder, writerIn } from '../../folder.js';
import { testIo } from '../../io.js';
import { posixTest } from '../../law.js';

const folder = emptyFolder();
const write = writerIn(folder);

const WRONG = 'sameview/chain 1\nn=3 f=1\n000\n~p2 000 p0@1-p2\n';
const VALID = WRONG.replace('~p2', '~p1');

/** Starts a command with `--watch`, and returns its output so far after its first run. */
async function watching(...words: readonly string[]) {
  const abort = new AbortController();
  const io = testIo({ signal: abort.signal });
  const exit = run([...words, '--watch'], io);
  onTestFinished(async () => {
    abort.abort(new Interrupted());
    expect(await exit).toBe(130);
  });
  await expect.poll(() => io.written.stderr).toContain('Watching');
  return io.written;
}

test('check --watch reruns when an editor saves by renaming', async () => {
  const path = write('a.chain', WRONG);
  const output = await watching('check', path);
  expect(output.stdout).toContain('rejected');

  renameSync(write('a.chain.new', VALID), path);
  await expect.poll(() => output.stdout).toContain('unfinished');
});

test('check --watch notices a new proof in a folder', async () => {
  write('a.chain', VALID);
  const output = await watching('check', folder);

  write('more/b.chain', WRONG);
  await expect.poll(() => output.stdout).toContain('b.chain');
});

test('check --watch ignores the other files in a folder, but notices a removed proof', async () => {
  write('a.chain', VALID);
  const removed = write('b.chain', VALID);
  write('log.txt', 'earlier');
  write('data.json', {});
  const output = await watching('check', folder);

  write('log.txt', 'earlier, and more');
  write('data.json', { size: 3 });
  write('more/notes.md', 'new');
  // No event says that nothing has happened, so this waits for a few polls.
  await setTimeout(700);
  expect(output.stderr).not.toContain('running again');

  rmSync(removed);
  await expect.poll(() => output.stderr).toContain('running again');
});

posixTest('check --watch notices that a link to a checked proof has become a proof', async () => {
  write('a.chain', VALID);
  const link = join(folder, 'latest.chain');
  symlinkSync('a.chain', link);
  const output = await watching('check', folder);

  renameSync(write('latest.new', WRONG), link);
  await expect.poll(() => output.stdout).toContain('rejected');
});

test('draw --watch writes its figure again', async () => {
  const figure = join(folder, 'figure.svg');
  await watching('draw', write('a.chain', VALID), '-o', figure);
  const first = readFileSync(figure, 'utf8');

  write('a.chain', `${VALID}~p2 000 p0@1\n`);
  await expect.poll(() => readFileSync(figure, 'utf8')).not.toBe(first);
});

test.each([
  ['check - --watch', 'cannot read standard input'],
  ['check -n 3 -f 1 --watch', 'needs an existing file'],
  ['draw 000 --watch', 'needs an existing file'],
])('%s is a usage error', async (line, words) => {
  expect(await sameview(line)).toMatchObject({ exit: 2, stderr: expect.stringContaining(words) });
});
