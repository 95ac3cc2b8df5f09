import type { Execution, ExecutionFault } from '../model/execution.js';
import type { Model, Path } from '../model/model.js';
import type { ProcessComparison } from './process-comparison.js';

/**
 * What a chain claims.
 * - `bound`: it leads from α^0 to α^n, the failure-free executions with all inputs 0 and all inputs
 *   1, so no algorithm solves consensus in the model. If the model has a problem, any ends will do
 *   at which validity forces different decisions.
 * - `similar`: valid links connect its ends (written ≈), so every consensus algorithm decides the
 *   same value in both.
 */
export type Claim = 'bound' | 'similar';

/**
 * Keeps a misspelled claim from being treated as no claim.
 * @throws RangeError if `claim` is unknown
 */
export function assertClaim(claim: Claim | undefined): void {
  if (claim !== undefined && claim !== 'bound' && claim !== 'similar')
    throw new RangeError(`not a claim: ${claim}`);
}

/**
 * Why a link is invalid. `witness` is the process that was named. The fault includes a comparison
 * for every process, which shows who is faulty and whose views differ.
 */
export type LinkFault =
  | {
      readonly code: 'link.first' | 'link.witness-range';
      readonly path: Path;
      readonly witness: number;
    }
  | {
      readonly code: 'link.witness-faulty' | 'link.view-differs';
      readonly path: Path;
      readonly witness: number;
      readonly standings: readonly ProcessComparison[];
    }
  | {
      readonly code: 'link.no-witness';
      readonly path: Path;
      readonly standings: readonly ProcessComparison[];
    };

/** Why a chain of valid links does not prove its claim. */
export interface ClaimFault {
  readonly code: 'claim.start' | 'claim.end' | 'chain.empty';
  readonly path: Path;
}

export type Fault = ExecutionFault | LinkFault | ClaimFault;

/** The execution at `index` (from 0) is invalid, or so is its link from the execution `before`. */
export interface Rejected {
  readonly kind: 'rejected';
  readonly fault: Fault;
  readonly index: number;
  readonly before: Execution | undefined;
  readonly execution: Execution | undefined;
}

/** Every link is valid, so `start` ≈ `end`. See `Claim` for what `bound` adds. */
export interface Accepted {
  readonly kind: 'accepted';
  readonly claim: Claim;
  readonly model: Model;
  readonly links: number;
  readonly start: Execution;
  readonly end: Execution;
}

export type Verdict = Accepted | Rejected;
