import { expect, test } from 'vitest';
import { readRun } from '../../../../src/run/format/read.js';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

const simulate = (line: string) => sameview(`recover simulate ${line}`);

test('compares the policies, and gives the same for the same seed', async () => {
  const [first, again, other] = [
    await simulate('--messages 100'),
    await simulate('--messages 100'),
    await simulate('--messages 100 --seed 2'),
  ];
  expect(first.exit).toBe(0);
  for (const policy of ['uncoordinated', 'coordinated', 'index-based', 'fixed-dependency'])
    expect(first.stdout).toMatch(new RegExp(`^ {2}${policy} `, 'm'));
  expect(again).toEqual(first);
  expect(other.stdout).not.toBe(first.stdout);
});

test('writes the run of one policy, markers included', async () => {
  const { stdout } = await simulate(
    '--processes 3 --messages 20 --interval 3 --policy coordinated --format run',
  );
  const result = await readRun([Buffer.from(stdout)]);
  expect(result).toMatchObject({ kind: 'run' });
  expect(stdout).toMatch(/\[\] \*m\d+! \*m\d+!/);
});

test('a simulation can have a single process', async () => {
  expect((await simulate('--processes 1 --format json')).exit).toBe(0);
});
test('the comparison is plotted, with every crash', async () => {
  const { stdout } = await simulate(
    '--messages 100 --crashes 30 --policy coordinated,index-based --format svg',
  );
  expect(stdout).toMatch(/^<svg .*Work lost in a crash/s);
  expect(stdout.match(/<circle|class="sv blank/g)?.length).toBe(60);
});

refuses('recover simulate', '', [
  ['--policy best', 'There is no policy best.'],
  ['--processes 1001', 'It must be from 1 to 1000.'],
  ['--interval 0', 'It must be from 1 to'],
  ['--format run', 'choose it with --policy'],
  ['--format dot', 'Allowed choices are text, svg, json, run'],
]);
