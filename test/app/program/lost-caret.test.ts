import fc from 'fast-check';
import { expect, test } from 'vitest';
import { draws, law } from '../../law.js';
import { sameview } from '../cli/sameview.js';

const CMD = { env: { OS: 'Windows_NT' }, stdin: 'n=4 f=1\nα^0 ≈ α^4\n' };

const command = fc.constantFrom(
  'draw NAME -n 4 -f 1',
  'draw -n 4 -f 1 --strip 0..NAME',
  'draw -n 4 -f 1 --at=NAME',
  'draw -n 4 -f 1 --strip 0..7 --blank-executions 2,NAME',
  'draw - --at NAME',
  'view NAME p0 -n 4 -f 1',
  'similar 0000 NAME -n 4 -f 1',
  'generate -n 4 -f 1 --between NAME 0000',
  'check - --from NAME',
);
const name = fc.constantFrom('alpha^1', 'α^0', 'alpha_1^0', 'beta_2^0', 'alpha^n', 'alpha^{n-3}');

law([command, name], { numRuns: draws(400) })(
  'a name from which cmd.exe has removed the ^ gets a hint to quote it',
  async (line, typed) => {
    const { exit, stderr } = await sameview(line.replace('NAME', typed.replace('^', '')), CMD);
    expect([exit, stderr]).toEqual([2, expect.stringContaining('cmd.exe removes a ^')]);
  },
);

test.each([
  ['view alpha1 p0 -n 4 -f 1', {}],
  ['view alpha^9 p0 -n 4 -f 1', CMD],
  ['check alpha1.chain', CMD],
])('"%s" fails without that hint', async (line, world) => {
  const { exit, stderr } = await sameview(line, world);
  expect([exit, stderr.includes('cmd.exe')]).toEqual([2, false]);
});
