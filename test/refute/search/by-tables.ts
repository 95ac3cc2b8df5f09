import type { Model } from '../../../src/kernel/model/model.js';
import type { Algorithm } from '../../../src/refute/algorithm/algorithm.js';
import type { Problem } from '../../../src/refute/algorithm/property.js';
import { CONSENSUS } from '../../../src/refute/algorithm/property.js';
import { searchAllMerged } from '../../../src/refute/plan/follow-plan.js';
import { guarded } from '../../../src/refute/runtime/guarded.js';
import { Simulator } from '../../../src/refute/runtime/simulator/simulator.js';
import type { SearchLimits } from '../../../src/refute/search/extent.js';
import { limitsFor } from '../../../src/refute/search/extent.js';
import { MergedSearches } from '../../../src/refute/stages/merged.js';
import type { StageResult } from '../../../src/refute/stages/stage.js';
import { runToEnd } from '../../../src/work.js';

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
