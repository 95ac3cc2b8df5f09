import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sameview as inMemory } from '../../../../src/app/cli/index.js';
import { sameview } from '../../../app/cli/sameview.js';
import { refuses } from '../../../commands/refuses.js';
import { sharedFolder } from '../../../folder.js';

const folder = sharedFolder();

test('for standard output, a note has the options that reproduce the worksheet', async () => {
  const { stdout, stderr } = await sameview('worksheet --exercises chosen');
  const [options] = /--seed .*/.exec(stderr)!;
  expect((await sameview(`worksheet --exercises chosen ${options}`)).stdout).toBe(stdout);
});

test('a Markdown worksheet’s figures are written as SVG files next to it', async () => {
  const output = join(folder, 'my sheet.md');
  await sameview([...'worksheet -n 3 -f 1 --seed 1 --edition 2 -o'.split(' '), output]);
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
  expect(
    await sameview(['worksheet', '--seed', '1', '--edition', '2', '-o', output]),
  ).toMatchObject({ exit: 0 });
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
  const line = 'worksheet --seed 7 --edition 2 --exercises witness --paper letter'.split(' ');
  const output = join(folder, `exam.${extension}`);
  const { stderr } = await sameview([...line, '--roster', roster, '-o', output]);
  expect(stderr.includes('--paper has no effect')).toBe(isIgnored);
});

const FOR_CLASS =
  'worksheet --seed 7 --edition 2 --salt tea -n 3 --exercises witness --roster class.csv';

test.each(['-o all.tex', '--format latex --split out', '-o all.tex --split out'])(
  'with %s, one note lists the letters that LaTeX lacks, and one the accents',
  async (output) => {
    const files = { 'class.csv': 'name\nЯн\nNguyễn\nЯна\n' };
    const { exit, stderr } = await inMemory(`${FOR_CLASS} ${output}`, { files });
    expect(exit).toBe(0);
    expect(stderr.match(/^note: .*/gm)).toEqual([
      expect.stringMatching(/Я \(U\+042F\), н .* and а .* the worksheet shows their code points/),
      expect.stringMatching(/ễ \(U\+1EC5\) in LaTeX, so the worksheet leaves out an accent/),
    ]);
  },
);

test.each([
  ['Jörg', 'all.tex'],
  ['Ян', 'all.html'],
])('the name %s needs no note in %s', async (name, output) => {
  const files = { 'class.csv': `name\n${name}\n` };
  const { exit, stderr } = await inMemory(`${FOR_CLASS} -o ${output}`, { files });
  expect(exit).toBe(0);
  expect(stderr).not.toContain('cannot typeset');
});
