import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isMissingCommand } from '../../../../src/topics/algorithms/isolation/external/missing-command.js';
import { sharedFolder, writerIn } from '../../../folder.js';

const cwd = sharedFolder();
for (const name of ['mine.exe', 'source.c', 'my tools/Java.EXE']) writerIn(cwd)(name, '');
const env = { PATH: `${join(cwd, 'gone')};"${join(cwd, 'my tools')}"`, PATHEXT: '.EXE;.BAT' };

test.each([
  ['jaba FloodSet.java', true],
  ['./source', true],
  ['.\\java', true],
  ['gone\\mine.exe', true],
  ['"my tools\\mine" x', true],
  ['java FloodSet.java', false],
  ['mine', false],
  ['./mine.exe --fast', false],
  ['"my tools\\java" x', false],
  ['exit 1', false],
  ['CALL other.bat', false],
  ['%JAVA_HOME%\\bin\\java x', false],
  ['jaba x || mine', false],
])('when cmd.exe runs %s and exits with 1, isMissingCommand returns %s', (command, expected) => {
  expect(isMissingCommand(command, 1, { cwd, env, platform: 'win32' })).toBe(expected);
});

test.each([
  ['win32', 9009, true],
  ['win32', 2, false],
  ['linux', 126, true],
  ['linux', 127, true],
  ['linux', 1, false],
] as const)(
  'on %s, for a command that exits with code %i, isMissingCommand returns %s',
  (platform, code, is) => {
    expect(isMissingCommand('jaba', code, { cwd, env, platform })).toBe(is);
  },
);
