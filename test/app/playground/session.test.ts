import fc from 'fast-check';
import { expect, test } from 'vitest';
import { withRenamed } from '../../../src/app/playground/session.js';
import { commandLineFault, commandsOf } from '../../../src/scenario/command-line.js';

test('renaming a file updates only the command-line arguments that refer to it', () => {
  const session = { line: "run ./a.py#Mine '011 p0@1' --rules aa.py", files: { 'a.py': 'x' } };
  expect(withRenamed(session, 'a.py', 'king.py')).toEqual({
    ids: { 'king.py': 'a.py' },
    generated: [],
    line: "run ./king.py#Mine '011 p0@1' --rules aa.py",
    files: { 'king.py': 'x' },
  });
});

test('a file name with special characters stays a single command-line argument', () => {
  const names = fc.string({ unit: fc.constantFrom(...`a. '"|$&(;`), minLength: 1 });
  fc.assert(
    fc.property(names, (name) => {
      const { line } = withRenamed({ line: 'check a', files: { a: '' } }, 'a', name);
      expect([commandLineFault(line), commandsOf(line)]).toEqual([undefined, [['check', name]]]);
    }),
  );
});
