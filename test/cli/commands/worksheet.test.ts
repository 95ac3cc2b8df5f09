import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sharedFolder } from '../../folder.js';
import { sameview } from '../sameview.js';
import { refuses } from './refuses.js';

const folder = sharedFolder();

test('the same seed gives the same sheet, and later its solution; another does not', async () => {
  const sheet = async (options: string) =>
    (await sameview(`worksheet -n 4 -f 2 ${options}`)).stdout;
  expect(await sheet('--seed 7')).toBe(await sheet('--seed 7'));
  expect(await sheet('--seed 7')).not.toBe(await sheet('--seed 8'));
  const chains = (text: string) => text.match(/sameview\/chain 1\n[^`]*/g)!;
  const [asked, solved] = [
    chains(await sheet('--seed 7')),
    chains(await sheet('--seed 7 --solution')),
  ];
  expect(solved.length).toBe(4);
  expect(solved[0]!.replace(/^~p\d+/gm, '~p?')).toBe(asked[0]);
  const drawnSeed = /_Sheet (\d+)\._/.exec(await sheet(''))?.[1];
  expect(Number(drawnSeed)).toBeGreaterThanOrEqual(0);
});

test('check grades a solution and wrong answers', async () => {
  const { stdout } = await sameview('worksheet -n 4 -f 1 --seed 7 --solution');
  const [solution = ''] = stdout.match(/sameview\/chain 1\n[^`]*/g)!;
  expect(await sameview('check - --claim similar --hints few', { stdin: solution })).toMatchObject({
    exit: 0,
  });
  const answers = await Promise.all(
    [0, 1, 2, 3].map((p) =>
      sameview('check - --claim similar --hints few', {
        stdin: solution.replace(/^~p\d/m, `~p${p}`),
      }),
    ),
  );
  expect(
    answers.filter(({ exit, stdout }) => exit === 1 && /p\d sees a difference/.test(stdout)),
  ).toHaveLength(1);
});

test('the pictures of a Markdown file stand in files beside it', async () => {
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
  ['md', '# Look-alike executions'],
  ['xml', '<?xml'],
])('the ending .%s is enough to choose the format', async (ending, start) => {
  const output = join(folder, `endings.${ending}`);
  expect(await sameview(['worksheet', '--seed', '1', '-o', output])).toMatchObject({ exit: 0 });
  expect(readFileSync(output, 'utf8').startsWith(start)).toBe(true);
});

test('grade finds the answers to a sheet with a salt only with the salt', async () => {
  const options = '-n 4 -f 1 --exercises witness,continue --difficulty easy';
  const { stdout } = await sameview(`worksheet ${options} --seed 5 --salt tea --solution`);
  const handedIn = join(folder, 'class', 'ada');
  mkdirSync(handedIn, { recursive: true });
  for (const [i, chain] of stdout.match(/sameview\/chain 1\n[^`]*/g)!.entries())
    writeFileSync(join(handedIn, `answer${i + 1}.chain`), chain);
  const grade = (salt: string) =>
    sameview(`grade 5 ${join(folder, 'class')} ${options} --salt ${salt}`);
  expect((await grade('tea')).exit).toBe(0);
  expect((await grade('milk')).exit).toBe(1);
});

refuses('worksheet', '', [
  ['-n 9 -f 1', 'too large for a sheet of paper'],
  ['--exercises homework', 'There is no exercise homework'],
  ['--process-names p,,q', 'It must be names'],
]);
