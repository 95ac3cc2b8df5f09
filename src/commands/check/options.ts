import type { Claim } from '../../kernel/chain/verdict.js';
import type { CheckPool } from '../../proof/check/parallel/task.js';
import type { Shard } from '../../proof/check/shard/shard.js';
import type { Hints } from '../../proof/faults/explain-fault.js';
import type { CheckAnswer } from '../../report/answer.js';
import type { Strategy } from '../../similarity/generate/strategy.js';
import type { Context } from '../framework/host/context.js';
import type { InputFile } from '../framework/input/input.js';
import type { ModelOptions } from '../model/model-of.js';
import type { RequirementOptions } from '../options/requirements.js';
import type { Reporter } from '../options/specs/reporter.js';

export interface CheckOptions extends Partial<ModelOptions>, RequirementOptions {
  /** One n of a range. It replaces the n of a chain's model line. */
  readonly size?: number | undefined;
  /** Set if a smaller size of the range has failed, because a range gets only one fix. */
  readonly skipsFix?: boolean;
  readonly claim?: Claim | undefined;
  readonly strategy?: Strategy | 'shortest' | undefined;
  readonly shard?: Shard | undefined;
  /** The file in which to save the result for `merge`. */
  readonly result?: string | undefined;
  readonly resume?: true | undefined;
  /** Seconds between saves of the result. */
  readonly checkpoint: number;
  /** With `few`, the reader is left to work out why a link is invalid. */
  readonly hints: Hints;
  /** Explain an accepted verdict. */
  readonly why?: true | undefined;
  /** Report every fault, not only the first. */
  readonly all?: true | undefined;
  readonly allowGaps?: true | undefined;
  readonly strict?: true | undefined;
  readonly reporter: Reporter;
  /** The maximum number of threads for a long chain. */
  readonly jobs?: number | undefined;
}

/** Checks a file of one format. @throws CommandError for options that do not apply to it */
export type CheckFile = (
  file: InputFile,
  options: CheckOptions,
  context: Context,
) => Promise<CheckAnswer>;

/**
 * Whether the gaps of a sketch are filled instead of rejected. Anyone can write α^0 ≈ α^n, so a
 * sketch must not pass where someone may be grading, or where its result is trusted later.
 */
export function allowsGaps(options: CheckOptions): boolean {
  const { claim, from, to, requireWitnesses, minLinks, strict, hints, reporter } = options;
  if ((options.shard ?? options.result) !== undefined) return false;
  const mayBeGrading =
    (claim ?? from ?? to ?? requireWitnesses ?? minLinks ?? strict) !== undefined ||
    hints === 'few' ||
    (reporter !== 'human' && reporter !== 'json');
  return options.allowGaps ?? !mayBeGrading;
}

/** Threads for a long chain. A shard gets none by default, since shards already run in parallel. */
export async function poolFor(
  context: Context,
  { jobs, shard }: CheckOptions,
): Promise<CheckPool | undefined> {
  return context.checkPool?.(jobs ?? (shard === undefined ? undefined : 1));
}
