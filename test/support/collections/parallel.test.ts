import { setImmediate } from 'node:timers/promises';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ExclusiveJobs, inParallel } from '../../../src/support/collections/parallel.js';
import { law } from '../../law.js';

test('results keep their order, and concurrency reaches but never exceeds the limit', async () => {
  let [running, most] = [0, 0];
  const results = inParallel([3, 1, 2, 0, 4], 2, async (turns) => {
    most = Math.max(most, ++running);
    for (let i = 0; i <= turns; i++) await setImmediate();
    running--;
    return turns;
  });
  expect([await Promise.all(results), most]).toEqual([[3, 1, 2, 0, 4], 2]);
});

test('no further job starts after a job fails', async () => {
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

law([fc.array(fc.record({ isAlone: fc.boolean(), steps: fc.nat(5), fails: fc.boolean() }))])(
  'an exclusive job overlaps with no other job, even after failures',
  async (jobs) => {
    const gate = new ExclusiveJobs();
    let [running, overlaps, ended] = [0, 0, 0];
    const results = jobs.map(({ isAlone, steps, fails }) =>
      gate[isAlone ? 'exclusive' : 'shared'](async () => {
        running++;
        for (let i = 0; i <= steps; i++) {
          if (isAlone && running > 1) overlaps++;
          await null;
        }
        running--;
        ended++;
        if (fails) throw new Error('failed');
      }),
    );
    await Promise.allSettled(results);
    expect([overlaps, ended]).toEqual([0, jobs.length]);
  },
);
