import type { Execution } from '../../kernel/model/execution.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import type { Work } from '../../work.js';
import { adversaryOf, sampledExecutions } from '../adversary/adversaries.js';
import { affordableSample, SAMPLE_LIMITS } from '../adversary/executions/sample.js';
import type { ExecutionList } from '../adversary/rules.js';
import { NoAnswer, outcomeOf, type Unjudged } from '../algorithm/fault.js';
import { type Counterexample, counterexample, type Problem } from '../algorithm/property.js';
import { simplestFault } from '../counterexample/simplest-fault.js';
import { CrossCheck, type CrossChecked } from '../plain-runs/cross-check.js';
import { isDeterministic, whyUnmerged } from '../runtime/side-effects.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import { exhausting } from '../search/exhaust.js';
import type { Exhausted, MergedExtent, SearchLimits } from '../search/extent.js';
import { type ForgeryScope, scopeOfSearch } from '../search/forgeries/scope.js';
import { hasCustomProperty } from '../search/products/judge.js';
import { suggestCounterexample } from './approximate.js';
import { DecisionsByView, type Found, searching } from './one-by-one.js';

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
      readonly kind: 'passed';
      readonly coverage: SearchExtent;
      readonly lastDecisions: readonly number[] | undefined;
      readonly forgeries?: ForgeryScope;
      readonly crossChecked?: CrossChecked;
    }
  | { readonly kind: 'limit'; readonly coverage: SearchExtent }
  /** The executions can be neither merged nor run one by one. */
  | Unjudged;

/** Number of random executions to run first, so that a fault is reported with its execution. */
const FIRST_DRAWS = 200;

/** Without a limit on states, at most this many executions are run one by one. */
const MOST_UNMERGED = 1_000_000;

/** Under a limit on work alone, running executions one by one stops after this many. */
const MOST_BY_DEFAULT = 100_000;

/** The work for a search that can only improve on a counterexample that is already known. */
const MOST_TO_IMPROVE = SECOND_OF_WORK;

/**
 * Checks a problem in all executions, merged where they reach the same state. The result is
 * `through` only if plain runs agree with the search.
 * @throws NoAnswer
 */
export function* judgeAll(
  simulator: Simulator,
  problem: Problem,
  limits: SearchLimits,
): Work<JudgedAll> {
  const crossCheck = new CrossCheck(simulator, problem);
  const judged = yield* searchAll(crossCheck, limits);
  if (judged.kind !== 'passed') return judged;
  if (judged.coverage.kind === 'each') yield* crossCheck.ofRuns();
  return { ...judged, crossChecked: yield* crossCheck.result() };
}

function* searchAll(crossCheck: CrossCheck, limits: SearchLimits): Work<JudgedAll> {
  const { simulator, problem } = crossCheck;
  const { model, effects } = simulator;
  const isDefault = Number.isFinite(limits.work) && !Number.isFinite(limits.states);
  const each = { simulator, problem, limit: isDefault ? MOST_BY_DEFAULT : limits.states };
  const unmerged = whyUnmerged(effects);
  if (unmerged !== undefined) return yield* judgeStateful(each, unmerged);
  const draws = Math.min(FIRST_DRAWS, affordableSample(model));
  const drawn = yield* tryEach(
    { ...each, limit: draws },
    sampledExecutions(simulator, FIRST_DRAWS),
  );
  const work = drawn.kind === 'found' ? Math.min(limits.work, MOST_TO_IMPROVE) : limits.work;
  const merged = yield* exhausting(simulator, problem, { ...limits, work }, (tables) =>
    crossCheck.ofTables(tables),
  );
  // This throws if the algorithm misbehaves in the execution.
  const outcome =
    'execution' in merged && merged.execution && outcomeOf(simulator.run(merged.execution));
  if (merged.kind === 'unfit') return yield* judgeUnmerged(each, merged.reason, drawn);
  const coverage: SearchExtent = { kind: 'merged', ...merged.extent };
  const found = outcome && counterexample(outcome, problem);
  if (found) return { kind: 'found', counterexample: found, coverage };
  if (drawn.kind === 'found') return { ...drawn, coverage };
  if (merged.kind === 'limit') return { kind: 'limit', coverage };
  if (merged.kind === 'broken') throw notInRealRun('a violation');
  return passed(simulator, merged, coverage);
}

