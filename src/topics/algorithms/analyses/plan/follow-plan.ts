import type { Work } from '../../../../support/work.js';
import type { Unjudged } from '../../algorithm/fault.js';
import type {
  Discarded,
  InstanceChoice,
  InstanceMode,
  Instances,
} from '../../engine/runtime/instances.js';
import { Simulator } from '../../engine/runtime/simulator/simulator.js';
import type { SearchLimits } from '../../engine/search/extent.js';
import type { MergedSearches } from '../stages/merged.js';
import { StageRunner } from '../stages/runner.js';
import type { MergedStage, StageAttempt, StageResult } from '../stages/stage.js';
import { algorithmFacts } from '../stages/subject.js';
import { mergedSearch } from './exhaustive-policy.js';
import { nextInstances } from './instance-policy.js';
import { nextStage } from './policy.js';
import { planProgress } from './progress.js';
import type { PlanQuestion } from './question.js';
import type { Judgement, TooSlow } from './refutation.js';
import { verdictOf } from './verdict.js';

/**
 * The main loop of `refute`. It runs the stages (`../stages/stage.ts`) that `policy.ts` picks, and
 * returns the verdict. For a randomised algorithm, the request must fix the coin.
 */
export function* followPlan(
  given: Simulator,
  question: PlanQuestion,
): Work<Judgement | TooSlow | Unjudged> {
  const runner = new StageRunner(given, question.request);
  const attempts: StageAttempt[] = [];
  try {
    for (let stage = nextStage(question, attempts); stage; stage = nextStage(question, attempts)) {
      question.onStage?.(planProgress(attempts, stage));
      attempts.push({ stage, result: yield* runner.run(stage) });
    }
  } finally {
    runner.close();
  }
  return verdictOf(question, attempts);
}

/**
 * Runs only the merged searches of a plan, whose result no plain run has checked.
 * @throws AlgorithmFaultError
 */
export function* searchAllMerged(
  searches: MergedSearches,
  limits: SearchLimits,
): Work<StageResult> {
  const { subject } = searches;
  const policy = mergedSearch(subject.simulator.model, algorithmFacts(subject, false), limits);
  let next = policy.next();
  while (!next.done) next = policy.next(yield* searches.run(next.value as MergedStage));
  return next.value;
}

/**
 * Runs a job that needs no plan, such as a single execution. It starts again whenever the way in
 * which processes share the loaded program turns out to be unsound (`engine/runtime/instances.ts`).
 */
export function* withInstances<T extends { readonly kind: string }>(
  instances: Instances,
  first: InstanceMode,
  job: (simulator: Simulator) => Work<T>,
): Work<T | Unjudged> {
  const discarded: Discarded[] = [];
  const attempt = function* (choice: InstanceChoice): Work<T | Discarded> {
    const simulator = instances.open(choice);
    return simulator instanceof Simulator ? yield* job(simulator) : simulator;
  };
  try {
    for (let choice = nextInstances([], first); choice; choice = nextInstances(discarded, first)) {
      const result = yield* instances.runChecked(attempt(choice));
      if (result.kind !== 'discarded') return result as T | Unjudged;
      discarded.push(result as Discarded);
    }
  } finally {
    instances.close();
  }
  return { kind: 'faulty', fault: discarded.findLast((it) => it.cause === 'differs')!.fault };
}
