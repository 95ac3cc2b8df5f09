import { expect, test } from 'vitest';
import { plainNotation } from '../../../src/proof/read/markup/markup.js';

test.each([
  '~P_1 000 P_0@1-P_2',
  '~P_{1} 000 P_{0}@1:P_{1}',
  String.raw`\sim_{P_1} 000 P_0@1`,
  '~P_j α^i P_i@1-P_{n-1}',
])('a capital P with an index is a process in %s', (line) => {
  expect(plainNotation(line)).toBe(plainNotation(line.replaceAll('P', 'p')));
});

test.each([String.raw`\mathcal P_k`, String.raw`\mathcal{P}_k`])('%s stays a name', (name) => {
  expect(plainNotation(name)).toBe('𝒫_k');
});
