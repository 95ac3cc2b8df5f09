import type { Execution } from '../../../kernel/model/execution.js';
import type { FileAccess } from '../algorithm/limits.js';
import type { ReplaySetting } from '../analyses/replay.js';

// The framework also serves the commands for the proof, which know nothing about algorithms.
declare module '../../../commands/framework/host/context.js' {
  interface System {
    readonly developerTools?: DeveloperTools | undefined;
    /** Set under `--watch`, which needs to know the files that an algorithm uses. */
    readonly onFileAccess?: ((access: FileAccess) => void) | undefined;
  }
}

/** Tools for algorithm authors that are only available in a terminal. */
export interface DeveloperTools {
  /** Runs the command now and whenever a file that it uses changes, until interrupted. */
  watch(reference: string): Promise<never>;
  /** Runs one execution under a debugger. Does nothing if it cannot be run. */
  inspect(
    reference: string,
    execution: Execution,
    setting: ReplaySetting,
    port: number,
  ): Promise<void>;
}
