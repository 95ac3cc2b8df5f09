import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { PROGRAM, sharedFolder } from '../../folder.js';
import { WAIT } from '../../wait.js';

const folder = sharedFolder();

const shardIn = (name: string): string =>
  JSON.parse(readFileSync(join(folder, name), 'utf8')).shard;

function start(line: string) {
  const words = [PROGRAM, 'check', ...line.split(' ')];
  return spawn(process.execPath, words, { cwd: folder, stdio: 'ignore' });
}

/** More than a pipe can hold, so writing it ends only after the reader has started to read. */
const COMMENTS = `#${' '.repeat(1023)}\n`.repeat(4096);

/** Starts a check of a shard on standard input, which cannot finish before that input is closed. */
async function startReading(shard: string) {
  const { stdout: chain } = await sameview(`generate -n 4 -f 2 --shard ${shard}`);
  const words = [PROGRAM, 'check', '-', '--shard', shard, '--result', 'same.json'];
  const child = spawn(process.execPath, words, { cwd: folder });
  await new Promise((resolve) => child.stdin.write(chain + COMMENTS, resolve));
  return child;
}

async function check(line: string): Promise<number> {
  const [exit] = await once(start(line), 'exit');
  return exit;
}

test('if two checks write the same result file at once, exactly one of them fails', async () => {
  const shards = ['1/2', '2/2'];
  const checks = await Promise.all(shards.map(startReading));
  const ended = checks.map((it) => once(it, 'exit'));
  for (const it of checks) it.stdin.end();
  const exits = (await Promise.all(ended)).map(([exit]) => exit);
  expect(exits.toSorted()).toEqual([0, 2]);
  expect(shardIn('same.json')).toBe(shards[exits.indexOf(0)]);
});

test('a check stops when another check takes over its result file with --force', async () => {
  const long = start('-n 9 -f 7 --checkpoint 0 --result taken.json');
  const ended = once(long, 'exit');
  await vi.waitFor(() => shardIn('taken.json'), WAIT);
  expect(await check('-n 4 -f 2 --shard 1/2 --result taken.json --force')).toBe(0);
  expect(await ended).toEqual([2, null]);
  expect(shardIn('taken.json')).toBe('1/2');
});

test('a check overwrites the result file of an earlier, finished check', async () => {
  for (const shard of ['1/2', '2/2']) {
    expect(await check(`-n 3 -f 1 --shard ${shard} --result next.json`)).toBe(0);
    expect(shardIn('next.json')).toBe(shard);
  }
});
