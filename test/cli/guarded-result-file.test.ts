import { readdirSync, readFileSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DiskFiles } from '../../src/cli/disk-files.js';
import { emptyFolder } from '../folder.js';

const folder = emptyFolder();

/** The result file of a command that started a minute ago. */
function resultFile(path: string, isForced = false) {
  const { signal } = new AbortController();
  const holdInterrupts = () => async () => undefined;
  const io = { env: {}, signal, began: Date.now() - 60_000, holdInterrupts };
  return new DiskFiles(io, isForced).resultFile(path);
}

test.each([
  ['a new file', false],
  ['the file of an earlier command', true],
])('only one of several simultaneous writes to %s succeeds', async (_, exists) => {
  const path = join(folder, 'result.json');
  if (exists) {
    writeFileSync(path, 'old');
    utimesSync(path, 0, 0);
  }
  const texts = ['a', 'b', 'c', 'd'];
  const writes = await Promise.allSettled(texts.map((it) => resultFile(path).write(it)));
  const written = texts.filter((_, i) => writes[i]?.status === 'fulfilled');
  expect(written).toEqual([readFileSync(path, 'utf8')]);
  expect(readdirSync(folder)).toEqual(['result.json']);
});

test('a forced write is not lost to a simultaneous save', async () => {
  for (let attempt = 0; attempt < 20; attempt++) {
    const path = join(folder, `${attempt}.json`);
    const running = resultFile(path);
    await running.write('first save');
    await Promise.allSettled([
      running.write('second save'),
      resultFile(path, true).write('forced'),
    ]);
    expect(readFileSync(path, 'utf8')).toBe('forced');
  }
});

test('a lock left by a killed process is removed', async () => {
  writeFileSync(join(folder, '.sameview-result.json.lock'), '');
  await resultFile(join(folder, 'result.json')).write('saved');
  expect(readdirSync(folder)).toEqual(['result.json']);
});

test('a result is saved even if its name is too long for a lock file', async () => {
  const path = join(folder, 'x'.repeat(250));
  await resultFile(path).write('saved');
  expect(readFileSync(path, 'utf8')).toBe('saved');
});
