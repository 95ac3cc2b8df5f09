import type { Algorithm } from './algorithm.js';
import { modelOf } from './judged-model.js';
import type { Limits } from './limits.js';
import type { Refutation } from './refutation.js';
import { refute } from './refute.js';
import { beyondProof } from './refute-along-proof.js';
import { type Replay, replay } from './replay.js';
import type { Task } from './task.js';

/**
 * Does a job of a bundled algorithm in this thread if it is a few small executions: these take less
 * time than starting a process, and stay far below the limits. Undefined for any other job.
 */
export function performIfSmall(
  algorithm: Algorithm,
  job: Task['job'],
  { timeout, memory }: Limits,
): Refutation | Replay | undefined {
  const model = modelOf(algorithm, job.kind === 'refute' ? job.request : job.setting);
  if ('kind' in model) return model;
  if (model.n > 5 || model.rounds > 6 || timeout < 1000 || memory < 256) return undefined;
  if (job.kind === 'replay')
    return job.setting.trials === undefined
      ? replay(algorithm, job.execution, job.setting)
      : undefined;
  const { method, properties, smallest, agreement = 1 } = job.request;
  const isAlongChain =
    !method && !properties && !smallest && agreement === 1 && !beyondProof('', model, 1);
  return isAlongChain ? refute(algorithm, job.request) : undefined;
}
