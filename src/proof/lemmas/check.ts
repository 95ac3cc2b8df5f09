import type { Claim } from '../../kernel/chain/verdict.js';
import type { Model } from '../../kernel/model/model.js';
import { ProofChecker } from '../../kernel/proof/checker.js';
import type { Proof } from '../../kernel/proof/proof.js';
import type { ProofVerdict } from '../../kernel/proof/verdict.js';
import { repeat, type Work } from '../../support/work.js';

/**
 * Runs the kernel on a proof, one case at a time, and yields the number of steps so far. A case is
 * a lemma with a particular round, number of live processes and numeric arguments.
 */
export function checkingProof(
  proof: Proof<number>,
  model: Model,
  claim?: Claim,
): Work<ProofVerdict> {
  const checker = new ProofChecker(proof, model, claim);
  return repeat(
    () => checker.advance(),
    () => checker.steps,
  );
}
