import { relationsOf } from '../../commands/inspect/compare.js';
import type { ProcessComparison } from '../../kernel/chain/process-comparison.js';
import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { executionsFor, numberOfProcess } from './executions.js';
import { rethrow } from './options/program-words.js';
import type { ModelSettings, SharedSettings } from './settings.js';

export interface SimilarSettings extends ModelSettings {
  /** Asks whether this process is a witness. */
  readonly process?: number | undefined;
}

/** How two executions are related. */
export interface SimilarResult {
  /** α ~ β: whether there is a witness, or whether the given `process` is one. */
  readonly similar: boolean;
  /** The processes that are correct and have the same view in both executions. */
  readonly witnesses: readonly number[];
  /**
   * α ≈ β: whether a chain connects them. This is always known for crashes with a given f ≤ n−2
   * and no deadline. If it is undefined, `generate` with `between` can search for a chain.
   */
  readonly connected: boolean | undefined;
  readonly model: Model;
  /** For each process, whether it is faulty, and where its views first differ. */
  readonly processes: readonly ProcessComparison[];
}

/**
 * Compares two executions, such as `α_1^2` and `1100 p2@1:p0`. Without `f`, the model is the
 * smallest one that contains both.
 * @throws CommandError if an execution or the model is invalid
 */
export function similar(
  one: string | Execution,
  other: string | Execution,
  options: SharedSettings<SimilarSettings> = {},
): SimilarResult {
  try {
    const { inspected, options: parsed } = executionsFor('similar', [one, other], options);
    const asked = options.process ?? undefined;
    const process = asked === undefined ? undefined : numberOfProcess(asked);
    const relations = relationsOf(inspected, { ...parsed, process });
    const { connected, model, compared } = relations;
    const { witnesses, standings: processes } = compared;
    return { similar: relations.similar, witnesses, connected, model, processes };
  } catch (error) {
    return rethrow(error);
  }
}
