import fc from 'fast-check';
import { expect, test } from 'vitest';
import { checkChain } from '../../../src/proof/check/check-chain.js';
import { draws } from '../../law.js';

const PROOFS = [
  'α^i = α_0^i ~ α_1^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ β_0^i = α^{i+1}',
  'α^i ~ … ~ α_{n-1}^i ~ β_{n-1}^i ~ … ~ α^{i+1}',
  'α^i ~ α_1^i ~ α_2^i ~ … ~ α_{n-1}^i \n ~ β_{n-1}^i ~ … ~ β_1^i ~ β^i',
  'α^i ~ … ~ α_{n-1}^i \n α_{n-1}^i ~ β_{n-1}^i \n β_{n-1}^i ~ … ~ β_0^i',
];

/** What may replace a word of a proof. */
const WORDS = [
  ...['', '~', '=', '≈', '…', '~p0', '~p1', '\n', '~ … ~', 'for i > 0', 'for i < n-1'],
  ...['α^i', 'α^0', 'α^n', 'α_1^i', 'α_2^i', 'α_n^i', 'α_{n-2}^i', 'α_1^{i+1}', 'α_1^i p0@1'],
  ...['β^i', 'β_1^i', 'β_n^i', 'β_{n-1}^i', 'β_{n-2}^i', 'β_{n-1}^{i-1}'],
];

const MODELS = [
  ...['f=1', 'f=1 values=3', 'f=2 rounds=1', 'f=1 failures=one-per-round'],
  ...['f=1 failures=general-omission', 'f=1 rounds=1 failures=message-loss'],
  ...['f=0 rounds=1', 'f=1 rounds=2', 'f=1 rounds=0', 'f=1\nβ_j^i := α_j^i'],
];

const checked = (text: string) => checkChain(text, { requirements: {}, gaps: 'decide' });

test.each(PROOFS)('the executions of %j are counted from its indices', async (proof) => {
  const { statements } = await checked(`n=5 f=1\n${proof}`);
  expect(statements?.file?.textbookExecutions).toBe(46);
});

test('whatever is counted as the textbook’s proof is a proof of exactly that size', async () => {
  const files = fc.record({
    n: fc.integer({ min: 2, max: 6 }),
    model: fc.oneof(fc.constant('f=1'), fc.constantFrom(...MODELS)),
    proof: fc.constantFrom(...PROOFS),
    edits: fc.array(fc.tuple(fc.nat(), fc.constantFrom(...WORDS)), { maxLength: 2 }),
  });

  let counted = 0;
  const isExact = fc.asyncProperty(fc.noBias(files), async ({ n, model, proof, edits }) => {
    const words = proof.split(' ');
    for (const [at, word] of edits) {
      words[at % words.length] = word;
    }

    const result = await checked(`n=${n} ${model}\n${words.join(' ')}`);
    const executions = result.statements?.file?.textbookExecutions;
    if (executions !== undefined) {
      counted++;
      expect(result).toMatchObject({ status: 'proof', verdict: { links: executions - 1 } });
      expect(result.statements?.isPath).toBe(false);
    }
  });
  await fc.assert(isExact, { numRuns: draws(6400) });
  expect(counted).toBeGreaterThan(0);
});
