import { expect, test } from 'vitest';
import { checkSource } from '../../../src/explorer/editing/check-source.js';

test('a comment that mentions a proof does not turn a chain into one', async () => {
  const text = '# sameview proof, exercise 2\nsameview/chain 1\nn=3 f=1\n000\n≈ 111\n';
  const source = { file: 'mine.chain', line: 'check mine.chain', text };
  expect((await checkSource(source, new AbortController().signal)).verdict).toBe('sketch');
});
