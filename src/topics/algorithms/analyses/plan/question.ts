import type { Model } from '../../../../kernel/model/model.js';
import type { PlanProgress } from '../../algorithm/plan-progress.js';
import type { SearchLimits } from '../../engine/search/extent.js';
import type { LoadedAlgorithm, Stage, StageAttempt, StageResult } from '../stages/stage.js';
import type { Request } from './request.js';

/** A request, with the model that it describes. */
export interface PlanQuestion {
  readonly request: Request;
  readonly model: Model;
  /** For an exhaustive search that the request does not ask for. */
  readonly limits: SearchLimits;
  /** Called before each stage. Absent if this is not the question that the user asked. */
  readonly onStage?: ((progress: PlanProgress) => void) | undefined;
}

/** A question, together with what loading the algorithm has shown. */
export interface LoadedQuestion extends PlanQuestion {
  readonly loaded: LoadedAlgorithm;
}

/**
 * A part of the policy. `yield stage` stands for "run this stage", and evaluates to its result. A
 * policy only computes, so the same results always lead to the same stages.
 */
export type StagePolicy<Result = StageResult> = Generator<Stage, Result, StageResult>;

/** Whether a stage has found a counterexample or a misbehaviour. */
export function isFinding({ kind }: StageResult): boolean {
  return kind === 'violated' || kind === 'faulty';
}

/** The attempts that still count, because no later one has discarded them. */
export function validAttempts(attempts: readonly StageAttempt[]): readonly StageAttempt[] {
  return attempts.slice(1 + attempts.findLastIndex(({ result }) => result.kind === 'discarded'));
}
