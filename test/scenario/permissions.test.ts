import { mkdtempSync, realpathSync, symlinkSync } from 'node:fs';
import { join, posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { isWithin, permissionsIn, realPathOf } from '../../src/scenario/permissions.js';
import { sharedFolder } from '../folder.js';
import { posixTest } from '../law.js';

const folder = sharedFolder();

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
  const own = mkdtempSync(join(folder, 'scenario-'));
  symlinkSync('..', join(own, 'link'));
  expect(await realPathOf(join(own, 'link/new/a'))).toBe(join(realpathSync(folder), 'new/a'));
});
