import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { fileFaults, redrawsOf } from '../../src/scenario/listed-files.js';
import type { CommandReport } from '../../src/scenario/pipeline.js';
import { resultOf } from './results.js';

const STALE: CommandReport = {
  written: [{ path: 'a b.svg', listedAs: ['a b.svg'], comparison: { kind: 'stale' } }],
};

const PIPELINE = {
  commands: [['draw', '-o', 'a b.svg'], ['check']],
  directory: resolve('test'),
  environment: {},
};

test.each([
  ['posix', "(cd test && sameview draw -o 'a b.svg')"],
  ['cmd', 'pushd test && sameview draw -o "a b.svg" & popd'],
  ['windows-powershell', 'pushd test; sameview draw -o "a b.svg"; popd'],
] as const)('a redraw for %s ends with the command that writes the file', (shell, command) => {
  expect(redrawsOf(PIPELINE, resultOf(STALE, {}), shell)).toMatchObject([{ command }]);
});

test('a listed PDF fails with the reason, and without a redraw that would not help', () => {
  const result = resultOf({ ...STALE, format: 'pdf' });
  expect(fileFaults(result, { files: ['a b.svg'] })).toEqual([
    expect.stringContaining('because it is a PDF'),
  ]);
  expect(redrawsOf(PIPELINE, result, 'posix')).toEqual([]);
});
