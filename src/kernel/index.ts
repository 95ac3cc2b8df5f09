/**
 * The checkers that the words "accepted" and "proven" rest on, for chains, for proofs
 * in lemmas, for the simplices of k-set agreement and for windows of lying processes. They import
 * nothing and trust nothing that is said about views. Processes count from 0, rounds from 1.
 *
 * @module sameview/kernel
 */

export * from './chain/checker.js';
export * from './chain/similarity.js';
export type {
  Cause,
  FirstDifference,
  ProcessComparison,
  /** @deprecated Now called ProcessComparison. */ ProcessComparison as Standing,
  Side,
} from './chain/standing.js';
export * from './chain/verdict.js';
export * from './lying/checker.js';
export * from './model/execution.js';
export * from './model/model.js';
export * from './model/view.js';
export * from './proof/checker.js';
export * from './proof/proof.js';
export * from './proof/verdict.js';
export * from './set-agreement/checker.js';
export * from './set-agreement/model.js';
export * from './set-agreement/verdict.js';
