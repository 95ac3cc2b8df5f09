import { expect, test } from 'vitest';
import { sameview } from '../../sameview.js';
import { refuses } from '../refuses.js';
import { DOMINO } from './domino.js';

const judged = (line: string) => sameview(`recover cut ${line}`, { stdin: DOMINO });

test('an orphan makes a cut inconsistent', async () => {
  expect(await judged('- p0.2 p1.1')).toEqual({
    exit: 1,
    stdout:
      'inconsistent: p0 in its checkpoint 2 and p1 in its checkpoint 1\n' +
      '  c is an orphan: p0 has received it, but p1 has not sent it\n',
    stderr: '',
  });
});

test('a process without a checkpoint in the list is in its present state', async () => {
  expect(await judged('- p1.1')).toMatchObject({
    exit: 1,
    stdout: expect.stringContaining('p0 in its present state and p1 in its checkpoint 1'),
  });
});

test('the initial states are strongly consistent; programs can read the answer', async () => {
  const { exit, stdout } = await judged('- p0.0 p1.0 --format json');
  expect([exit, JSON.parse(stdout)]).toEqual([
    0,
    { consistency: 'strongly consistent', orphans: [], inTransit: [] },
  ]);
});

refuses('recover cut', DOMINO, [
  ['-', "missing required argument 'checkpoints'"],
  ['- p0', '"p0" is not a checkpoint'],
  ['- p7.1', 'there is no process "p7"'],
  ['- p0.3', 'there is no checkpoint p0.3: p0 has 2 checkpoints'],
  ['- p0.1 --format svg', 'Allowed choices are text, json'],
]);
