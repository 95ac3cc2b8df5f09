/**
 * Helpers for testing an algorithm with vitest, node:test, fast-check or any other test runner.
 *
 * @module sameview/testing
 */

export {
  type AlgorithmCheck,
  always,
  type RoundSnapshot,
  sometimes,
} from './algorithm/algorithm.js';
export { executions } from './library/executions.js';
export { type Expectation, expectCorrect, NotCorrect } from './library/expect-correct.js';
