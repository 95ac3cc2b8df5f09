import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { commandsOf } from '../../../../src/scenario/command-line.js';
import { pipeline } from '../../../app/cli/pipeline.js';
import { emptyFolder, writerIn } from '../../../folder.js';
import { searchInTestProcess } from '../isolation/in-test-process.js';

searchInTestProcess();

const folder = emptyFolder();
const write = writerIn(folder);
const run = (line: string) => pipeline(commandsOf(`sameview ${line}`), folder);

const SECRET = 'theModelSolution';
const STUBBORN = `const ${SECRET} = (v) => v;
export default { rounds: () => 1, init: (p, n, f, v) => v, send: ${SECRET},
  receive: (v) => v, decide: (v) => v };`;

test.each([
  'refute NAME -n 3 -f 1',
  'run NAME 011 -f 1',
  'valence NAME -n 3 -f 1',
  'explore --algorithm NAME -n 3 -f 1 -o page.html',
])('a bundled name next to a file of that name is ambiguous in "%s"', async (line) => {
  write('floodset.ts', STUBBORN);

  const { exit, stderr } = await run(line.replace('NAME', 'floodset'));
  expect(exit).toBe(2);
  expect(stderr).toMatch(/write floodset\.ts for your file, or bundled:floodset/);
  expect((await run(line.replace('NAME', 'bundled:floodset'))).exit).toBe(0);
});

test.each([
  ['refute mine.mjs -n 3 -f 1', false],
  ['run mine.mjs 011 -f 1', false],
  ['explore --algorithm mine.mjs -n 3 -f 1', true],
])('whether the page of "%s" contains the code is %s', async (line, hasCode) => {
  write('mine.mjs', STUBBORN);
  await run(`${line} -o page.html`);
  expect(readFileSync(join(folder, 'page.html'), 'utf8').includes(SECRET)).toBe(hasCode);
});

test('the properties of --rules are checked unless --property selects others', async () => {
  write('rules.mjs', 'export const properties = { never: () => false };');
  const line = 'refute floodset -n 3 -f 1 --rules rules.mjs';

  expect((await run(line)).stdout).toMatch(/^refuted: .*"never"/);
  expect((await run(`${line} --property agreement`)).stdout).toMatch(/^proven: /);
});
