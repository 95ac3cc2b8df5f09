import fc from 'fast-check';
import { expect, test } from 'vitest';
import { generate, verify } from '../../../src/index.js';
import { draws, slowLaw } from '../../law.js';
import { sameview } from '../cli/sameview.js';

const generated = async (options: string) => (await sameview(`generate ${options}`)).stdout;

const text = fc.constantFrom(
  await generated('-n 3 -f 1'),
  await generated('-n 3 -f 1 --count 5'),
  await generated('-n 4 -f 2 -r 1'),
  await generated('-n 3 -f 1 --format proof'),
  await generated('-n 3 -f 1 --failures byzantine'),
  'n=3 f=1\n000 ≈ 111\n',
  'n=3 f=1\n000 ~ 111\n',
  'n=2 f=0\n11 ~ 10 ~ 00\n',
  'α^i = α_0^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}\n',
  'no proof',
  '',
);
const question = fc.constantFrom<Record<string, number | string>>(
  {},
  { n: 3, f: 1 },
  { n: 4, f: 2 },
  { n: '3..4', f: 1 },
);

slowLaw([text, question], { numRuns: draws(400) })(
  'verify gives the verdict and the diagnostics of the command',
  async (stdin, options) => {
    const flags = Object.entries(options).map(([key, value]) => `-${key} ${value}`);
    const { exit, stdout } = await sameview(`verify - --json ${flags.join(' ')}`, { stdin });

    const { verified, diagnostics } = await verify(stdin, options);

    expect([verified, diagnostics.length === 0]).toEqual([exit === 0, exit === 0]);
    for (const { code } of diagnostics) {
      expect(stdout).toContain(`"${code}"`);
    }
  },
);

test('a generated chain is verified only if it has the rounds of the whole bound', async () => {
  expect((await verify(generate({ n: 12, f: 10 }))).verified).toBe(true);
  expect((await verify([...generate({ n: 3, f: 1 })], { n: 3, f: 1 })).verified).toBe(true);
  expect(await verify(generate({ n: 4, f: 2, rounds: 1 }))).toMatchObject({
    verdict: 'unfinished',
    shortfalls: ['rounds'],
    verified: false,
    diagnostics: [
      { code: 'claim.few-rounds', hint: expect.stringContaining('call check with rounds: 1') },
    ],
  });
});

test('a generated chain for another question, or between other ends, is not verified', async () => {
  const model = { n: 3, f: 1 };
  expect((await verify(generate(model), { n: 4, f: 2 })).verified).toBe(false);
  expect((await verify(generate({ ...model, between: ['α^0', 'α^1'] }))).verified).toBe(false);
});

test('the options of check cannot weaken it, and a misspelled option is an error', async () => {
  const options = { n: 3, f: 1, claim: 'similar', allowGaps: true };
  expect((await verify('000 ≈ 111', options)).verdict).toBe('unfinished');

  const misspelled = { n: 3, f: 1, round: 2 };
  expect((await verify(generate({ n: 3, f: 1 }), misspelled)).verdict).toBe('invalid');
});
