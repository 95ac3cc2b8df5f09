import type { ProofAccepted } from '../../kernel/proof/verdict.js';
import type { ErrorInstance } from './errors/trail.js';
import type { Count, FullCase, FullFault, FullStatement } from './language.js';

/** The proof kernel's verdict, or that on a proof which was run. */
export type FullVerdict = (ProofAccepted | FullRejection | FullTooLong) & {
  readonly idleLoop?: IdleLoop | undefined;
};

export interface FullRejection {
  readonly kind: 'rejected';
  readonly fault: FullFault;
  /** A run meets its error in real executions. For the kernel's, they have yet to be found. */
  readonly instance?: ErrorInstance;
}

/** The check has reached a limit. The proof is neither accepted nor rejected. */
export interface FullTooLong {
  readonly kind: 'too-long';
  readonly case: FullCase;
  /** The use of a lemma that is nested too deeply, if that is the limit. */
  readonly tooDeep?: FullStatement<number>;
}

/** A loop over numbers whose body has never run, because it counts away from its end. */
export interface IdleLoop {
  readonly loop: Count<number>;
  readonly start: number;
  readonly stop: number;
}
