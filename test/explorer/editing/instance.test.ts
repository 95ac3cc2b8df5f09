import { expect, test } from 'vitest';
import { instanceAt } from '../../../src/explorer/editing/instance.js';
import { sameview } from '../../app/cli/sameview.js';

test.each([
  ['α^i ~ α_2^i', 'α^0 ≁ α_2^0'],
  ['α^i = α_1^i ~ α_2^i', 'α^0 ≠ α_1^0'],
  ['C_k := 1^k 0^{n-k}\nC_0 = C_k', 'C_0 ≠ C_1'],
  ['α_j^0 ~p2 α_{j+1}^0', 'α_0^0 ≁p2 α_1^0'],
])('the playground draws the false instance of %j', async (statements, expected) => {
  const stdin = `sameview/chain 1\nn=3 f=1\n${statements}\n`;
  const [{ at }] = JSON.parse((await sameview('check - --json', { stdin })).stdout).diagnostics;
  expect((await instanceAt(stdin, {}, at))?.fact[1]).toBe(expected);
});
