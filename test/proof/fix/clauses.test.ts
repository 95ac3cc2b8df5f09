import { expect, test } from 'vitest';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';

const STATEMENT = 'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i';

/** Checks a chain with this clause, and returns the exit code and the lines that its fix adds. */
async function checked(clause: string) {
  const stdin = `sameview/chain 1\nn=4 f=1\n${clause}:\n  ${STATEMENT}\n`;
  const { exit, stdout } = await sameview('check -', { stdin });
  return { exit, added: Array.from(stdout.matchAll(/^ *\d+ \+ (.*)/gm), ([, line]) => line!) };
}

slowTest.each(['for 1 ≤ i ≤ n', 'for i = 1, …, n', 'for n ≥ i ≥ 1'])(
  'a fix for "%s" never shifts its variable',
  async (clause) => {
    const { exit, added } = await checked(clause);
    expect(exit).toBe(2);
    expect(added.join()).not.toMatch(/for.*i[+-]1/);
  },
);

test('a fix still changes a bound', async () => {
  expect((await checked('for 0 ≤ i ≤ n')).added).toEqual(['for 0 ≤ i < n:']);
});
