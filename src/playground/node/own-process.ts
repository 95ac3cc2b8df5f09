import { performConfirmed } from '../../lower-bound/refute/confirm.js';
import type { Limits } from '../../lower-bound/refute/limits.js';
import type { Task, TaskResult } from '../../lower-bound/refute/task.js';
import { performInThread } from './own-thread.js';

/** A page has no processes: a worker does the task, and others confirm what it found. */
export async function performInProcess(task: Task, limits: Limits): Promise<TaskResult> {
  return performConfirmed(task, limits, performInThread);
}
