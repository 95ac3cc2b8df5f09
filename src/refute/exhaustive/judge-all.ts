import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { isByzantine } from '../../lower-bound/failures/adversary.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { Work } from '../../work.js';
import { outcomeOf, type Unjudged } from '../algorithm/fault.js';
import {
  CONSENSUS,
  type Counterexample,
  counterexample,
  type Problem,
} from '../algorithm/property.js';
import { isDeterministic } from '../algorithm/side-effects.js';
import { canonicalExecutions, hasCanonical } from '../executions/canonical.js';
import { countExecutions, everyExecution, isEnumerable } from '../executions/every-execution.js';
import { affordableSample, SAMPLE_LIMITS, sampledExecutions } from '../executions/sample.js';
import { hasCustomProperty } from '../merging/tally.js';
import { executionsIn } from '../search/overview.js';
import { refuteAlongProof } from '../search/refute-along-proof.js';
import { DecisionsByView, type Found, searching } from '../search/search.js';
import type { Simulator } from '../simulator/simulator.js';
import { suggestCounterexample } from './approximate.js';
import { exhausting, type MergedExtent } from './exhaust.js';

/** How the executions were covered: merged by state, or one by one if they cannot be merged. */
export type SearchExtent =
  | ({ readonly kind: 'merged' } & MergedExtent)
  | {
      readonly kind: 'each';
      readonly executions: number;
      readonly because: string;
      /** As in `MergedExtent`. */
      readonly mostMessages?: number;
    };

/** The result of checking all executions of a model, as far as the search got. */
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
  /** The executions can be neither merged nor run one by one. */
  | Unjudged;

/** Number of random executions to run first, so that a fault is reported with its execution. */
const FIRST_DRAWS = 200;

/** The default limit on executions that are run one by one for an algorithm with module state. */
const MOST_UNMERGED = 1_000_000;

/** The state limit of a Byzantine search that can only improve on a known counterexample. */
const MOST_TO_IMPROVE = 5000;

const METHODS_DISAGREE = 'the merged search found a violation that does not occur in a real run';

/**
 * Checks a problem in all executions, merged where they reach the same state. The result is
 * `through` only if every method that was used agrees: the random executions, the merged search,
 * and the chain of the lower bound.
 * @throws NoAnswer
 */
export function* judgeAll(simulator: Simulator, problem: Problem, limit: number): Work<JudgedAll> {
  const { changes } = simulator.effects;
  const judged = yield* changes === undefined
    ? judgeMerged(simulator, problem, limit)
    : judgeStateful(simulator, problem, limit, `it changes ${changes}`);
  if (judged.kind !== 'through' || !isConsensus(problem)) return judged;
  const caught = refuteAlongProof(simulator, problem);
  if ('because' in caught) return judged;
  const found = counterexample(caught.counterexample, problem)!;
  return { kind: 'found', counterexample: found, coverage: judged.coverage };
}

function* judgeMerged(simulator: Simulator, problem: Problem, limit: number): Work<JudgedAll> {
  const { algorithm, model } = simulator;
  const draws = isByzantine(model) ? Math.min(FIRST_DRAWS, affordableSample(model)) : FIRST_DRAWS;
  const drawn = yield* tryEach(
    simulator,
    sampledExecutions(simulator, FIRST_DRAWS),
    problem,
    draws,
  );
  const most = drawn.kind === 'found' && isByzantine(model) ? MOST_TO_IMPROVE : limit;
  const merged = yield* exhausting(simulator, problem, Math.min(limit, most));
  if (merged.kind === 'unfit')
    return yield* judgeUnmerged(simulator, problem, limit, merged.reason, drawn);
  const coverage: SearchExtent = { kind: 'merged', ...merged.extent };
  const found =
    merged.kind === 'broken' && counterexample(outcomeOf(simulator.run(merged.execution)), problem);
  if (found) return { kind: 'found', counterexample: found, coverage };
  if (drawn.kind === 'found') return { ...drawn, coverage };
  if (merged.kind === 'limit') return { kind: 'limit', coverage };
  if (merged.kind === 'broken') {
    const each = yield* judgeEach(simulator, problem, limit, METHODS_DISAGREE);
    return each.kind === 'through' ? notComparable(METHODS_DISAGREE) : each;
  }
  const lastDecisions =
    algorithm.early && failuresOf(model).blamesProcesses ? merged.lastDecisions : undefined;
  return { kind: 'through', coverage, lastDecisions };
}

