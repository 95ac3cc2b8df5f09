/* The stages (`stage.ts`) that run executions one at a time, without merging them. */

import type { Execution } from '../../../../kernel/model/execution.js';
import type { Model } from '../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../kernel/model/packed-execution.js';
import { Views } from '../../../../kernel/set-agreement/views.js';
import type { Work } from '../../../../support/work.js';
import { AlgorithmFaultError, nondeterminism, outcomeOf } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import { type Counterexample, counterexample } from '../../algorithm/property.js';
import { adversaryOf, sampledExecutions } from '../../engine/adversary/adversaries.js';
import { editedAttacks } from '../../engine/adversary/byzantine/random-attacks.js';
import { isDeterministic } from '../../engine/runtime/side-effects.js';
import { suggestCounterexample } from './approximate.js';
import type { OneByOneStage, RandomStage, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { sufficientList, violatedInSearch } from './subject.js';

/**
 * Runs seeded random executions.
 * @throws AlgorithmFaultError
 */
export function* searchAtRandom(subject: StageSubject, stage: RandomStage): Work<StageResult> {
  const { simulator } = subject;
  const { seed } = stage;
  const executions = (stage.isEdited ? editedAttacks : sampledExecutions)(simulator, seed);
  const { found, tried } = yield* runInTurn(subject, executions, stage);
  const extent = { kind: 'random', tried, seed } as const;
  if (!found) return { kind: 'limit', extent };
  const where = { method: 'random', tried, seed } as const;
  return { kind: 'violated', counterexample: found, found: where, runs: simulator.runs, extent };
}

/**
 * Runs every execution, up to the stage's limit.
 * @throws AlgorithmFaultError
 */
export function* searchEach(subject: StageSubject, stage: OneByOneStage): Work<StageResult> {
  const { simulator } = subject;
  const unfit = { kind: 'unfit', reason: stage.because } as const;
  const sufficient = sufficientList(subject);
  // The canonical executions may not be enough for a proof, but they can have a counterexample.
  const executions = sufficient ?? adversaryOf(simulator.model).canonical;
  if (!executions) return unfit;
  const result = yield* searchList(subject, executions.list(), stage);
  if (result.kind !== 'passed') return result;
  // Making an execution canonical never removes a message, so the maximum is exact.
  const mostMessages = simulator.sent.most;
  const counted = !Number.isNaN(mostMessages) && { mostMessages };
  return sufficient ? { ...result, extent: { ...result.extent!, ...counted } } : unfit;
}

/**
 * Runs the execution that an approximate search suggests, and then random ones.
 * @throws AlgorithmFaultError
 */
export function* searchSuggested(subject: StageSubject, stage: OneByOneStage): Work<StageResult> {
  const suggested = yield* suggestCounterexample(subject.simulator, subject.problem);
  const executions = function* (): Generator<Execution> {
    if (suggested) yield suggested;
    yield* sampledExecutions(subject.simulator, 1);
  };
  return yield* searchList(subject, executions(), stage);
}

function* searchList(
  subject: StageSubject,
  executions: Iterable<Execution>,
  { limit, because }: OneByOneStage,
): Work<StageResult> {
  const { found, tried, isComplete } = yield* runInTurn(subject, executions, {
    limit,
    comparesViews: true,
  });
  const extent = { kind: 'each', executions: tried, because } as const;
  if (found) return violatedInSearch(subject.simulator, found, extent);
  return { kind: isComplete ? 'passed' : 'limit', extent };
}

/**
 * Runs up to `limit` executions, until one violates a property. Yields the number that were tried.
 * @throws AlgorithmFaultError
 */
export function* runInTurn(
  { simulator, problem }: StageSubject,
  executions: Iterable<Execution>,
  { limit, comparesViews }: Pick<RandomStage, 'limit' | 'comparesViews'>,
): Work<{ readonly found?: Counterexample; readonly tried: number; readonly isComplete?: true }> {
  const { model, effects, recorder } = simulator;
  // A failure pattern does not determine the views if messages are forged.
  const tracksViews = comparesViews && !isDeterministic(effects) && !adversaryOf(model).forging;
  const compareDecisions = tracksViews ? decisionComparer(model) : undefined;
  let tried = 0;
  recorder.noteTried(tried);
  for (const execution of executions) {
    if (tried === limit) return { tried };
    const outcome = outcomeOf(simulator.run(execution));
    recorder.noteTried(++tried);
    yield tried;
    compareDecisions?.(outcome);
    const found = counterexample(outcome, problem);
    if (found) return { found, tried };
  }
  return { tried, isComplete: true };
}

/**
 * Returns a function that compares each outcome with the earlier ones. Equal views must lead to
 * equal decisions, or else the algorithm uses information that no message carried, and the function
 * throws an `AlgorithmFaultError`.
 */
export function decisionComparer(model: Model): (outcome: Outcome) => void {
  const views = new Views();
  const pattern = new PackedExecution(model);
  const firstOutcomes = new Map<number, Outcome>();

  return (outcome) => {
    pattern.load(outcome.execution);
    for (const [process, view] of views.of(pattern, outcome.execution.inputs).entries()) {
      if (view === undefined) continue;
      const first = firstOutcomes.get(view);
      const fault = first && nondeterminism(first, outcome, [process]);
      if (fault) throw new AlgorithmFaultError(fault);
      if (!first) firstOutcomes.set(view, outcome);
    }
  };
}
