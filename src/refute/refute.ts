import { runToEnd, type Work } from '../work.js';
import { requireSignatures } from './adversary/byzantine/unsigned.js';
import { problemFor } from './adversary/problem.js';
import type { Algorithm, AnyAlgorithm, Reachability } from './algorithm/algorithm.js';
import { COINS, checkedCoin } from './algorithm/coin.js';
import { answered, faultWithCoin, type Unjudged } from './algorithm/fault.js';
import { modelOf } from './algorithm/judged-model.js';
import { CONSENSUS } from './algorithm/property.js';
import { leavesOutMalformed, tryingMalformed } from './counterexample/malformed.js';
import { simplestFault } from './counterexample/simplest-fault.js';
import { confirmed } from './plain-runs/confirm.js';
import { crossChecked } from './plain-runs/index.js';
import { followPlan, type Searched } from './plan/follow.js';
import { type Inquiry, subjectOf, withTrace } from './plan/inquiry.js';
import { planOf } from './plan/policy.js';
import { reachAll, unreached, withCoinReached } from './plan/reach.js';
import type { NotFound, Proven, Refutation, Refuted, SystemSize } from './plan/refutation.js';
import type { Request } from './plan/request.js';
import { provableSize } from './plan/smaller-size.js';
import { smallestSize } from './plan/smallest.js';
import { adapted } from './runtime/guarded.js';
import { languageOf } from './runtime/language.js';
import type { Recorder } from './runtime/recorder.js';
import { Simulator } from './runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from './runtime/work-meter.js';
import { DEFAULT_LIMITS, type SearchLimits } from './search/extent.js';
import { withTables } from './search/tables/table-runner.js';
import { beyondProof } from './stages/chain.js';
import { overviewOf } from './stages/overview.js';
import { trialsAlongChain } from './stages/trials.js';

/** The default limits for each size that `smallest` tries, and for each size to suggest. */
const SMALLEST: SearchLimits = { ...DEFAULT_LIMITS, work: 5 * SECOND_OF_WORK };
const SHORT: SearchLimits = { ...DEFAULT_LIMITS, work: SECOND_OF_WORK };

/**
 * Searches for an execution with `n` processes and up to `f` failures in which `algorithm` violates
 * consensus, or the properties in the request.
 */
export function refute(algorithm: AnyAlgorithm, request: Request, recorder?: Recorder): Refutation {
  const result = runToEnd(refuting(algorithm, request, recorder));
  if (!leavesOutMalformed(result)) return result;
  const { malformed } = runToEnd(tryingMalformed(algorithm, request, recorder));
  return { ...result, ...(malformed && { malformed }) };
}

/** Like `refute` without its try of malformed messages, in interruptible steps. */
export function* refuting(
  algorithm: Algorithm,
  request: Request,
  recorder?: Recorder,
): Work<Refutation> {
  const its = adapted(algorithm, request);
  const { tested } = languageOf(its);
  const judged = yield* refuteAtSize(its, request, DEFAULT_LIMITS, recorder);
  const found = tested && 'algorithm' in judged ? { ...judged, tested } : judged;
  if (found.kind === 'refuted' && request.smallest) {
    const smaller = (n: number, f: number) =>
      refuteAtSize(
        its,
        { ...request, n, f, ...methodBelow(found, request, n), overview: false },
        SMALLEST,
        recorder,
      );
    return { ...found, ...(yield* smallestSize(found.model, smaller)) };
  }
  if (found.kind !== 'not-found' || !request.overview || !isOutOfReach(found)) return found;
  const { method: _, ...byDefault } = request;
  const probe = (size: SystemSize) =>
    refuteAtSize(
      its,
      { ...byDefault, ...size, overview: false, explain: false, shrinkLimit: 0 },
      SHORT,
      recorder,
    );
  const provable = yield* provableSize(found.model, probe);
  return { ...found, ...(provable && { provable }) };
}

/** A quick result from the proof must not wait for searches of hundreds of sizes. */
function methodBelow({ found }: Refuted, { method }: Request, n: number): Partial<Request> {
  return found.method === 'proof' && (method !== undefined || n > 4)
    ? { method: { kind: 'proof' } }
    : {};
}

/** Whether a search stopped after so much work that looking for a smaller size adds little. */
function isOutOfReach({ looked }: NotFound): boolean {
  return looked.kind === 'merged' && (looked.stop?.seconds ?? 0) >= 10;
}

