import type { Claim } from '../chain/verdict.js';
import type { Execution } from '../model/execution.js';
import type { Model } from '../model/model.js';
import type { Obstacle } from './failure-pattern.js';
import type { ProofLemma, Statement } from './proof.js';

/**
 * An instance of a lemma: its starting round, the number of processes alive at that point, and its
 * numeric arguments. The theorem is the case with no lemma, starting in round 1.
 */
export interface Case {
  readonly lemma: ProofLemma<number> | undefined;
  readonly round: number;
  readonly alive: number;
  readonly numbers: readonly number[];
}

/**
 * Why a case is invalid. `part` is the offending statement, or the whole lemma. `processes` and
 * `found` are the offending processes and number. `named` lists the processes that have a name at
 * that point, in the order in which they were named.
 */
export interface ProofFault {
  readonly code:
    | Obstacle['code']
    | 'proof.start'
    | 'proof.end'
    | 'proof.circular'
    | 'proof.no-change'
    | 'proof.number'
    | 'proof.round'
    | 'proof.same-input'
    | 'proof.too-few'
    | 'link.no-witness'
    | 'link.view-differs'
    | 'link.witness-faulty'
    | 'execution.too-many-crashes'
    | 'claim.end';
  readonly part: Statement<number> | ProofLemma<number> | undefined;
  readonly case: Case;
  /** The cases that lead to this one, from the theorem on. Each one uses the next. */
  readonly callers?: readonly Case[];
  readonly named: readonly number[];
  readonly processes: readonly number[];
  readonly found: number | undefined;
}

/** A valid case, with the number of links in its chain. */
export interface ProvenCase extends Case {
  readonly links: bigint;
}

/** Every case that the theorem uses is valid, so a chain of `links` links joins the two ends. */
export interface ProofAccepted {
  readonly kind: 'accepted';
  readonly claim: Claim;
  readonly model: Model;
  readonly links: bigint;
  readonly start: Execution;
  readonly end: Execution;
  readonly cases: readonly ProvenCase[];
  readonly steps: number;
}

export interface ProofRejected {
  readonly kind: 'rejected';
  readonly fault: ProofFault;
}

/** The checker reached its step limit. The proof is neither accepted nor rejected. */
export interface ProofTooLong {
  readonly kind: 'too-long';
  readonly case: Case;
}

export type ProofVerdict = ProofAccepted | ProofRejected | ProofTooLong;
