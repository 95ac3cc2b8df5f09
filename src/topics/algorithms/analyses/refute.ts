import type { AlgorithmModel } from '../../../model/failures/adversary.js';
import { runToEnd, type Work } from '../../../support/work.js';
import type { Algorithm, AnyAlgorithm } from '../algorithm/algorithm.js';
import type { RunSetting } from '../algorithm/setting.js';
import { modelOf } from '../algorithm/setting-model.js';
import { adapted } from '../engine/runtime/guarded.js';
import { languageOf } from '../engine/runtime/language.js';
import type { Recorder } from '../engine/runtime/recorder.js';
import { Simulator } from '../engine/runtime/simulator/simulator.js';
import { SECOND_OF_WORK } from '../engine/runtime/work-meter.js';
import { DEFAULT_LIMITS, type SearchLimits } from '../engine/search/extent.js';
import { withEachCoin } from './plan/coins.js';
import { followPlan } from './plan/follow-plan.js';
import { refutationJobs, tryMalformed } from './plan/follow-up.js';
import type { PlanQuestion } from './plan/question.js';
import { nextReading, rejectsNumber, withReading } from './plan/reading.js';
import type { NotFound, Refutation, Refuted, SystemSize } from './plan/refutation.js';
import type { Request } from './plan/request.js';
import { provableSize } from './plan/smaller-size.js';
import { smallestSize } from './plan/smallest.js';

/** The default limits for each size that `smallest` tries, and for each size to suggest. */
const SMALLEST_LIMITS: SearchLimits = { ...DEFAULT_LIMITS, work: 5 * SECOND_OF_WORK };
const SHORT_LIMITS: SearchLimits = { ...DEFAULT_LIMITS, work: SECOND_OF_WORK };

/**
 * Searches for an execution with `n` processes and up to `f` failures in which `algorithm` violates
 * consensus, or the properties in the request.
 */
export function refute(algorithm: AnyAlgorithm, request: Request, recorder?: Recorder): Refutation {
  const jobs = refutationJobs(request);
  let job = jobs.next();
  while (!job.done) {
    const run = job.value.kind === 'refute' ? refuteInSteps : tryMalformed;
    job = jobs.next(runToEnd<object>(run(algorithm, job.value.setting, recorder)));
  }
  return job.value;
}

/** Like `refute` without its try of malformed messages, in interruptible steps. */
export function* refuteInSteps(
  algorithm: Algorithm,
  request: Request,
  recorder?: Recorder,
  limits: SearchLimits = DEFAULT_LIMITS,
): Work<Refutation> {
  const adaptedAlgorithm = adapted(algorithm, request);
  const { tested } = languageOf(adaptedAlgorithm);
  const onStage = recorder?.notePlan.bind(recorder);
  const verdict = yield* refuteAtSize(adaptedAlgorithm, request, limits, recorder, onStage);
  const noteSmallerSizes = () =>
    onStage?.({ current: { kind: 'smaller-sizes' }, passed: recorder?.plan?.passed ?? [] });
  const found = tested && 'algorithm' in verdict ? { ...verdict, tested } : verdict;
  if (found.kind === 'refuted' && request.smallest) {
    const smaller = (n: number, f: number) =>
      refuteAtSize(
        adaptedAlgorithm,
        { ...request, n, f, ...methodForSmallerSizes(found, request, n), overview: false },
        SMALLEST_LIMITS,
        recorder,
      );
    noteSmallerSizes();
    return { ...found, ...(yield* smallestSize(found.model, smaller)) };
  }
  if (found.kind !== 'not-found' || !request.overview || !isOutOfReach(found)) return found;
  const { method: _, ...byDefault } = request;
  const probe = (size: SystemSize) =>
    refuteAtSize(
      size.values ? adapted(algorithm, { ...request, ...size }) : adaptedAlgorithm,
      { ...byDefault, ...size, overview: false, explain: false, shrinkLimit: 0 },
      SHORT_LIMITS,
      recorder,
    );
  noteSmallerSizes();
  const provable = yield* provableSize(found.model, probe, found.problem.agreement + 1);
  return { ...found, ...(provable && { provable }) };
}

/** A quick result from the proof must not wait for searches of hundreds of sizes. */
function methodForSmallerSizes(
  { found }: Refuted,
  { method }: Request,
  n: number,
): Partial<Request> {
  return found.method === 'proof' && (method !== undefined || n > 4)
    ? { method: { kind: 'proof' } }
    : {};
}

/** Whether a search stopped after so much work that looking for a smaller size adds little. */
function isOutOfReach({ looked }: NotFound): boolean {
  return looked.kind === 'merged' && (looked.stop?.seconds ?? 0) >= 10;
}

/** Tests the algorithm for one n and f, with the methods that `plan/policy.ts` picks. */
function* refuteAtSize(
  algorithm: Algorithm,
  request: Request,
  limits: SearchLimits,
  recorder: Recorder | undefined,
  onStage?: PlanQuestion['onStage'],
): Work<Refutation> {
  const model = modelOf(algorithm, request);
  if ('kind' in model) return model;
  const given = new Simulator(algorithm, model, recorder);
  const result = yield* search(given, { request, limits, onStage });
  const found = result.kind === 'refuted' ? [result, result.shrunk] : [];
  const violations = found.map((it) => it.counterexample.violation);
  const reading = yield* nextReading(given, request, result, violations);
  if (!reading) return result;
  return yield* refuteAtSize(
    algorithm,
    withReading(request, { reading }),
    limits,
    recorder,
    onStage,
  );
}

/** Whether a short search finds an execution in which a process decides a number. */
export function* decidesNumber(given: Simulator, setting: RunSetting): Work<boolean> {
  const model: AlgorithmModel = { ...given.model, reading: 'booleans' };
  const simulator = new Simulator(given.algorithm, model, given.recorder);
  const noProperties = { ...setting, properties: [], uniform: false, deadline: undefined };
  return rejectsNumber(yield* search(simulator, { request: noProperties, limits: SHORT_LIMITS }));
}

function search(given: Simulator, asked: Omit<PlanQuestion, 'model'>): Work<Refutation> {
  const { algorithm, model } = given;
  const question = { ...asked, model };
  return algorithm.usesCoin ? withEachCoin(given, question) : followPlan(given, question);
}
