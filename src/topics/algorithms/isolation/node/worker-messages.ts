import type { MessagePort } from 'node:worker_threads';
import type { Limits } from '../../algorithm/limits.js';
import type { PlanProgress } from '../../algorithm/plan-progress.js';
import type { Task, TaskResult } from '../job/task.js';
import type { Translations } from '../load/modules.js';

/**
 * The thread's start-up data. `cells` is the recorder's shared memory. The thread reports through
 * `port`, which it hides before loading the module.
 */
export interface WorkerInput {
  readonly task: Task;
  readonly limits: Pick<Limits, 'timeout' | 'memory'>;
  readonly cells: Int32Array;
  readonly port: MessagePort;
  readonly translations: Translations;
}

/** The broadcast channel for `FileAccess` reports, which come from several threads. */
export const FILE_CHANNEL = 'sameview-files';

/** A message from the thread. `written` means that the module's output has been flushed. */
export type ThreadMessage =
  | { readonly kind: 'translated'; readonly translations: Translations }
  | { readonly kind: 'plan'; readonly plan: PlanProgress }
  | { readonly kind: 'answer'; readonly answer: TaskResult }
  | { readonly kind: 'written' };
