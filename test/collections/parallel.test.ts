import { setImmediate } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { inParallel } from '../../src/collections/parallel.js';

test('results keep their order, and exactly the limit runs at once', async () => {
  let [running, most] = [0, 0];
  const results = inParallel([3, 1, 2, 0, 4], 2, async (turns) => {
    most = Math.max(most, ++running);
    for (let i = 0; i <= turns; i++) await setImmediate();
    running--;
    return turns;
  });
  expect([await Promise.all(results), most]).toEqual([[3, 1, 2, 0, 4], 2]);
});

test('nothing starts after a failure', async () => {
  const started: number[] = [];
  const results = inParallel([0, 1, 2], 1, async (item) => {
    if (started.push(item) === 2) throw new Error('broken');
  });
  const states = (await Promise.allSettled(results)).map(({ status }) => status);
  expect([started, states]).toEqual([
    [0, 1],
    ['fulfilled', 'rejected', 'rejected'],
  ]);
});
