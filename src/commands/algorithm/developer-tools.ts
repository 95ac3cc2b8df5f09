import type { Execution } from '../../kernel/model/execution.js';
import type { ReplaySetting } from '../../refute/replay.js';

/** What only a shell can do for the author of an algorithm. */
export interface DeveloperTools {
  /** Answers this command line now and after each change of the module, until it is interrupted. */
  watch(reference: string): Promise<never>;
  /** Runs one execution under a debugger. Does nothing if it cannot be run. */
  inspect(
    reference: string,
    execution: Execution,
    setting: ReplaySetting,
    port: number,
  ): Promise<void>;
}
