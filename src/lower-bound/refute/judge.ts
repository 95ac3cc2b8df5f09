import { inspect, types } from 'node:util';
import { describe } from './describe.js';
import type { Loaded } from './load.js';
import type { Recorder } from './recorder.js';
import { refute } from './refute.js';
import { replay } from './replay.js';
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

function judgeLoaded(it: Loaded, job: Task['job'], recorder: Recorder): TaskResult {
  if (it.kind === 'faulty') return it;
  try {
    if (job.kind === 'refute') return refute(it.algorithm, job.request, recorder);
    return replay(it.algorithm, job.execution, job.setting, recorder);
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
