import { spawnSync } from 'node:child_process';
import { chmodSync, cpSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from 'vitest';
import { emptyFolder, ROOT } from '../folder.js';

const folder = emptyFolder();
const [SCRIPT, CACHE] = [
  join(folder, 'dist/cli/check.cjs'),
  join(folder, 'dist/cli/check.cjs.cache'),
];

beforeEach(() => {
  for (const path of ['bin', 'package.json', 'dist/cli', 'dist/build.json'])
    cpSync(join(ROOT, path), join(folder, path), { recursive: true });
  // The copies keep their modes, and the project may be read-only.
  for (const path of readdirSync(folder, { recursive: true, encoding: 'utf8' }))
    chmodSync(join(folder, path), 0o755);
});

function check() {
  const words = [join(folder, 'bin/sameview.js'), 'check', '-n', '3', '-f', '1'];
  return spawnSync(process.execPath, words, { encoding: 'utf8' });
}

const ACCEPTED = {
  status: 0,
  stdout: expect.stringMatching(/^accepted: a valid chain of 15 links/),
  stderr: '',
};

test('the launcher passes the cached bytecode to V8', () => {
  const code = `process.argv = ['node', 'sameview', 'check', '--help'];
    console.error(require('./bin/sameview.js').script.cachedDataRejected !== undefined)`;
  const { stderr } = spawnSync(process.execPath, ['-e', code], { cwd: folder, encoding: 'utf8' });
  expect(stderr).toBe('true\n');
});

test.each<[string, () => void]>([
  ['missing', () => rmSync(CACHE)],
  ['empty', () => writeFileSync(CACHE, '')],
  ['damaged', () => writeFileSync(CACHE, readFileSync(CACHE).fill(0xff, 1000, 200_000))],
  ['for another command', () => cpSync(join(folder, 'dist/cli/generate.cjs.cache'), CACHE)],
])('a bytecode cache that is %s does not change the result', (_, spoil) => {
  spoil();
  expect(check()).toMatchObject(ACCEPTED);
});

test('a stale cache is ignored, even if the script has kept its length', () => {
  writeFileSync(SCRIPT, readFileSync(SCRIPT, 'utf8').replaceAll('"accepted"', '"ACCEPTED"'));
  expect(check().stdout).toMatch(/^ACCEPTED: a valid chain of 15 links/);
});

test('if dist/ is missing, the launcher says how to build sameview', () => {
  rmSync(join(folder, 'dist'), { recursive: true });
  expect(check()).toMatchObject({
    status: 2,
    stderr: expect.stringMatching(/^sameview: this copy has not been built.*\n.*"npm ci"/),
  });
});
