import { readdirSync, symlinkSync } from 'node:fs';
import { expect, test } from 'vitest';
import { traitsOf } from '../../../src/commands/framework/declare/option.js';
import { sameview } from '../../app/cli/sameview.js';
import { sharedFolder } from '../../folder.js';
import { posixTest } from '../../law.js';
import { everyCommand } from '../every-command.js';

test('every option that takes a file or a folder is declared as a path', async () => {
  const options = [...(await everyCommand()).values()].flatMap((it) => it.options);
  const undeclared = options.filter(
    (it) => /<(file|folder|path)>/.test(it.flags) && !traitsOf(it).path,
  );
  expect(options.length).toBeGreaterThan(100);
  expect(undeclared.map((it) => it.flags)).toEqual([]);
});

const folder = sharedFolder();

test.each([
  'solve -n 3 -f 1 --chain @/a.txt --algorithm @/./a.txt',
  'refute floodset -n 3 -f 1 -r 1 --trials 2 --plot @/a.svg -o @/b/../a.svg',
  'grade 7 @ --edition 2 --feedback @/a -o @/a',
  'worksheet --split @/a -o @/a',
])('%s is rejected before anything is written', async (line) => {
  const { exit, stderr } = await sameview(line.split(' ').map((it) => it.replace('@', folder)));
  expect([exit, stderr, readdirSync(folder)]).toEqual([
    2,
    expect.stringContaining('both write'),
    [],
  ]);
});

const linked = sharedFolder();

posixTest('two outputs are the same file through a symbolic link too', async () => {
  symlinkSync(linked, `${linked}/link`);
  const line = `solve -n 3 -f 1 --chain '${linked}/a' --algorithm '${linked}/link/a'`;
  expect((await sameview(line)).stderr).toContain('both write');
});