/** The result of a merged search that found nothing, with the forged messages that it covers. */
function passed(
  simulator: Simulator,
  { lastDecisions, menus, leftOut }: Extract<Exhausted, { readonly kind: 'passed' }>,
  coverage: SearchExtent,
): JudgedAll {
  const { algorithm, model } = simulator;
  const isEarly = algorithm.early && failuresOf(model).blamesProcesses;
  const result = {
    kind: 'passed',
    coverage,
    lastDecisions: isEarly ? lastDecisions : undefined,
  } as const;
  if (!adversaryOf(model).forging || model.f === 0 || model.rounds === 0) return result;
  const forgeries = scopeOfSearch(simulator, menus);
  if (leftOut === undefined) return { ...result, forgeries };
  const trial = simulator.run(leftOut);
  const fault = trial.kind === 'faulty' ? simplestFault(simulator, trial.fault, 200) : undefined;
  if (fault?.code === 'algorithm.threw')
    return { ...result, forgeries: { ...forgeries, leftOut: fault } };
  if (fault) throw new NoAnswer(fault);
  throw notInRealRun('an exception');
}

/** A search that runs up to `limit` executions one by one. */
interface OneByOne {
  readonly simulator: Simulator;
  readonly problem: Problem;
  readonly limit: number;
}

/** Runs each execution if possible, and otherwise falls back on the executions already drawn. */
function* judgeUnmerged(search: OneByOne, because: string, drawn: Found): Work<JudgedAll> {
  const each = yield* judgeEach(search, because);
  if (drawn.kind !== 'found' || each.kind === 'found') return each;
  if (each.kind !== 'faulty') return { ...drawn, coverage: each.coverage };
  return { ...drawn, coverage: { kind: 'each', executions: drawn.tried, because } };
}

/** Runs each execution if there are few enough. Otherwise it can only look for a counterexample. */
function* judgeStateful(search: OneByOne, because: string): Work<JudgedAll> {
  const { simulator, problem, limit } = search;
  const total = sufficientList(search)?.count();
  const isTooLarge =
    total === undefined || total > (Number.isFinite(limit) ? limit : MOST_UNMERGED);
  if (isTooLarge || total > 2 * SAMPLE_LIMITS.executions) {
    const suggested = yield* suggestCounterexample(simulator, problem);
    const draws = Math.min(limit, affordableSample(simulator.model));
    const drawn = yield* tryEach({ ...search, limit: draws }, sampleOf(simulator, suggested));
    const coverage: SearchExtent = { kind: 'each', executions: drawn.tried, because };
    if (drawn.kind === 'found') return { ...drawn, coverage };
    if (isTooLarge) return { kind: 'limit', coverage };
  }
  const each = yield* judgeEach(search, because);
  return each.kind === 'passed' && simulator.effects.isShared ? { ...each, kind: 'limit' } : each;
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
  { simulator, problem, limit }: OneByOne,
  executions: Iterable<Execution>,
): Work<Found> {
  const { model, effects } = simulator;
  const needsLedger = !isDeterministic(effects) && !adversaryOf(model).forging;
  return searching(
    simulator,
    executions,
    problem,
    limit,
    needsLedger ? new DecisionsByView(model) : undefined,
  );
}

function* judgeEach(search: OneByOne, because: string): Work<JudgedAll> {
  const { simulator } = search;
  const sufficient = sufficientList(search);
  // The canonical executions may not be enough for a proof, but they can have a counterexample.
  const executions = sufficient ?? adversaryOf(simulator.model).canonical;
  if (!executions) return notComparable(because);
  const result = yield* tryEach(search, executions.list());
  const coverage: SearchExtent = { kind: 'each', executions: result.tried, because };
  if (result.kind === 'found') return { ...result, coverage };
  if (result.kind === 'passed' && !sufficient) return notComparable(because);
  // Making an execution canonical never removes a message, so the maximum is exact.
  const mostMessages = simulator.sent.most;
  const counted = result.kind === 'passed' && !Number.isNaN(mostMessages) && { mostMessages };
  return { kind: result.kind, coverage: { ...coverage, ...counted }, lastDecisions: undefined };
}

/**
 * Executions that are enough for a proof, if they can be run in about a minute or are canonical. A
 * custom property may hold in the canonical executions and fail in others.
 */
function sufficientList({ simulator, problem }: OneByOne): ExecutionList | undefined {
  const { canonical, all } = adversaryOf(simulator.model);
  if (canonical && !hasCustomProperty(problem)) return canonical;
  return (all?.count() ?? Number.POSITIVE_INFINITY) <= MOST_UNMERGED ? all : undefined;
}

function notInRealRun(finding: string): NoAnswer {
  const reason = `the merged search found ${finding} that does not occur in a real run`;
  return new NoAnswer({ code: 'algorithm.not-comparable', reason, needsPlainRuns: true });
}

function notComparable(reason: string): Unjudged {
  return { kind: 'faulty', fault: { code: 'algorithm.not-comparable', reason } };
}
