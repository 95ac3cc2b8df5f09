import type { Execution } from '../../kernel/model/execution.js';
import { type CheckResult, resultOf } from './check-result.js';
import type { GivenProof } from './given-proof.js';
import type { ModelSettings, SharedSettings } from './settings.js';

export interface CheckSettings extends ModelSettings {
  /** With `bound`, only a finished proof of the lower bound passes. */
  readonly claim?: 'bound' | 'similar' | undefined;
  /** The execution at which the chain must start. */
  readonly from?: string | Execution | undefined;
  /** The execution at which the chain must end. */
  readonly to?: string | Execution | undefined;
  readonly requireWitnesses?: boolean | undefined;
  readonly minLinks?: number | undefined;
  /** Accepts a sketch, in which ≈ leaves out links. */
  readonly allowGaps?: boolean | undefined;
  /** Reports every error, and not only the first. */
  readonly all?: boolean | undefined;
  /** With `few`, a diagnostic names the invalid link, but does not explain it. */
  readonly hints?: 'all' | 'few' | undefined;
  /** Adds the next line of an unfinished chain to the result, as `next.fix`. */
  readonly next?: boolean | undefined;
  /** Disables lenient parsing. */
  readonly strict?: boolean | undefined;
}

/**
 * Checks a `Chain`, or a proof's text in any form that `sameview check` reads, such as `000 ~p1 000
 * p0@1-p2 ≈ α^1` (docs/notation.md). The text needs no header, and no model line if the
 * options give n and f. Either may be a range, such as `'3..20'`. Bad input gets a verdict too.
 */
export async function check(
  proof: GivenProof,
  options: SharedSettings<Omit<CheckSettings, 'n' | 'f'>> & {
    readonly n?: number | string | undefined;
    readonly f?: number | string | undefined;
  } = {},
): Promise<CheckResult> {
  return resultOf('check', proof, options, async (context, { operands }, parsed) => {
    const { checkProofs } = await import('../../commands/check/check-proofs.js');
    return checkProofs(context, operands, parsed);
  });
}
