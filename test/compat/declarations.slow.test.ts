import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { breakingChanges, merged } from '../../tools/api/compare.js';
import { surfaceOf } from '../../tools/api/surface.js';
import { ROOT } from '../folder.js';

test('the type declarations have no breaking changes since any release', async () => {
  const lines = readFileSync(`${ROOT}test/compat/declarations.txt`, 'utf8').trimEnd().split('\n');
  const released = Object.fromEntries(
    lines.map((line) => line.split('\t')).map(([key, ...parts]) => [key, parts]),
  );
  const current = surfaceOf(ROOT);
  expect(breakingChanges(released, current)).toEqual([]);
  // Running with -u records additions, but cannot hide a breaking change.
  const rows = Object.entries(merged(released, current)).map((row) => row.flat().join('\t'));
  await expect(`${rows.join('\n')}\n`).toMatchFileSnapshot('declarations.txt');
});

test.each([
  [{ Sink: ['model', 'onError?'] }, { Sink: ['model'] }, ['Sink lost onError']],
  [{ Sink: ['model'] }, { Sink: ['model', 'end'] }, ['Sink now requires end']],
  [{ Sink: ['end?'] }, { Sink: ['end'] }, ['Sink now requires end']],
  [{ Result: ['links'] }, { Result: ['links?'] }, ['Result may now lack links']],
  [{ Code: ['=a', '=b'] }, { Code: ['=a', '=c'] }, ['Code lost =b']],
  [{ 'read()': ['1'] }, { 'read()': ['1', '2'] }, ['read() now requires 2']],
  [{ 'read()': ['1'] }, { 'read()': ['1?', '2?'] }, []],
  [{ Sink: ['model'] }, { Sink: ['model', 'end?'], Other: ['x'] }, []],
])(
  'if the declarations change from %j to %j, the breaking changes are %j',
  (old, current, expected) => {
    expect(breakingChanges(old, current)).toEqual(expected);
  },
);
