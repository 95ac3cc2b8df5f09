import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

test.each([
  [3, ['p2']],
  [5, ['p3', 'p4']],
])('a story with %i servers says that the promises of %j come too late', async (servers, late) => {
  const steps = [{ campaign: 0 }, { deliver: 'all' }];
  const stdin = JSON.stringify({ format: 'sameview/replication', version: 1, servers, steps });
  const { stdout } = await sameview('replicate -', { stdin });
  expect(stdout.match(/p\d(?='s promise for ballot \d+ arrives too late)/g)).toEqual(late);
});
