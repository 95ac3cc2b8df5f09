import { expect, onTestFinished, test, vi } from 'vitest';
import { Definitions } from '../../../src/model/notation/definitions.js';
import { sameview } from '../../app/cli/sameview.js';
import { slowTest } from '../../law.js';
import { outcomeOf } from './outcome.js';

/** Starts to count how many named executions are built. */
function countBuilt(): () => number {
  let built = 0;
  const { member } = Definitions.prototype;
  const spy = vi.spyOn(Definitions.prototype, 'member');
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(function (this: Definitions, ...args) {
    const instance = member.apply(this, args);
    if (instance.kind === 'missing') {
      return instance;
    }
    return {
      ...instance,
      build: () => {
        built++;
        return instance.build();
      },
    };
  });
  return () => built;
}

/** Checks a statement, and counts how many of the executions that it names are built. */
async function checked(
  n: number,
  statement: string,
): Promise<{ isRefused: boolean; built: number }> {
  const built = countBuilt();
  const outcome = await outcomeOf(`n=${n} f=1\n${statement}\n`);
  return { isRefused: outcome.includes('chain.too-large'), built: built() };
}

test('statements that exceed the limit are refused before their executions are built', async () => {
  const { isRefused, built } = await checked(1000, 'α_j^i ~ α_{j+1}^i for j ≤ 10');
  expect(isRefused).toBe(true);
  expect(built).toBeLessThan(20);
});

test('statements within the limit have their executions built', async () => {
  const { isRefused, built } = await checked(12, 'α_j^i ~ α_{j+1}^i for j ≤ 10');
  expect(isRefused).toBe(false);
  expect(built).toBeGreaterThanOrEqual(12 * 11 * 2);
});

const PROOF = `sameview/chain 1
n=4 f=1
α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}
`;

test.each([
  ['check - -n 1000', /3:25: chain\.too-large: with this ellipsis/],
  ['expand - -n 400', /chain\.too-large: with this ellipsis/],
  ['draw - -n 1000', /chain\.too-large: with this ellipsis/],
  ['draw - -n 150', /picture\.too-large: cannot summarise a chain of more than 16,666/],
  ['draw - -n 51 --no-marks', /picture\.too-large: cannot draw more than 5000 executions/],
])('%s refuses the textbook’s proof before its executions are built', async (line, error) => {
  const built = countBuilt();
  const { exit, stdout, stderr } = await sameview(line, { stdin: PROOF });
  expect(exit).toBe(3);
  expect(stdout + stderr).toMatch(error);
  expect(built()).toBeLessThan(20);
});

slowTest('a part of a proof that is too long to summarise is still drawn', async () => {
  expect((await sameview('draw - -n 51 --link 5100', { stdin: PROOF })).exit).toBe(0);
  expect((await sameview('draw - -n 51 --ends', { stdin: PROOF })).exit).toBe(0);
});

slowTest('a wrong link is reported even if the ellipses exceed the limit', async () => {
  const stdin = PROOF.replace('β_{n-1}^i ~ … ~ ', '');
  const { exit, stdout } = await sameview('check - -n 1000', { stdin });
  expect(exit).toBe(1);
  expect(stdout).toContain('3:37: link.no-witness: for i=0');
});

slowTest('a missed requirement is reported even if the ellipses exceed the limit', async () => {
  const { exit, stdout } = await sameview('check - -n 400 --from α^1', { stdin: PROOF });
  expect(exit).toBe(1);
  expect(stdout).toContain('claim.start');
});
