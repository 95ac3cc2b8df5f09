import { expect, test } from 'vitest';
import { newLine, substitutedLine } from '../../../../src/app/playground/files/checking-line.js';
import { declaredOptions } from '../../../../src/app/playground/options/declared.js';
import { declaredProgram } from '../../../../tools/build/program.js';

const files = { 'alice.py': '', 'bob.py': '', 'rules.js': '', 'a.run': '', 'notes.txt': '' };

test.each([
  ['refute ./alice.py#Alice -n 4 --rules rules.js', 'refute bob.py -n 4 --rules rules.js'],
  ['refute floodset --rules rules.js', undefined],
  ['recover a.run', undefined],
])('checks another algorithm in the same way as "%s", if that checks one', (line, expected) => {
  expect(substitutedLine({ line, files }, 'bob.py')).toBe(expected);
});

test('a new command line keeps the model of the last one, but none of its names', async () => {
  const declared = declaredOptions(await declaredProgram());
  const earlier = [
    { line: 'run alice.py 011', files },
    { line: 'refute alice.py#Alice -n 4 -f 2 --rules rules.js --uniform -o alice.svg', files },
  ];
  const lineFor = (name: string) => newLine({ line: '', files }, name, earlier, declared);
  expect(lineFor('bob.py')).toBe('refute bob.py -n 4 -f 2 --uniform');
  expect(lineFor('a.run')).toBe('recover a.run');
  expect(lineFor('notes.txt')).toBe('check notes.txt');
});
