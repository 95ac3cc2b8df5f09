import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { shownReference } from '../../../../src/topics/algorithms/commands/explore/shown-paths.js';
import { referenceOf } from '../../../../src/topics/algorithms/commands/options.js';

const DIRECTORY = resolve('/home/ada/course');

test.each([
  ['floodset', 'floodset'],
  ['./week3/mine.ts', './week3/mine.ts'],
  ['/home/ada/course/mine.ts', 'mine.ts'],
  ['/home/ada/my solutions/king.py', 'king.py'],
  ['../../ada/secret/king.py', 'king.py'],
])('a page shows %s as %s', (reference, shown) => {
  expect(shownReference(reference, DIRECTORY)).toBe(shown);
});

test('a page shows no folder in a command', () => {
  const exec = (command: string) => referenceOf(undefined, { exec: command });
  const typed = exec('/opt/jdk/bin/java --class-path=/home/ada/lib "/home/ada/my work/King.java"');
  expect(shownReference(typed, DIRECTORY)).toBe(exec('java --class-path=lib "King.java"'));
});
