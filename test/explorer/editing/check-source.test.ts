import { expect, test } from 'vitest';
import { checkSource, sourceSubject } from '../../../src/explorer/editing/check-source.js';

test('a comment that mentions a proof does not turn a chain into one', async () => {
  const text = '# sameview proof, exercise 2\nsameview/chain 1\nn=3 f=1\n000\n≈ 111\n';
  const source = { file: 'mine.chain', line: 'check mine.chain', text };
  expect((await checkSource(source, new AbortController().signal)).verdict).toBe('sketch');
});

test('a finished chain from all 1 to all 0 is a proof in the editor and on its page', async () => {
  const source = { file: 'mine.chain', line: 'check mine.chain', text: 'n=2 f=0\n11 ~ 10 ~ 00\n' };
  const { signal } = new AbortController();
  expect((await checkSource(source, signal)).verdict).toBe('accepted');
  expect(await sourceSubject(source, signal)).toMatchObject({
    subject: { verdict: { isProof: true } },
  });
});

test('a proof that is too large to expand gets an error instead of a page', async () => {
  const text = `sameview/proof 1
n=1000 f=998 rounds=998
theorem:
  let p be the lowest other
  let q be the highest other
  remove p→q in round rounds
`;
  const source = { file: 'mine.proof', line: 'check mine.proof', text };
  expect(await sourceSubject(source, new AbortController().signal)).toMatchObject({
    diagnostic: { code: 'proof.too-large', message: expect.stringContaining('to expand') },
  });
});
