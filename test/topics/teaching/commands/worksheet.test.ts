import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { sharedFolder } from '../../../folder.js';

const folder = sharedFolder();

test('without --seed, the worksheet prints the random seed that reproduces it', async () => {
  const { stdout } = await sameview('worksheet --exercises chosen');
  const [, seed] = /_Sheet (\d+)\./.exec(stdout)!;
  expect((await sameview(`worksheet --exercises chosen --seed ${seed}`)).stdout).toBe(stdout);
});

test('a Markdown worksheet’s figures are written as SVG files next to it', async () => {
  const output = join(folder, 'my sheet.md');
  await sameview(['worksheet', '-n', '3', '-f', '1', '--seed', '1', '-o', output]);
  expect(readdirSync(folder).sort()).toEqual([
    'my sheet-1.svg',
    'my sheet-2.svg',
    'my sheet-3.svg',
    'my sheet-4.svg',
    'my sheet.md',
  ]);
  expect(readFileSync(output, 'utf8')).toContain('![exercise 1](my%20sheet-1.svg)');
});

test.each([
  ['tex', '\\documentclass[a4paper]{article}'],
  ['html', '<!doctype html>'],
  ['md', '# Indistinguishable executions'],
  ['xml', '<?xml'],
])('the extension .%s selects the worksheet format', async (ending, start) => {
  const output = join(folder, `endings.${ending}`);
  expect(await sameview(['worksheet', '--seed', '1', '-o', output])).toMatchObject({ exit: 0 });
  expect(readFileSync(output, 'utf8').startsWith(start)).toBe(true);
});

refuses('worksheet', '', [
  ['-n 9 -f 1', 'too large to print'],
  ['--exercises homework', 'Unknown exercise homework'],
  ['--process-names p,,q', 'It must be a list such as "λ,q,r"'],
]);

test.each([
  ['html', false],
  ['md', true],
])('with a roster, the note on --paper depends on the format %s', async (extension, isIgnored) => {
  const roster = join(folder, 'class.csv');
  writeFileSync(roster, 'name\nAda\nAlan\n');
  const line = 'worksheet --seed 7 --exercises witness --paper letter'.split(' ');
  const output = join(folder, `exam.${extension}`);
  const { stderr } = await sameview([...line, '--roster', roster, '-o', output]);
  expect(stderr.includes('--paper has no effect')).toBe(isIgnored);
});
