import { existsSync, writeFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { commandFiles, pythonFiles } from '../../../src/app/cli/watched-files.js';
import { emptyFolder, writerIn } from '../../folder.js';

const folder = emptyFolder();
const write = writerIn(folder);

function existingImports(file: string): readonly string[] {
  const found = pythonFiles(file).filter((it) => it !== file && existsSync(it));
  return found.map((it) => relative(folder, it).replaceAll('\\', '/')).sort();
}

test.each([
  ['import os, a as x', ['a.py']],
  ['def broken(:\n    import a', ['a.py']],
  ['import os; import größe', ['größe.py']],
  ['import os, \\\r\n  a', ['a.py']],
  ['from a import *', ['a.py']],
  ['# import a', []],
  ['import cycle', ['a.py', 'cycle.py']],
  ['import lib.b', ['lib/__init__.py', 'lib/b.py']],
  ['from lib import (\n  x,  # (why)\n  b,\n)', ['lib/__init__.py', 'lib/b.py']],
  ['from lib.c import x', ['lib/__init__.py', 'lib/b.py', 'lib/c.py']],
])('finds the local imports of %j', (code, expected) => {
  for (const name of ['a.py', 'größe.py', 'lib/__init__.py', 'lib/b.py']) write(name, '');
  write('lib/c.py', 'from . import b');
  write('cycle.py', 'import mine, a');
  expect(existingImports(write('mine.py', code))).toEqual(expected);
});

test('Python imports from the parent package and from the root folder are watched', () => {
  for (const name of ['top/__init__.py', 'top/sub/__init__.py', 'top/a.py', 'b.py'])
    write(name, '');
  const file = write('top/sub/mine.py', 'from ..a import x\nimport b');
  expect(existingImports(file)).toEqual(['b.py', 'top/a.py']);
});

test('a missing import is watched, also in a UTF-16 file', () => {
  writeFileSync(join(folder, 'mine.py'), '\ufeffimport later', 'utf16le');
  expect(pythonFiles(join(folder, 'mine.py'))).toContain(join(folder, 'later.py'));
});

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
