import { expect, onTestFinished, test, vi } from 'vitest';
import { Definitions } from '../../../src/model/notation/definitions.js';
import { slowTest } from '../../law.js';
import { outcomeOf } from './outcome.js';

/** Checks a statement, and counts how many of the executions that it names are built. */
async function checked(
  n: number,
  statement: string,
): Promise<{ isRefused: boolean; built: number }> {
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

  const outcome = await outcomeOf(`n=${n} f=1\n${statement}\n`);
  return { isRefused: outcome.includes('chain.too-large'), built };
}

slowTest('statements beyond the limit are rejected before their executions are built', async () => {
  const { isRefused, built } = await checked(1000, 'α_j^i ~ α_{j+1}^i for j ≤ 10');
  expect(isRefused).toBe(true);
  expect(built).toBeLessThan(20);
});

test('statements within the limit have their executions built', async () => {
  const { isRefused, built } = await checked(12, 'α_j^i ~ α_{j+1}^i for j ≤ 10');
  expect(isRefused).toBe(false);
  expect(built).toBeGreaterThanOrEqual(12 * 11 * 2);
});
