import { inspect, types } from 'node:util';
import type { Work } from '../../work.js';
import { runToEnd } from '../../work.js';
import type { Algorithm } from './algorithm.js';
import { describe } from './describe.js';
import type { Loaded } from './load.js';
import type { Recorder } from './recorder.js';
import type { Refutation } from './refutation.js';
import { refuting } from './refute.js';
import type { Replay } from './replay.js';
import { replaying } from './replay.js';
import type { Task, TaskResult } from './task.js';
import { stopped } from './task.js';

/**
 * Judges a loaded algorithm in the thread in which its module ran. A judge whose own tools were
 * changed cannot be believed; `changedBuiltIn` names such a tool.
 */
export function judge(
  it: Loaded,
  job: Task['job'],
  recorder: Recorder,
  changedBuiltIn: () => string | undefined,
): TaskResult {
  const verdict = changedFault(changedBuiltIn()) ?? judgeLoaded(it, job, recorder);
  return changedFault(changedBuiltIn()) ?? verdict;
}

/** Does a job in this thread, in steps. */
export function performing(
  algorithm: Algorithm,
  job: Task['job'],
  recorder?: Recorder,
): Work<Refutation | Replay> {
  return job.kind === 'refute'
    ? refuting(algorithm, job.setting, recorder)
    : replaying(algorithm, job.execution, job.setting, recorder);
}

function judgeLoaded(it: Loaded, job: Task['job'], recorder: Recorder): TaskResult {
  if (it.kind === 'faulty') return it;
  try {
    return runToEnd(performing(it.algorithm, job, recorder));
  } catch (error) {
    // We throw errors only: whatever else comes here was thrown by a trap of the algorithm.
    if (types.isNativeError(error)) return { kind: 'bug', error: inspect(error) };
    return stopped('algorithm.exited', recorder, describe(error));
  }
}

function changedFault(name: string | undefined): TaskResult | undefined {
  return name === undefined
    ? undefined
    : { kind: 'faulty', fault: { code: 'algorithm.built-in-changed', name } };
}
