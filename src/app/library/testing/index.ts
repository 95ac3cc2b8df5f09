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
} from '../../../topics/algorithms/algorithm/algorithm.js';
export { executions } from './executions.js';
export { type Expectation, expectCorrect, NotCorrect } from './expect-correct.js';
