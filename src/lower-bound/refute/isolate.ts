import type { Execution } from '../../kernel/model/execution.js';
import { modelFault } from '../../kernel/model/model.js';
import { bundled } from './bundled.js';
import type { Limits } from './limits.js';
import type { Refutation } from './refutation.js';
import type { Request } from './refute.js';
import type { Replay, ReplaySetting } from './replay.js';
import { performIfSmall } from './small-task.js';
import type { Task, TaskResult } from './task.js';
import { largestModel } from './task.js';

/**
 * `refute` for the algorithm that `reference` names, in a process of its own. A counterexample is
 * confirmed before it is answered.
 */
export async function refuteIsolated(
  reference: string,
  directory: string,
  request: Request,
  limits: Limits,
): Promise<Refutation> {
  const job = { kind: 'refute', request } as const;
  return (await performIsolatedTask({ reference, directory, job }, limits)) as Refutation;
}

/** `replay` for the algorithm that `reference` names, in a process of its own. */
export async function replayIsolated(
  reference: string,
  directory: string,
  { execution, ...run }: ReplaySetting & { readonly execution: Execution },
  limits: Limits,
): Promise<Replay> {
  const setting = { ...run, n: execution.inputs.length };
  const job = { kind: 'replay', execution, setting } as const;
  return (await performIsolatedTask({ reference, directory, job }, limits)) as Replay;
}

/** Either of the two. */
export async function performIsolatedTask(
  task: Task,
  limits: Limits,
): Promise<Exclude<TaskResult, { kind: 'bug' }>> {
  const fault = modelFault(largestModel(task.job));
  if (fault) return { kind: 'no-model', fault };
  limits.signal?.throwIfAborted();
  const known = bundled.get(task.reference);
  const small = known && performIfSmall(known, task.job, limits);
  if (small) return small;
  const { performInProcess } = await import('./own-process.js');
  const answer = await performInProcess({ ...task, isBundled: known !== undefined }, limits);
  if (answer.kind === 'bug') throw new Error(answer.error);
  return answer;
}
