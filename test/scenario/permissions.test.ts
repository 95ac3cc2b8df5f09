import { mkdtempSync, realpathSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { isWithin, realPathOf } from '../../src/scenario/location.js';
import { permissionsIn } from '../../src/scenario/permissions.js';
import { posixTest } from '../law.js';

test.each([
  ['C:\\course\\a', true],
  ['c:\\COURSE\\a\\out\\b.svg', true],
  ['C:\\course\\a\\..b', true],
  ['C:\\course\\ab', false],
  ['C:\\course', false],
  ['D:\\course\\a\\b.svg', false],
  ['\\\\server\\share\\b.svg', false],
  ['\\\\.\\pipe\\b', false],
])('on Windows, isWithin tells whether %s is inside C:\\course\\a', (path, isInside) => {
  expect(isWithin('C:\\course\\a', path, win32)).toBe(isInside);
});

test.each([
  ['/course/a/b', true],
  ['/course/a/../b', false],
  ['/course/ab', false],
])('on Unix, isWithin tells whether %s is inside /course/a', (path, isInside) => {
  expect(isWithin('/course/a', path, posix)).toBe(isInside);
});

test('a command that no scenario runs has no restrictions', () => {
  expect(permissionsIn({})).toBeUndefined();
});

posixTest('a new file under a symbolic link is where the link points', async () => {
  // The mutation runner repeats a test after its file's shared folder has been removed.
  const folder = mkdtempSync(join(tmpdir(), 'sameview-test-'));
  try {
    symlinkSync('..', join(folder, 'link'));
    const path = realPathOf(join(folder, 'link/new/a'));
    expect(path).toBe(join(realpathSync(tmpdir()), 'new/a'));
  } finally {
    rmSync(folder, { recursive: true });
  }
});
