import { runToEnd, type Work } from '../work.js';
import type { Algorithm, AnyAlgorithm, Reachability } from './algorithm/algorithm.js';
import { COINS, checkedCoin, withCoin } from './algorithm/coin.js';
import { answered, faultWithCoin, type Unjudged } from './algorithm/fault.js';
import { adapted } from './algorithm/guarded.js';
import { modelOf } from './algorithm/judged-model.js';
import { CONSENSUS } from './algorithm/property.js';
import type { Recorder } from './algorithm/recorder.js';
import { simplestFault } from './exhaustive/exception.js';
import { type Inquiry, subjectOf } from './inquiry.js';
import { effortOf, refuteWithHexagon, type Searched } from './methods.js';
import { withModuleState } from './module-state/index.js';
import { reachAll, unreached, withCoinReached } from './reach.js';
import type { NotFound, Proven, Refutation } from './refutation.js';
import type { Request } from './request.js';
import { overviewOf } from './search/overview.js';
import { beyondProof } from './search/refute-along-proof.js';
import { trialsAlongChain } from './search/trials.js';
import { problemFor } from './simulator/problem.js';
import { Simulator } from './simulator/simulator.js';
import { smallestSize } from './smallest.js';

/**
 * Searches for an execution with `n` processes and up to `f` failures in which `algorithm` violates
 * consensus, or the properties in the request.
 */
export function refute(algorithm: AnyAlgorithm, request: Request, recorder?: Recorder): Refutation {
  return runToEnd(refuting(algorithm, request, recorder));
}

/** Like `refute`, but runs in interruptible steps. */
export function* refuting(
  algorithm: Algorithm,
  request: Request,
  recorder?: Recorder,
): Work<Refutation> {
  const its = adapted(algorithm, request);
  const model = modelOf(its, request);
  if ('kind' in model) return model;
  const found = yield* withModuleState(new Simulator(its, model, recorder), request, (simulator) =>
    answered(refuteWithTrials(simulator, request)),
  );
  if (found.kind !== 'refuted' || !request.smallest) return found;
  const judgeSmaller = (n: number, f: number) => {
    // A quick result from the proof must not wait for searches of hundreds of sizes.
    const isByProof = found.found.method === 'proof' && (request.method !== undefined || n > 4);
    const method = isByProof && { method: { kind: 'proof' } as const };
    const smaller = { ...request, ...method, n, f, smallest: false, overview: false };
    return refuting(its, smaller, recorder);
  };
  return { ...found, ...(yield* smallestSize(model, judgeSmaller)) };
}

function* refuteWithTrials(simulator: Simulator, request: Request): Work<Refutation> {
  const inquiry = { simulator, problem: problemFor(simulator, request), request };
  const trials = trialsFor(inquiry);
  if (trials && 'kind' in trials) return { ...trials, ...subjectOf(inquiry) };
  const found = yield* simulator.algorithm.usesCoin
    ? refuteWithCoins(inquiry)
    : refuteWithCoin(inquiry, undefined);
  return trials && found.kind === 'refuted' ? { ...found, trials } : found;
}

/** Returns undefined if no trials were requested or there is no chain. */
function trialsFor({ simulator, problem, request: { method } }: Inquiry) {
  if (method?.kind !== 'proof' || method.trials === undefined) return undefined;
  if (beyondProof(simulator.algorithm.name, simulator.model, problem.agreement)) return undefined;
  const consensus = { ...problem, properties: CONSENSUS.properties };
  return trialsAlongChain(simulator, consensus, { count: method.trials, seed: method.seed ?? 1 });
}

/** Searches with each coin in turn. Passing with these coins is not a proof. */
function* refuteWithCoins(inquiry: Inquiry): Work<Refutation> {
  const coins = inquiry.request.coin === undefined ? COINS : [checkedCoin(inquiry.request.coin)];
  const all: NotFound[] = [];
  let sometimes: readonly Reachability[] | undefined;
  for (const coin of coins) {
    const found = yield* refuteWithCoin(inquiry, coin);
    if (found.kind === 'refuted') return { ...found, coin };
    if (found.kind === 'faulty') return faultWithCoin(found, coin);
    if (found.kind === 'too-slow') return found;
    all.push(found.kind === 'proven' ? unproven(found) : found);
    sometimes = found.sometimes && withCoinReached(sometimes, found.sometimes, coin);
  }
  const { isComplete = false, ...last } = all.findLast((it) => !it.isComplete) ?? all.at(-1)!;
  return { ...last, ...(sometimes && { sometimes }), coins, isCompleteForCoins: isComplete };
}

function unproven({ coverage, lastDecisions: _, ...judged }: Proven): NotFound {
  return { ...judged, kind: 'not-found', looked: coverage, isComplete: true };
}

function* refuteWithCoin(
  { simulator, request }: Inquiry,
  coin: number | undefined,
): Work<Searched | Unjudged> {
  const plain = simulator.of(withCoin(simulator.algorithm, () => coin));
  const found = yield* answered(refuteIn(plain.withTables(), request));
  if (found.kind !== 'faulty') return found;
  return { ...found, fault: simplestFault(plain, found.fault, request.shrinkLimit ?? 1000) };
}

function* refuteIn(simulator: Simulator, request: Request): Work<Searched> {
  const found = yield* refuteWithHexagon({
    simulator,
    problem: problemFor(simulator, request),
    request,
  });
  if (found.kind !== 'proven' && found.kind !== 'not-found') return found;
  const sometimes = yield* reachAll(simulator, effortOf(request.method));
  const judged = sometimes.length === 0 ? found : { ...found, sometimes };
  if (judged.kind !== 'proven') return judged;
  if (unreached(judged).length > 0) return unproven(judged);
  const isShown = request.overview && !simulator.algorithm.usesCoin;
  return isShown ? { ...judged, overview: yield* overviewOf(simulator) } : judged;
}
