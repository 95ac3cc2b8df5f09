import { readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DiskFiles } from '../../../../src/app/cli/files/disk-files.js';
import { FileLock } from '../../../../src/app/cli/files/file-lock.js';
import { emptyFolder } from '../../../folder.js';
import { slowTest } from '../../../law.js';

const folder = emptyFolder();

const LOCK = '.sameview-result.json.lock';

/** The result file of a new command. */
function resultFile(path: string, isForced = false) {
  const { signal } = new AbortController();
  const holdInterrupts = () => async () => undefined;
  const io = { env: {}, signal, holdInterrupts };
  return new DiskFiles(io, isForced).resultFile(path);
}

test.each([
  ['a new file', false],
  ['the file of an earlier command', true],
])('only one of several simultaneous writes to %s succeeds', async (_, exists) => {
  const path = join(folder, 'result.json');
  if (exists) writeFileSync(path, 'old');
  const texts = ['a', 'b', 'c', 'd'];
  const files = await Promise.all(texts.map(() => resultFile(path)));
  const writes = await Promise.allSettled(files.map((file, i) => file.write(texts[i]!)));
  const written = texts.filter((_, i) => writes[i]?.status === 'fulfilled');
  expect(written).toEqual([readFileSync(path, 'utf8')]);
  expect(readdirSync(folder)).toEqual(['result.json']);
});

slowTest('a result written with --force survives another command’s simultaneous save', async () => {
  for (let attempt = 0; attempt < 20; attempt++) {
    const path = join(folder, `${attempt}.json`);
    const running = await resultFile(path);
    await running.write('first save');
    const forced = await resultFile(path, true);
    await Promise.allSettled([running.write('second save'), forced.write('forced')]);
    expect(readFileSync(path, 'utf8')).toBe('forced');
  }
});

test('a second writer of a result file is rejected, whatever the modification time', async () => {
  const path = join(folder, 'result.json');
  writeFileSync(path, 'old');
  utimesSync(path, 2 ** 31 - 1, 2 ** 31 - 1);
  const [first, second] = [await resultFile(path), await resultFile(path)];
  await first.write('first');
  utimesSync(path, 0, 0);
  await expect(second.write('second')).rejects.toThrow('another command is writing to it');
});

test('a command detects that it lost its lock, and does not remove the new lock', async () => {
  const lock = new FileLock(join(folder, 'result.json'));
  await lock.acquire();
  expect(await lock.isHeld()).toBe(true);
  writeFileSync(join(folder, LOCK), 'another ID');
  expect(await lock.isHeld()).toBe(false);
  await lock.release();
  expect(readdirSync(folder)).toEqual([LOCK]);
});

slowTest.each([
  ['this version', 'another ID'],
  ['an earlier version', ''],
])('a stale lock file that %s of sameview left behind is removed', async (_, id) => {
  writeFileSync(join(folder, LOCK), id);
  await (await resultFile(join(folder, 'result.json'))).write('saved');
  expect(readdirSync(folder)).toEqual(['result.json']);
});

test('a result is saved even if its name is too long for a lock file', async () => {
  const path = join(folder, 'x'.repeat(250));
  await (await resultFile(path)).write('saved');
  expect(readFileSync(path, 'utf8')).toBe('saved');
});
