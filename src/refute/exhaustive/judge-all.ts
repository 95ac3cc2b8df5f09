import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { formatExecution } from '../../lower-bound/chain/notation.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { Work } from '../../work.js';
import { NoAnswer, outcomeOf, type Unjudged } from '../algorithm/fault.js';
import {
  CONSENSUS,
  type Counterexample,
  counterexample,
  type Problem,
} from '../algorithm/property.js';
import { canonicalExecutions, countCanonical, hasCanonical } from '../executions/canonical.js';
import { everyExecution, isEnumerable } from '../executions/every-execution.js';
import { randomExecutions } from '../executions/random.js';
import type { SearchExtent } from '../refutation.js';
import { refuteAlongProof } from '../search/refute-along-proof.js';
import { DecisionsByView, type Found, searching } from '../search/search.js';
import type { Simulator } from '../simulator/simulator.js';
import { hasCustomProperty } from '../tables/tally.js';
import { exhausting, OUT_OF_TABLE } from './exhaust.js';

/** What is true of all executions of a model, as far as they were looked at. */
export type JudgedAll =
  | {
      readonly kind: 'found';
      readonly counterexample: Counterexample;
      readonly coverage: SearchExtent;
    }
  | {
      readonly kind: 'through';
      readonly coverage: SearchExtent;
      readonly lastDecisions: readonly number[] | undefined;
    }
  | { readonly kind: 'limit'; readonly coverage: SearchExtent }
  /** They can be neither merged nor run one by one. */
  | Unjudged;

/** This many random executions are run before all are merged, or all where there are few. */
const SPOT_CHECKS = 200;
const FEW = 1000;

/**
 * Holds an algorithm to a problem in all executions. These are merged where they come to the same
 * state. What the merged search says is not believed: some executions are run before, and the one
 * that it finds; and an algorithm that is faster than the proof allows is caught where the proof
 * says. If that does not fit together, each execution is run for itself.
 * @throws NoAnswer
 */
export function* judgeAll(simulator: Simulator, problem: Problem, limit: number): Work<JudgedAll> {
  const { model } = simulator;
  const some = spotChecks(model);
  const spotCheck = yield* searching(simulator, some, problem, FEW, new DecisionsByView(model));
  const judged = yield* judgeMerged(simulator, problem, limit, spotCheck);
  if (judged.kind !== 'through' || !isConsensus(problem)) return judged;
  const caught = refuteAlongProof(simulator, problem);
  if ('because' in caught) return judged;
  const found = counterexample(caught.counterexample, problem)!;
  return { kind: 'found', counterexample: found, coverage: judged.coverage };
}

/** The first ones come again, so that an algorithm that remembers earlier runs shows it. */
function* spotChecks(model: Model): Generator<Execution> {
  for (const value of [1, 0, 1]) yield { inputs: new Array(model.n).fill(value), crashes: [] };
  const random = randomExecutions(model, SPOT_CHECKS);
  for (let i = 0; i < SPOT_CHECKS; i++) yield random.next().value;
  const isSmall = model.n <= 5 && model.rounds <= 5 && hasCanonical(model);
  if (isSmall && countCanonical(model) < FEW - SPOT_CHECKS) yield* canonicalExecutions(model);
}

function* judgeMerged(
  simulator: Simulator,
  problem: Problem,
  limit: number,
  spotCheck: Found,
): Work<JudgedAll> {
  const { algorithm, model } = simulator;
  const merged = yield* exhausting(simulator, problem, limit);
  if (merged.kind === 'unfit') return yield* judgeEach(simulator, problem, limit, merged.reason);
  const coverage: SearchExtent = { kind: 'merged', ...merged.extent };
  if (merged.kind === 'broken') {
    const found = counterexample(outcomeOf(simulator.run(merged.execution)), problem);
    if (found) return { kind: 'found', counterexample: found, coverage };
    assertCopiesChangeNothing(simulator, problem, merged.execution);
  }
  if (merged.kind === 'limit')
    return spotCheck.kind === 'found' ? { ...spotCheck, coverage } : { kind: 'limit', coverage };
  if (merged.kind === 'broken' || spotCheck.kind === 'found')
    return yield* judgeEach(simulator, problem, limit, OUT_OF_TABLE);
  const lastDecisions =
    algorithm.early && failuresOf(model).blamesProcesses ? merged.lastDecisions : undefined;
  return { kind: 'through', coverage, lastDecisions };
}

/**
 * Most runs let a relayed message keep its identity, which no network does. If a violation appears
 * only when every receiver gets its own copy, those runs cannot prove anything.
 * @throws NoAnswer
 */
function assertCopiesChangeNothing(
  simulator: Simulator,
  problem: Problem,
  execution: Execution,
): void {
  // The first run of a simulator copies every message for every receiver.
  const outcome = outcomeOf(simulator.of(simulator.algorithm).runOnce(execution));
  if (counterexample(outcome, problem) === undefined) return;
  const reason =
    `it fails in the execution ${formatExecution(execution)} once each receiver gets its own ` +
    'copy of a message, so it relies on the identity of received objects';
  throw new NoAnswer({ code: 'algorithm.not-comparable', reason });
}

/** Is it what the theorem is about? Uniform agreement is more than agreement. */
function isConsensus({ properties }: Problem): boolean {
  return CONSENSUS.properties.every(
    (it) => properties.includes(it) || (it === 'agreement' && properties.includes('uniform')),
  );
}

function* judgeEach(
  simulator: Simulator,
  problem: Problem,
  limit: number,
  because: string,
): Work<JudgedAll> {
  const { model } = simulator;
  const unmerged = { code: 'algorithm.not-comparable', reason: because } as const;
  // A property of one's own may hold in the canonical executions alone.
  const isCanonicalEnough = hasCanonical(model) && !hasCustomProperty(problem);
  const isEvery = !isCanonicalEnough && isEnumerable(model);
  if (!isEvery && !hasCanonical(model)) return { kind: 'faulty', fault: unmerged };
  const all = isEvery ? everyExecution(model) : canonicalExecutions(model);
  const result = yield* searching(simulator, all, problem, limit, new DecisionsByView(model));
  const coverage: SearchExtent = { kind: 'each', executions: result.tried, because };
  if (result.kind === 'found') return { ...result, coverage };
  if (!isCanonicalEnough && !isEvery && result.kind === 'through')
    return { kind: 'faulty', fault: unmerged };
  return { kind: result.kind, coverage, lastDecisions: undefined };
}
