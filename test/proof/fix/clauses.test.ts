import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';

const STATEMENT = 'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i';

/** Returns the lines that the fix for a chain with this clause adds. */
async function addedLines(clause: string): Promise<string[]> {
  const stdin = `sameview/chain 1\nn=4 f=1\n${clause}:\n  ${STATEMENT}\n`;
  const { stdout } = await sameview('check -', { stdin });
  return Array.from(stdout.matchAll(/^ *\d+ \+ (.*)/gm), ([, line]) => line!);
}

test.each(['for 1 ≤ i ≤ n', 'for i = 1, …, n', 'for n ≥ i ≥ 1'])(
  'a fix for "%s" never shifts its variable',
  async (clause) => {
    expect((await addedLines(clause)).join()).not.toMatch(/for.*i[+-]1/);
  },
);

test('a fix still changes a bound', async () => {
  expect(await addedLines('for 0 ≤ i ≤ n')).toEqual(['for 0 ≤ i < n:']);
});
