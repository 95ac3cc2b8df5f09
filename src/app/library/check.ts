import { CommandError } from '../../commands/framework/command-error.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { CheckReport, CheckVerdict } from '../../report/chain/check-report.js';
import { isIncomplete } from '../../support/input/code-kinds.js';
import type { Diagnostic, Position } from '../../support/input/diagnostic.js';
import { jsonDocument } from '../../support/text/json.js';
import { type GivenProof, proofInput } from './given-proof.js';
import { memoryContext } from './memory-context.js';
import { inProgramWords } from './options/program-words.js';
import { optionRulesOf, parsedOptions } from './options/read.js';
import { assertKnownOptions } from './options/unknown.js';
import type { ModelSettings, SharedSettings } from './settings.js';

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
  /** Adds the next line of an unfinished chain to the result, as `next.fix`. */
  readonly next?: boolean | undefined;
  /** Disables lenient parsing. */
  readonly strict?: boolean | undefined;
}

/** The verdict on a proof. Apart from `provesBound`, these are the fields of `check --json`. */
export interface CheckResult extends CheckVerdict {
  /** Whether this proves the lower bound for `model`. Always false with the claim `similar`. */
  readonly provesBound: boolean;
  /**
   * Whether `sameview verify` would pass it, which also takes the bound's number of rounds. `check`
   * always sets it. It is optional so that a program's own `CheckResult` values need not have it.
   */
  readonly verified?: boolean;
  /** Has an entry if the proof is unfinished or has too few rounds, unless that was asked for. */
  readonly warnings: readonly Diagnostic[];
  /** The corrections and guesses that were made while reading the text. */
  readonly notes: readonly { readonly at: Position; readonly message: string }[];
  /**
   * For a range, the verdict for each size. The other fields are then those of the first size with
   * the worst verdict or, if every size is proven, of the last one.
   */
  readonly files?: readonly (CheckVerdict & Pick<CheckResult, 'provesBound'>)[];
}

/**
 * Checks a `Chain`, or a proof's text in any form that `sameview check` reads, such as `000 ~p1 000
 * p0@1-p2 ≈ α^1` (docs/reference/notation.md). The text needs no header, and no model line if the
 * options give n and f. Either may be a range, such as `'3..20'`. Bad input gets a verdict too.
 */
export async function check(
  proof: GivenProof,
  options: SharedSettings<Omit<CheckSettings, 'n' | 'f'>> & {
    readonly n?: number | string | undefined;
    readonly f?: number | string | undefined;
  } = {},
): Promise<CheckResult> {
  try {
    return await checked(proof, options);
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    const diagnostic = inProgramWords(error.diagnostic);
    const verdict = isIncomplete(diagnostic.code) ? 'incomplete' : 'invalid';
    return {
      verdict,
      verified: false,
      provesBound: false,
      diagnostics: [diagnostic],
      warnings: [],
      notes: [],
    };
  }
}

async function checked(
  proof: GivenProof,
  settings: Pick<CheckSettings, 'strict'>,
): Promise<CheckResult> {
  const { checkProofs } = await import('../../commands/check/check-proofs.js');
  const input = proofInput('check', proof, settings);
  const { operands, options } = input;
  const parsed = { ...parsedOptions('check', options), strict: settings.strict || undefined };
  const context = memoryContext(input, settings, optionRulesOf('check', parsed));
  let verdicts: readonly CheckVerdict[] = [];
  try {
    const { reports, warnings = [] } = await checkProofs(context, operands, parsed);
    verdicts = reports.map(verdictOf);
    const [worst] = WORST_FIRST.flatMap((verdict) =>
      verdicts.filter((it) => it.verdict === verdict && !provesBound(it)),
    );
    return {
      ...(worst ?? verdicts.at(-1)!),
      ...(verdicts.length > 1 && {
        files: verdicts.map((it) => ({ ...it, provesBound: provesBound(it) })),
      }),
      verified: verdicts.every(({ verified }) => verified),
      provesBound: verdicts.every(provesBound),
      // The program that built a chain has chosen its rounds.
      warnings: warnings
        .filter(({ code }) => !Object(proof).derivation || code !== 'claim.few-rounds')
        .map(inProgramWords),
      notes: context.notes(),
    };
  } finally {
    // Only now is it known whether a misspelled option agrees with the proof's own model.
    assertKnownOptions('check', settings, verdicts.length === 1 ? verdicts[0]!.model : undefined);
  }
}

const WORST_FIRST = ['invalid', 'rejected', 'incomplete', 'sketch', 'accepted'] as const;

function provesBound({ verdict, claim }: CheckVerdict): boolean {
  return verdict === 'accepted' && claim !== 'similar';
}

/** Copies a report, so that it has plain data and no undefined fields, as in `check --json`. */
function verdictOf({ file: _, ...report }: CheckReport): CheckVerdict {
  return JSON.parse(
    jsonDocument({ ...report, diagnostics: report.diagnostics.map(inProgramWords) }),
  );
}
