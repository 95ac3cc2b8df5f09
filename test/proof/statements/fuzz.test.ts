import fc from 'fast-check';
import { expect } from 'vitest';
import { draws, law } from '../../law.js';
import { outcomeOf } from './outcome.js';

const EXECUTIONS = [
  ...['α^i', 'α^{i+1}', 'α_j^i', 'β_{n-1}^i', 'α^0', 'α^n', '000', '111', '00', '1^k 0^{n-k}'],
  ...['A', "A'", 'C_k', 'C_{k-1}', 'C1', 'C_k p_j@1:p_0..p_i', 'A p_k/1..r', '000 p0@1 p1@1', '…'],
];
const SIGNS = ['~', '~', '≈', '≈', '=', ':=', '~p_k', '~p9', '~ … ~', '\n~', '≈\n'];
const CLAUSES = ['', '', '', '', 'for all i', 'for 0 ≤ k < n', 'for i = 1, …, n', 'for j ≠ i'];
const SCRAPS = ['{', '}', '_', '^', '..', ',', 'p', '@', 'for', '<', '\n', '#', '9999999999', '-'];

const from = (tokens: readonly string[]) => fc.constantFrom(...tokens);
const steps = fc.array(fc.tuple(from(SIGNS), from(EXECUTIONS)), { minLength: 1, maxLength: 2 });
const line = fc.oneof(
  { weight: 5, arbitrary: fc.tuple(from(EXECUTIONS), steps, from(CLAUSES)) },
  fc.array(from([...EXECUTIONS, ...SIGNS, ...CLAUSES, ...SCRAPS]), { maxLength: 6 }),
);
const start = from([
  'n=3 f=1',
  'n=3 f=1\nC_k := 1^k 0^{n-k}\nA := 010',
  'n=3 f=1 rounds=2 first=1\nC_k := 1^k 0^{n-k}',
  'n=3 f=1 failures=message-loss\nA := 000',
]);

law([start, fc.array(line, { maxLength: 3 })], { numRuns: draws(400) })(
  'any sequence of tokens gets a verdict, which is the same when all errors are reported',
  async (start, lines) => {
    const text = [start, ...lines.map((it) => it.flat(2).join(' '))].join('\n');
    const one = await outcomeOf(text);
    const all = await outcomeOf(text, { all: true });
    expect(one + all, text).not.toMatch(/undefined|NaN|\[object/);
    expect(all.split(' ')[0], text).toBe(one.split(' ')[0]);
  },
);
