import type { PlanProgress } from './plan-progress.js';

/**
 * The progress of a search. It either runs executions one by one or explores merged states, and
 * `unit` says which it is doing now.
 */
export interface SearchProgress {
  readonly executions: number;
  readonly states: number;
  readonly unit: 'executions' | 'states';
  /** The round that an exhaustive search is in, and the number of rounds. */
  readonly round?: { readonly now: number; readonly of: number };
  /** Grows with every small unit of work, even while no execution or state is begun. */
  readonly steps?: number;
  /** The executions of the latest stage that runs them one by one. */
  readonly tried?: number;
  /** How much of `round` is done, from 0 to 1. */
  readonly share?: number;
  /** The stages of `refute`, once the first has started. */
  readonly plan?: PlanProgress;
  /** Whether a violation was found, so that only shrinking and confirmation remain. */
  readonly isFound: boolean;
}

/** A use of a path, which need not exist. Looking for a file counts as reading it. */
export interface FileAccess {
  readonly kind: 'read' | 'list' | 'write';
  readonly path: string;
}

/**
 * Resource limits and callbacks for user code. The code runs in a separate process so that it can
 * be stopped, but it is not sandboxed.
 */
export interface Limits {
  /** Time limit in milliseconds for each execution, and for loading. */
  readonly timeout: number;
  /** Memory limit in MiB, including memory outside the heap. */
  readonly memory: number;
  /** The interpreter for a Python file. Default: the active environment's, or one on the PATH. */
  readonly python?: string | undefined;
  /**
   * Replaces the algorithm's own properties, checks and declared messages with the `properties` and
   * `byzantineMessages` that the module `file` exports, or with none.
   */
  readonly rules?: { readonly file?: string | undefined } | undefined;
  /** The working directory of the code. Default: that of this process. */
  readonly workingDirectory?: string | undefined;
  /** Receives whatever the code prints. */
  readonly log?: (text: string) => void;
  /** Called periodically with the progress so far. */
  readonly progress?: (progress: SearchProgress) => void;
  /** Receives the paths that a module or a Python file uses, and those of its imports. @internal */
  readonly onFileAccess?: ((access: FileAccess) => void) | undefined;
  /** Aborts the search. The promise then rejects with the signal's reason. */
  readonly signal?: AbortSignal;
}
