import { expect, test } from 'vitest';
import { executionSummary } from '../../../src/similarity/link/execution-summary.js';
import { x } from '../../notation.js';

test('a short execution is summarised by its notation', () => {
  expect(executionSummary(x('0011 p0@1'), {})).toBe('0011 p0@1');
});

test.each([
  [
    `${'1'.repeat(30)}${'0'.repeat(70)} p3@1`,
    'input 1 for p0–p29, 0 for the others; 1 of 100 crashes',
  ],
  ['0'.repeat(100), 'all inputs are 0; no process crashes'],
  [
    `02${'1'.repeat(98)} p3@1 p3!1 p4?1-p0`,
    'input 2 for p1, input 1 for p2–p99, 0 for the others; 2 of 100 are faulty',
  ],
])('a long execution is summarised in words: %#', (notation, summary) => {
  expect(executionSummary(x(notation), {})).toBe(summary);
});
