import { expect, test } from 'vitest';
import { commandsOf } from '../../src/scenario/command-line.js';

test('a command line is split as in a shell', () => {
  expect(commandsOf(`sameview similar '000' "000 p0@1-p2" -f 1|check -`)).toEqual([
    ['similar', '000', '000 p0@1-p2', '-f', '1'],
    ['check', '-'],
  ]);
});

test('a quoted part inside a word stays part of that word', () => {
  expect(commandsOf(`check --from='000 p0@1' a"b c"d`)).toEqual([
    ['check', '--from=000 p0@1', 'ab cd'],
  ]);
});
