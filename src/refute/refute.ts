import { runToEnd, type Work } from '../work.js';
import { named, problemFor } from './adversary/problem.js';
import type { Algorithm, AnyAlgorithm } from './algorithm/algorithm.js';
import type { Unjudged } from './algorithm/fault.js';
import { modelOf } from './algorithm/judged-model.js';
import { CONSENSUS } from './algorithm/property.js';
import { leavesOutMalformed, tryingMalformed } from './counterexample/malformed.js';
import { withEachCoin } from './plan/coins.js';
import { followPlan, withInstances } from './plan/follow.js';
import type { NotFound, Refutation, Refuted, SystemSize, TooSlow } from './plan/refutation.js';
import type { Request } from './plan/request.js';
import { provableSize } from './plan/smaller-size.js';
import { smallestSize } from './plan/smallest.js';
import { adapted } from './runtime/guarded.js';
import { Instances } from './runtime/instances.js';
import { languageOf } from './runtime/language.js';
import type { Recorder } from './runtime/recorder.js';
import { Simulator } from './runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from './runtime/work-meter.js';
import { DEFAULT_LIMITS, type SearchLimits } from './search/extent.js';
import { beyondProof } from './stages/chain.js';
import type { ChainTrials } from './stages/trials.js';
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

/** Follows the plan for one n and f. */
function* refuteAtSize(
  algorithm: Algorithm,
  request: Request,
  limits: SearchLimits,
  recorder: Recorder | undefined,
): Work<Refutation> {
  const model = modelOf(algorithm, request);
  if ('kind' in model) return model;
  const given = new Simulator(algorithm, model, recorder);
  const counted = yield* trialsFor(given, request);
  if (counted && counted.kind !== 'trials') return counted;
  const question = { request, model, limits };
  const found = yield* algorithm.usesCoin
    ? withEachCoin(given, question)
    : followPlan(given, question);
  return counted && found.kind === 'refuted' ? { ...found, trials: counted.trials } : found;
}

type CountedTrials = { readonly kind: 'trials'; readonly trials: ChainTrials };

/** Returns undefined if no trials were requested or there is no chain. */
function* trialsFor(
  given: Simulator,
  request: Request,
): Work<CountedTrials | TooSlow | Unjudged | undefined> {
  const { algorithm, model } = given;
  const { method, agreement = 1 } = request;
  if (method?.kind !== 'proof' || method.trials === undefined) return undefined;
  if (beyondProof(algorithm.name, model, agreement)) return undefined;
  const coins = { count: method.trials, seed: method.seed ?? 1 };
  const job = function* (simulator: Simulator): Work<CountedTrials | TooSlow> {
    const problem = problemFor(simulator, request);
    const consensus = { ...problem, properties: CONSENSUS.properties };
    const trials = trialsAlongChain(simulator, consensus, coins);
    yield 0;
    if (!('kind' in trials)) return { kind: 'trials', trials };
    return { ...trials, algorithm: algorithm.name, model, problem: named(problem) };
  };
  return yield* withInstances(new Instances(given, request), 'watched', job);
}
