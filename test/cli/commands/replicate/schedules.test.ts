import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';

test('replicate schedules counts what happened, and names the seed of a violation', async () => {
  const { exit, stdout } = await sameview('replicate schedules --count 50 --seed 1');
  expect([exit, stdout]).toEqual([
    0,
    expect.stringMatching(/^safe: 50 random schedules with \d+ crashes; servers learned \d+ times/),
  ]);
  const broken = await sameview('replicate schedules --count 200 --seed 1 --break skip-phase-1');
  expect([broken.exit, broken.stdout]).toEqual([
    1,
    expect.stringMatching(/^violated with seed \d+: agreement/),
  ]);
});

refuses('replicate schedules', '', [
  ['--format svg', 'Allowed choices are text, json, trace'],
  ['--count many', 'It must be a whole number'],
  ['--count 0', 'It must be from 1'],
  ['--slots 0', 'It must be from 1'],
  ['--crashes 3', "unknown option '--crashes'"],
]);
