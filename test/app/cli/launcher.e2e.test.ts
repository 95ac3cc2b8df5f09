import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import module from 'node:module';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { emptyFolder, ROOT, writerIn } from '../../folder.js';

const [folder, temporary] = [emptyFolder(), emptyFolder()];
const HAS_COMPILE_CACHE = 'enableCompileCache' in module;

const filesIn = (path: string) =>
  readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((it) => it.isFile())
    .map((it) => join(it.parentPath, it.name));

beforeEach(() => {
  for (const path of ['bin', 'package.json', 'dist/app/cli', 'dist/shared', 'dist/build.json'])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  // The copies keep their modes, and the project may be read-only.
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    chmodSync(join(folder, path), 0o755);
});

function check(cacheParent: string = temporary) {
  const words = [join(folder, 'bin/sameview.js'), 'check', '-n', '3', '-f', '1'];
  const env = { TMPDIR: cacheParent, TEMP: cacheParent };
  return spawnSync(process.execPath, words, {
    encoding: 'utf8',
    env,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
}

const ACCEPTED = {
  status: 0,
  stdout: expect.stringMatching(/^accepted: a valid chain of 15 links/),
  stderr: '',
};

const NOT_BUILT = {
  status: 2,
  stderr: expect.stringMatching(
    /^sameview: this copy has not been built.*\n.*"npm ci".*"npm run build"/,
  ),
};

test('the launcher uses Node’s compile cache if there is one', () => {
  expect(check()).toMatchObject(ACCEPTED);
  expect(existsSync(join(temporary, 'node-compile-cache'))).toBe(HAS_COMPILE_CACHE);
});

test('a damaged compile cache does not change the result', () => {
  check();
  for (const file of filesIn(temporary)) writerIn('/')(file, 'x'.repeat(10_000));
  expect(check()).toMatchObject(ACCEPTED);
});

test('a compile cache that cannot be created does not change the result', () => {
  expect(check(join(folder, 'package.json'))).toMatchObject(ACCEPTED);
});

test.each([
  ['{"version":"1.0.0"}', 'it is of version 1.0.0'],
  ['{}', 'it is of an earlier version'],
])('a build with the record %s does not run, and says how to rebuild', (record, words) => {
  writerIn(folder)('dist/build.json', record);
  const stderr = expect.stringMatching(`out of date: ${words}.*\n.*"npm ci".*"npm run build"`);
  expect(check()).toMatchObject({ status: 2, stdout: '', stderr });
});

test('if dist/ is missing, the launcher says how to build sameview', () => {
  rmSync(join(folder, 'dist'), { recursive: true });
  expect(check()).toMatchObject(NOT_BUILT);
});
