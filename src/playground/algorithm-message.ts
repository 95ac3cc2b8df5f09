import type { SearchProgress } from '../lower-bound/refute/limits.js';
import type { CurrentCall } from '../lower-bound/refute/recorder.js';
import type { Task, TaskResult } from '../lower-bound/refute/task.js';

/** What the worker of an algorithm is told, with all files that the module may import. */
export interface AlgorithmInput {
  readonly task: Task;
  readonly files: Map<string, Uint8Array>;
}

/** What it says. `started`: our own code is there; `begun`: it does something new. */
export type AlgorithmMessage =
  | { readonly kind: 'started' }
  | {
      readonly kind: 'begun';
      readonly begun: SearchProgress;
      readonly current: CurrentCall | undefined;
    }
  | { readonly kind: 'printed'; readonly text: string }
  | { readonly kind: 'answer'; readonly answer: TaskResult };