/** Runs each execution if possible, and otherwise falls back on the executions already drawn. */
function* judgeUnmerged(
  simulator: Simulator,
  problem: Problem,
  limit: number,
  because: string,
  drawn: Found,
): Work<JudgedAll> {
  const each = yield* judgeEach(simulator, problem, limit, because);
  if (drawn.kind !== 'found' || each.kind === 'found') return each;
  if (each.kind !== 'faulty') return { ...drawn, coverage: each.coverage };
  const coverage: SearchExtent = { kind: 'each', executions: drawn.tried, because };
  return isByzantine(simulator.model) ? { ...drawn, coverage } : each;
}

/** Runs each execution if there are few enough. Otherwise it can only look for a counterexample. */
function* judgeStateful(
  simulator: Simulator,
  problem: Problem,
  limit: number,
  because: string,
): Work<JudgedAll> {
  const { model, effects } = simulator;
  const total = isCanonicalEnough(model, problem) ? executionsIn(model) : countExecutions(model);
  const most = Number.isFinite(limit) ? limit : MOST_UNMERGED;
  const isTooLarge = total === undefined || total > most || !canRunEach(model, problem);
  if (isTooLarge || total > 2 * SAMPLE_LIMITS.executions) {
    const suggested = yield* suggestCounterexample(simulator, problem);
    const draws = Math.min(limit, affordableSample(model));
    const drawn = yield* tryEach(simulator, sampleOf(simulator, suggested), problem, draws);
    const coverage: SearchExtent = { kind: 'each', executions: drawn.tried, because };
    if (drawn.kind === 'found') return { ...drawn, coverage };
    if (isTooLarge) return { kind: 'limit', coverage };
  }
  const each = yield* judgeEach(simulator, problem, limit, because);
  return each.kind === 'through' && effects.isShared ? { ...each, kind: 'limit' } : each;
}

function* sampleOf(simulator: Simulator, first: Execution | undefined): Generator<Execution> {
  if (first) yield first;
  yield* sampledExecutions(simulator, 1);
}

/**
 * If determinism is in doubt, equal views must also lead to equal decisions. A failure pattern does
 * not determine the views if messages are forged.
 */
function tryEach(
  simulator: Simulator,
  executions: Iterable<Execution>,
  problem: Problem,
  limit: number,
): Work<Found> {
  const { model, effects } = simulator;
  const ledger =
    isDeterministic(effects) || isByzantine(model) ? undefined : new DecisionsByView(model);
  return searching(simulator, executions, problem, limit, ledger);
}

/** Whether the theorem covers this problem. Uniform agreement implies agreement. */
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
  const isEvery = !isCanonicalEnough(model, problem) && isEnumerable(model);
  if (!isEvery && !hasCanonical(model)) return notComparable(because);
  const all = isEvery ? everyExecution(model) : canonicalExecutions(model);
  const result = yield* tryEach(simulator, all, problem, limit);
  const coverage: SearchExtent = { kind: 'each', executions: result.tried, because };
  if (result.kind === 'found') return { ...result, coverage };
  if (result.kind === 'through' && !canRunEach(model, problem)) return notComparable(because);
  // Making an execution canonical never removes a message, so the maximum is exact.
  const mostMessages = simulator.sent.most;
  const counted = result.kind === 'through' && !Number.isNaN(mostMessages) && { mostMessages };
  return { kind: result.kind, coverage: { ...coverage, ...counted }, lastDecisions: undefined };
}

/** A custom property may hold in the canonical executions and fail in others. */
function isCanonicalEnough(model: Model, problem: Problem): boolean {
  return hasCanonical(model) && !hasCustomProperty(problem);
}

function canRunEach(model: Model, problem: Problem): boolean {
  return isCanonicalEnough(model, problem) || isEnumerable(model);
}

function notComparable(reason: string): Unjudged {
  return { kind: 'faulty', fault: { code: 'algorithm.not-comparable', reason } };
}
