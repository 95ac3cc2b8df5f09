import type { Model } from '../../../../../src/kernel/model/model.js';
import { runToEnd } from '../../../../../src/support/work.js';
import type { Algorithm } from '../../../../../src/topics/algorithms/algorithm/algorithm.js';
import type { Problem } from '../../../../../src/topics/algorithms/algorithm/property.js';
import { CONSENSUS } from '../../../../../src/topics/algorithms/algorithm/property.js';
import { searchAllMerged } from '../../../../../src/topics/algorithms/analyses/plan/follow-plan.js';
import { MergedSearches } from '../../../../../src/topics/algorithms/analyses/stages/merged.js';
import type { StageResult } from '../../../../../src/topics/algorithms/analyses/stages/stage.js';
import { guarded } from '../../../../../src/topics/algorithms/engine/runtime/guarded.js';
import { Simulator } from '../../../../../src/topics/algorithms/engine/runtime/simulator/simulator.js';
import type { SearchLimits } from '../../../../../src/topics/algorithms/engine/search/extent.js';
import { limitsFor } from '../../../../../src/topics/algorithms/engine/search/extent.js';

/** The merged search as users get it, for an algorithm that is known to be deterministic. */
export function exhaust(algorithm: Algorithm, model: Model, problem = CONSENSUS): StageResult {
  return runToEnd(exhausting(simulatorOf(algorithm, model), problem, limitsFor()));
}

/** The merged searches of a plan, without the random executions and the plain runs. */
export function exhausting(simulator: Simulator, problem: Problem, limits: SearchLimits) {
  return searchAllMerged(new MergedSearches({ simulator, problem }), limits);
}

export const TABLES = ['states', 'histories', 'pruned'] as const;

/** The merged search with one kind of tables, whether or not it pays. */
export function searchBy(
  tables: (typeof TABLES)[number],
  algorithm: Algorithm,
  model: Model,
  problem = CONSENSUS,
): StageResult {
  const searches = new MergedSearches({ simulator: simulatorOf(algorithm, model), problem });
  const limits = { states: 1e6, work: Number.POSITIVE_INFINITY };
  for (;;) {
    const result = runToEnd(
      searches.run({ kind: 'merged', role: 'required', tables, limits, isForced: true }),
    );
    if (result.kind !== 'unfit' || !result.suggests) return result;
  }
}

function simulatorOf(algorithm: Algorithm, model: Model): Simulator {
  return new Simulator(guarded(algorithm), model, undefined, {});
}
