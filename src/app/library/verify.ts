import type { CheckSettings } from './check.js';
import { type CheckResult, resultOf } from './check-result.js';
import type { GivenProof } from './given-proof.js';
import type { ModelSettings, SharedSettings } from './settings.js';

export interface VerifySettings
  extends Omit<ModelSettings, 'n' | 'f'>,
    Pick<CheckSettings, 'hints' | 'strict'> {
  /** The number of processes, or a range such as `'3..20'`. */
  readonly n?: number | string | undefined;
  /** The maximum number of faulty processes, or a range. */
  readonly f?: number | string | undefined;
}

/**
 * Decides whether a proof is a finished proof of the whole bound, as `sameview verify` does. It
 * takes the same proofs as `check`, but fails a sketch, an unfinished chain and a proof with too
 * few rounds. Unless `verified` is true, `diagnostics` says why. No option can weaken that rule.
 */
export async function verify(
  proof: GivenProof,
  options: SharedSettings<VerifySettings> = {},
): Promise<CheckResult & { readonly verified: boolean }> {
  return resultOf('verify', proof, options, async (context, { operands: [path] }, parsed) => {
    const { verifyProof, wholeBoundRequest } = await import(
      '../../commands/verify/verify-proof.js'
    );
    return verifyProof(context, path, wholeBoundRequest(parsed));
  });
}
