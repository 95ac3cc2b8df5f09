import { expect, test } from 'vitest';
import { toCmdSyntax } from '../../../../src/topics/algorithms/isolation/external/program.js';

test.each([
  ['./mine a/b', '.\\mine a/b'],
  ['cl /O2 src/mine.c && build/x64/mine', 'cl /O2 src/mine.c && build\\x64\\mine'],
  ['"./my program" "a|b/c"', '"./my program" "a|b/c"'],
])('the command %s is passed to cmd.exe as %s', (command, expected) => {
  expect(toCmdSyntax(command)).toBe(expected);
});
