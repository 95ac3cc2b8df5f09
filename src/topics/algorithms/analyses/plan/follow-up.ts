/*
 * By default, a proof with Byzantine failures only covers well-formed messages. A second job then
 * tries a few damaged ones, so that the report can warn about them. It is a job of its own so that
 * a caller can isolate it, and the proof survives if one of its executions never ends.
 */

import type { Work } from '../../../../support/work.js';
import type { Algorithm } from '../../algorithm/algorithm.js';
import { COINS } from '../../algorithm/coin.js';
import { modelOf } from '../../algorithm/setting-model.js';
import { adapted } from '../../engine/runtime/guarded.js';
import type { Recorder } from '../../engine/runtime/recorder.js';
import { Simulator } from '../../engine/runtime/simulator/simulator.js';
import type { MalformedAttack } from '../stages/follow-up-results.js';
import { StageRunner } from '../stages/runner.js';
import { withReading } from './reading.js';
import type { Refutation } from './refutation.js';
import type { Request } from './request.js';

/** The result of `tryMalformed`. */
export interface MalformedResult {
  readonly kind: 'malformed';
  readonly malformed?: MalformedAttack | undefined;
}

interface RefutationJob {
  readonly kind: 'refute' | 'malformed';
  readonly setting: Request;
}

/** The jobs of a refutation. `yield job` has that job run, and evaluates to its result. */
export function* refutationJobs(request: Request): Generator<RefutationJob, Refutation, object> {
  const result = (yield { kind: 'refute', setting: request }) as Refutation;
  if (result.kind !== 'proven') return result;
  const { forge, isOpaque } = result.forgeries ?? {};
  if (forge !== 'well-formed' || isOpaque) return result;
  const setting = withReading(request, result.model);
  const { malformed }: Partial<MalformedResult> = yield { kind: 'malformed', setting };
  return { ...result, ...(malformed && { malformed }) };
}

/** The second job. It does not watch for module state, such as a count of rejected messages. */
export function* tryMalformed(
  algorithm: Algorithm,
  request: Request,
  recorder?: Recorder,
): Work<MalformedResult> {
  const { coin = COINS[0] } = request;
  const setting = { ...request, coin, forge: 'malformed', assumeStateless: true } as const;
  const attacked = adapted(algorithm, setting);
  const model = modelOf(attacked, setting);
  if ('kind' in model) return { kind: 'malformed' };
  const runner = new StageRunner(new Simulator(attacked, model, recorder), setting);
  try {
    const { loaded } = yield* runner.run({ kind: 'load', mode: 'watched', known: {} });
    const attack = loaded && (yield* runner.run({ kind: 'malformed' }));
    return { kind: 'malformed', malformed: attack?.malformed };
  } finally {
    runner.close();
  }
}
