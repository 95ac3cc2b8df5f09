import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

test('in a simulation, as a table, JSON and a plot', async () => {
  const { exit, stdout } = await sameview('replicate simulate --trials 20 --horizon 30');
  expect(exit).toBe(0);
  for (const row of ['impatient        0 %', 'random back-off', 'leader lease'])
    expect(stdout).toContain(row);
  expect(
    JSON.parse((await sameview('replicate simulate --trials 2 --format json')).stdout).results,
  ).toHaveLength(3);
  expect((await sameview('replicate simulate --trials 2 --format svg')).stdout).toContain(
    'message delays',
  );
});

refuses('replicate simulate', '', [
  ['--trials 0', 'It must be from 1'],
  ['--format tikz', 'Allowed choices are text, json, svg'],
  ['--break own-value', "unknown option '--break'"],
]);
