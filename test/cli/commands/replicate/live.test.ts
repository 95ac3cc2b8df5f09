import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

test('with a stable leader', async () => {
  const { exit, stdout } = await sameview('replicate live --slots 1 --crashes 0');
  expect([exit, stdout]).toEqual([
    0,
    expect.stringContaining('live: no delivery leads back to an earlier state'),
  ]);
  const stuck = await sameview('replicate live --slots 1 --crashes 0 --break own-value');
  expect([stuck.exit, stuck.stdout]).toEqual([1, expect.stringContaining('not even safe')]);
  expect((await sameview('replicate live --limit 100')).exit).toBe(3);
});

refuses('replicate live', '', [
  ['--format svg', 'Allowed choices are text, json'],
  ['--seed 3', "unknown option '--seed'"],
]);
