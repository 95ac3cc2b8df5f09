import { expect, test } from 'vitest';
import { commandFiles } from '../../../../src/topics/algorithms/cli/watched-files.js';
import { emptyFolder, writerIn } from '../../../folder.js';

const folder = emptyFolder();
const write = writerIn(folder);

test.each([
  ['java "My Set.java"', ['My Set.java']],
  ['./a', ['./a']],
  ['java Main', ['Main.class']],
  ['b', ['b.exe']],
  ['cc a.c -o a&&./a', ['a.c']],
  ['./a 2>log', ['./a']],
  ['make && ./a', []],
])('finds the files to watch for the command %s', (command, expected) => {
  for (const name of ['My Set.java', 'Main.class', 'a', 'a.c', 'b.exe', 'log']) write(name, '');
  expect(commandFiles(command, folder)).toEqual(expected);
});
