/**
 * For the tests of an algorithm: with vitest, node:test or any other runner, and with fast-check.
 *
 * @module sameview/testing
 */

export {
  type AlgorithmCheck,
  always,
  type RoundSnapshot,
  sometimes,
} from '../refute/algorithm/algorithm.js';
export { executions } from './executions.js';
export { type Expectation, expectCorrect, NotCorrect } from './expect-correct.js';
