import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { locate } from '../../src/scenario/location.js';
import { figureDifferences } from '../../src/scenario/replay/figures.js';
import type { CommandReport } from '../../src/scenario/replay/pipeline.js';
import { redrawsOf } from '../../src/scenario/replay/redraws.js';
import { redrawCommand } from '../../src/scenario/report/redraw-command.js';
import { plannedOf, resultOf } from './results.js';

const STALE: CommandReport = { comparisons: [{ kind: 'stale', file: 'a b.svg' }] };

function plannedIn(directory: string, run = "draw -o 'a b.svg' | check") {
  const figures = [locate('a b.svg', directory)];
  const repeatableCommands = run.startsWith('draw') ? [0] : [];
  return plannedOf({ run }, { directory: resolve(directory), figures, repeatableCommands });
}

test.each([
  ['posix', "(cd test && sameview draw -o 'a b.svg')"],
  ['cmd', 'pushd test && sameview draw -o "a b.svg" & popd'],
  ['windows-powershell', 'pushd test; sameview draw -o "a b.svg"; popd'],
] as const)('a redraw for %s ends with the command that writes the file', (shell, command) => {
  const redraws = redrawsOf(plannedIn('test'), resultOf(STALE, {}));
  expect(redraws.map((redraw) => redrawCommand(redraw, shell))).toEqual([command]);
});

test.each([
  ['test', 'draw', true],
  ['..', 'draw', false],
  ['test', 'worksheet', false],
])('in %s, an update may redraw what %s writes: %s', (directory, command, isAutomatic) => {
  const planned = plannedIn(directory, `${command} -o 'a b.svg'`);
  expect(redrawsOf(planned, resultOf(STALE))).toMatchObject([{ isAutomatic }]);
});

test('a listed PDF fails with the reason, and without a redraw that would not help', () => {
  const result = resultOf({ ...STALE, format: 'pdf' });
  expect(figureDifferences(result, { files: ['a b.svg'] })).toEqual([
    { kind: 'other', message: expect.stringContaining('because it is a PDF') },
  ]);
  expect(redrawsOf(plannedIn('test'), result)).toEqual([]);
});
