import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { isWithin } from '../../src/scenario/permissions.js';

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
