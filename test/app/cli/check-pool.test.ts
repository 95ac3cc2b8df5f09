import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkPool } from '../../../src/app/cli/check-pool.js';
import { sharedFolder } from '../../folder.js';
import { slowTest } from '../../law.js';
import { sameview } from './sameview.js';

const folder = sharedFolder();
const model = { n: 4, f: 2, rounds: 2 };

test('no worker pool is created for a single job', () => {
  expect(checkPool(1)).toBeUndefined();
});

slowTest('a worker pool returns the right result for each task', async () => {
  const pool = checkPool(2)!;
  const sizes = [140n, 1n, 77n, 2n, 30n];
  const results = await Promise.all(
    sizes.map((to) => pool.run({ kind: 'stretch', strategy: 'textbook', model, from: 0n, to })),
  );
  await pool.close();
  expect(results).toMatchObject(sizes.map((links) => ({ kind: 'complete', links })));
});

test('closing a worker pool rejects its unfinished tasks', async () => {
  const pool = checkPool(2)!;
  const result = pool.run({ kind: 'stretch', strategy: 'textbook', model, from: 0n, to: 140n });
  await pool.close();
  await expect(result).rejects.toThrow();
});

slowTest('a large file gets the same answers with two jobs as with one', async () => {
  const file = join(folder, 'large.chain');
  await sameview(['generate', '-n', '7', '-f', '5', '-o', file]);
  const answers = async () => {
    const split = await sameview(['check', file, '--jobs', '2']);
    expect(split).toEqual(await sameview(['check', file, '--jobs', '1']));
    return split;
  };
  expect((await answers()).stdout).toMatch(/^accepted: a valid chain of 438907 links/);

  const bytes = readFileSync(file);
  const lines = [5e6, 9e6].map((offset) => {
    const at = bytes.indexOf('\n~p', offset) + 3;
    bytes.write('9', at);
    return bytes.toString('latin1', 0, at).split('\n').length;
  });
  writeFileSync(file, bytes);
  const { stdout, stderr } = await answers();
  expect(stdout + stderr).toContain(`large.chain:${lines[0]}:2: link.witness-range`);
});

slowTest('a long generated chain gets the same answer with two jobs as with one', async () => {
  const line = 'check -n 8 -f 6 --shard 2/8 --jobs';
  const split = await sameview(`${line} 2`);
  expect(split.stdout).toContain('1044205 links');
  expect(split).toEqual(await sameview(`${line} 1`));
});
