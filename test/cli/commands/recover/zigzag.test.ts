import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';
import { DOMINO } from './domino.js';

const listed = (line: string) => sameview(`recover zigzag ${line}`, { stdin: DOMINO });

test('a checkpoint on a zigzag cycle is useless', async () => {
  expect(await listed('- p0.1 --limit 2')).toEqual({
    exit: 1,
    stdout:
      '2 zigzag cycles of p0.1, so it is useless: no consistent cut contains it\n' +
      '  b a\n  d c b a\n',
    stderr: '',
  });
});

test('between two checkpoints, no more paths than the limit', async () => {
  expect((await listed('- p0.0 p1.1 --limit 1')).stdout).toMatch(
    /^more than 1 zigzag path from p0\.0 to p1\.1, so no consistent cut .* both\n.*\n {2}…\n$/,
  );
  const { stdout } = await listed('- p0.0 p1.1 --limit 1 --format json');
  expect(JSON.parse(stdout)).toMatchObject({ paths: [['b']], complete: false });
});

test('a few of the many cycles among 20,000 checkpoints are found without trying all', async () => {
  const each = (log: (i: number) => string) => Array.from({ length: 20_000 }, (_, i) => log(i));
  const stdin =
    `p0: ${each((i) => `a${i}? [] b${i}!`).join(' ')}\n` +
    `p1: ${each((i) => `[] a${i}! b${i}?`).join(' ')}\n`;
  const { stdout } = await sameview('recover zigzag - p0.10 --limit 50', { stdin });
  expect(stdout).toMatch(/^more than 50 zigzag cycles of p0\.10,.*\n {2}b9 a9\n/);
});

test('no path is a good answer', async () => {
  expect(await listed('- p0.1 p1.0')).toMatchObject({
    exit: 0,
    stdout: 'no zigzag path from p0.1 to p1.0\n',
  });
  expect(await listed('- p0.0')).toMatchObject({
    exit: 0,
    stdout: 'no zigzag cycle of p0.0, so it is useful: some consistent cut contains it\n',
  });
});

refuses('recover zigzag', DOMINO, [
  ['-', "missing required argument 'from'"],
  ['- p0.1 p0.2 p1.1', 'too many arguments'],
  ['- p0.1 --format dot', 'Allowed choices are text, json'],
]);