/** Follows the request's plan once for each coin, and checks the result against plain runs. */
function* refuteAtSize(
  algorithm: Algorithm,
  request: Request,
  limits: SearchLimits,
  recorder: Recorder | undefined,
): Work<Refutation> {
  const model = modelOf(algorithm, request);
  if ('kind' in model) return model;
  return yield* crossChecked(new Simulator(algorithm, model, recorder), request, (simulator) =>
    answered(refuteWithTrials(simulator, request, limits)),
  );
}

function* refuteWithTrials(
  simulator: Simulator,
  request: Request,
  limits: SearchLimits,
): Work<Refutation> {
  const inquiry = { simulator, problem: problemFor(simulator, request), request };
  const trials = trialsFor(inquiry);
  if (trials && 'kind' in trials) return { ...trials, ...subjectOf(inquiry) };
  const found = yield* simulator.algorithm.usesCoin
    ? refuteWithCoins(inquiry, limits)
    : refuteWithCoin(inquiry, undefined, limits);
  return trials && found.kind === 'refuted' ? { ...found, trials } : found;
}

/** Searches with each coin in turn. Passing with these coins is not a proof. */
function* refuteWithCoins(inquiry: Inquiry, limits: SearchLimits): Work<Refutation> {
  const coins = inquiry.request.coin === undefined ? COINS : [checkedCoin(inquiry.request.coin)];
  const all: NotFound[] = [];
  let sometimes: readonly Reachability[] | undefined;
  for (const coin of coins) {
    const found = yield* refuteWithCoin(inquiry, coin, {
      ...limits,
      work: limits.work / coins.length,
    });
    if (found.kind === 'refuted') return { ...found, coin };
    if (found.kind === 'faulty') return faultWithCoin(found, coin);
    if (found.kind === 'too-slow') return found;
    all.push(found.kind === 'proven' ? unproven(found) : found);
    sometimes = found.sometimes && withCoinReached(sometimes, found.sometimes, coin);
  }
  const { isComplete = false, ...last } = all.findLast((it) => !it.isComplete) ?? all.at(-1)!;
  return { ...last, ...(sometimes && { sometimes }), coins, isCompleteForCoins: isComplete };
}

/** Returns undefined if no trials were requested or there is no chain. */
function trialsFor({ simulator, problem, request: { method } }: Inquiry) {
  if (method?.kind !== 'proof' || method.trials === undefined) return undefined;
  if (beyondProof(simulator.algorithm.name, simulator.model, problem.agreement)) return undefined;
  const consensus = { ...problem, properties: CONSENSUS.properties };
  return trialsAlongChain(simulator, consensus, { count: method.trials, seed: method.seed ?? 1 });
}

function* refuteWithCoin(
  given: Inquiry,
  coin: number | undefined,
  limits: SearchLimits,
): Work<Searched | Unjudged> {
  const { request } = given;
  const tossing = given.simulator.withCoin(() => coin);
  const simulator = withTables(tossing);
  const inquiry = { simulator, problem: problemFor(simulator, request), request };
  const searched = yield* answered(refuteByPlan(inquiry, limits));
  const found = yield* answered(confirmed(tossing, searched));
  if (found.kind === 'refuted' && request.isTraced) return withTrace(inquiry, found);
  if (found.kind !== 'faulty') return found;
  return { ...found, fault: simplestFault(tossing, found.fault, request.shrinkLimit ?? 1000) };
}

/** Without a counterexample, the `sometimes` checks decide whether there is a proof. */
function* refuteByPlan(inquiry: Inquiry, limits: SearchLimits): Work<Searched> {
  const { simulator, request } = inquiry;
  requireSignatures(simulator);
  const plan = planOf(inquiry, limits);
  const found = yield* followPlan(inquiry, plan);
  if (found.kind !== 'proven' && found.kind !== 'not-found') return found;
  const sometimes = yield* reachAll(simulator, plan);
  const judged = sometimes.length === 0 ? found : { ...found, sometimes };
  if (judged.kind !== 'proven') return judged;
  if (unreached(judged).length > 0) return unproven(judged);
  const isShown = request.overview && !simulator.algorithm.usesCoin;
  return isShown ? { ...judged, overview: yield* overviewOf(simulator) } : judged;
}

function unproven(proven: Proven): NotFound {
  const { coverage, lastDecisions: _, plainRuns: _runs, ...judged } = proven;
  return { ...judged, kind: 'not-found', looked: coverage, isComplete: true };
}
