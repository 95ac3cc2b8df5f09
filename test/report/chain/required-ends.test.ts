import { expect, test } from 'vitest';
import { sameview } from '../../../src/app/cli/index.js';

const stdin = 'sameview/chain 1\nn=3 f=1 rounds=1\n\n000\n~p1 000 p0@1-p2\n';

test.each([
  ["--from 000 --to '000 p0@1-p2'", 'ends'],
  ['--from 000 --claim similar', 'start'],
  ["--to '000 p0@1-p2'", 'end'],
  ['--min-links 1 --claim similar', 'length'],
])('check %s confirms the required %s, and does not mention the bound', async (options, name) => {
  expect((await sameview(`check - ${options}`, { stdin })).stdout).toBe(
    'accepted: a valid chain of 1 link from 000 to 000 p0@1-p2\n' +
      `The chain has the required ${name}.\n`,
  );
});

test('a chain that must start at all inputs 0 still has to prove the bound', async () => {
  const { stdout } = await sameview('check - --from 000', { stdin });
  expect(stdout).toMatch(/^unfinished: 1 link, but not the lower bound/);
});
