import fc from 'fast-check';
import { expect, test } from 'vitest';
import { commandLineFault, commandsOf, lineOf } from '../../src/scenario/command-line.js';
import { law } from '../law.js';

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

test.each(['sameview', 'npx sameview', 'npx -y sameview'])('"%s" may start a command', (name) => {
  expect(commandsOf(`${name} check a | check sameview`)).toEqual([
    ['check', 'a'],
    ['check', 'sameview'],
  ]);
});

test.each([`view '0; 1'`, 'view "0; 1"'])('the quoted sign in %s is not shell syntax', (line) => {
  expect(commandLineFault(line)).toBeUndefined();
  expect(commandLineFault(`${line}; view 0`)).toContain('unsupported shell syntax ;');
});

test.each([
  ['view "0', 'unclosed quote "'],
  ['view 0 |', 'missing command'],
])('%s is refused with a reason', (line, reason) => {
  expect(commandLineFault(line)).toContain(reason);
});

const word = fc.string({ unit: fc.constantFrom(...`a '"|<;&`), maxLength: 4 });

law([fc.array(fc.array(word, { minLength: 1 }), { minLength: 1, maxLength: 3 })])(
  'a recorded command line is replayed with the same words',
  (commands) => {
    expect(commandLineFault(lineOf(commands))).toBeUndefined();
    expect(commandsOf(lineOf(commands))).toEqual(commands);
  },
);
