import { CommandError } from '../../commands/framework/command-error.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Chain } from '../../similarity/chain/chain.js';
import { isIncomplete } from '../../support/input/code-kinds.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
import { runOnProof } from './run-command.js';
import type { ModelSettings } from './settings.js';

export interface CheckSettings extends ModelSettings {
  /** With `bound`, anything but a finished proof of the lower bound is rejected. */
  readonly claim?: 'bound' | 'similar' | undefined;
  /** The execution at which the chain must start. */
  readonly from?: string | Execution | undefined;
  /** The execution at which the chain must end. */
  readonly to?: string | Execution | undefined;
  readonly requireWitnesses?: boolean | undefined;
  readonly minLinks?: number | undefined;
  /** Accepts a sketch even if there are requirements. */
  readonly allowGaps?: boolean | undefined;
  /** Reports every error, and not only the first. */
  readonly all?: boolean | undefined;
  /** With `few`, a diagnostic names the invalid link, but does not explain it. */
  readonly hints?: 'all' | 'few' | undefined;
  /** Disables lenient parsing. */
  readonly strict?: boolean | undefined;
}

/** The verdict on a proof. Apart from `provesBound`, these are the fields of `check --json`. */
export interface CheckResult {
  /** Whether this proves the lower bound for `model`. Always false with the claim `similar`. */
  readonly provesBound: boolean;
  /**
   * - `accepted`: every link is valid, although the ends may not prove the bound.
   * - `sketch`: every step holds, but links were left out.
   * - `rejected`: a step is false, or a requirement is not met.
   * - `invalid`: the text or the options could not be read. With `all`, a line that cannot be read
   * is one more error of a rejected chain.
   * - `incomplete`: a limit was reached before there was a verdict.
   */
  readonly verdict: 'accepted' | 'sketch' | 'rejected' | 'invalid' | 'incomplete';
  /** What a valid chain shows: the lower bound, or only that its ends have the same decision. */
  readonly claim?: 'bound' | 'set-agreement' | 'similar';
  /** The errors. There are none if the verdict is `accepted` or `sketch`. */
  readonly diagnostics: readonly Diagnostic[];
  /** Has an entry if the proof is unfinished, unless an option such as `to` asked for less. */
  readonly warnings: readonly Diagnostic[];
  /** The corrections and guesses that were made while reading the text. */
  readonly notes: readonly { readonly at: Position; readonly message: string }[];
  /** A proof that Byzantine agreement needs n > 3f holds for any number of rounds. */
  readonly model?: Pick<Model, 'n' | 'f'> &
    Partial<Omit<Model, 'failures'>> & { readonly failures?: string };
  /** The number of valid links, as a decimal string if it is too large for a number. */
  readonly links?: number | string;
  /** The first execution, such as `0000`. */
  readonly start?: string;
  /** The last execution. */
  readonly end?: string;
  /** What has been proven, in sentences. */
  readonly conclusion?: string;
}

/**
 * Checks a `Chain`, or a proof's text in any form that `sameview check` reads, such as `000 ~p1 000
 * p0@1-p2 ≈ α^1` (docs/reference/notation.md). The text needs no header, and no model line if the
 * options give n and f. Bad input gets a verdict too.
 */
export async function check(
  proof: string | Chain,
  options: CheckSettings = {},
): Promise<CheckResult> {
  try {
    const { data, notes, warnings = [] } = await runOnProof('check', proof, options);
    const { file: _file, source: _source, ...report } = data!;
    const provesBound = report['verdict'] === 'accepted' && report['claim'] !== 'similar';
    return {
      ...(report as Omit<CheckResult, 'provesBound' | 'notes'>),
      provesBound,
      warnings,
      notes,
    };
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const { diagnostic } = error;
    const verdict = isIncomplete(diagnostic.code) ? 'incomplete' : 'invalid';
    return { verdict, provesBound: false, diagnostics: [diagnostic], warnings: [], notes: [] };
  }
}
