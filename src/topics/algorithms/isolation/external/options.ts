import type { FileAccess } from '../../algorithm/limits.js';

/** How to run an algorithm that is written in another language. */
export interface ExternalOptions {
  /** Time limit in milliseconds for each call, and for starting the program. */
  readonly timeout: number;
  /** Memory limit in MiB. */
  readonly memory: number;
  /** A size that the algorithm will be run with, for the first command to a program. */
  readonly size: { readonly n: number; readonly f: number };
  /** The Python interpreter. By default it is searched for. */
  readonly python?: string | undefined;
  /** Python's `PYTHONHASHSEED`. The default is 0. */
  readonly hashSeed?: number | undefined;
  /** Set if the algorithm is searched under supervision, which confirms every counterexample. */
  readonly isSearch?: boolean;
  readonly onFileAccess?: ((access: FileAccess) => void) | undefined;
  /** Tells the supervisor that this thread is waiting for the program, within the time limit. */
  readonly keepAlive?: () => void;
}

export const DEFAULT_OPTIONS: ExternalOptions = {
  timeout: 10_000,
  memory: 1024,
  size: { n: 4, f: 1 },
};
