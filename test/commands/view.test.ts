import { expect, test } from 'vitest';
import { sameview } from '../app/cli/sameview.js';

test('a view lists received and missed messages, and inputs learned indirectly', async () => {
  const { stdout } = await sameview(['view', '0100 p0@1-p3', '-f', '2', '-p', '3', '--json']);
  const [p3] = JSON.parse(stdout).processes;
  expect(p3.rounds[0]).toMatchObject({ hears: [1, 2], misses: [0] });
  expect(p3.rounds[0].knows.map((it: { process: number }) => it.process)).toEqual([1, 2, 3]);
  expect(p3.rounds[1].knows.map((it: { process: number }) => it.process)).toEqual([0, 1, 2, 3]);
});

test('-p accepts both 2 and p2', async () => {
  const [number, name] = await Promise.all(
    ['2', 'p2'].map((it) => sameview(`view 0000 -f 1 -p ${it}`)),
  );
  expect(name).toEqual(number);
  expect(name?.stdout).toMatch(/^p2 has input 0/);
});
