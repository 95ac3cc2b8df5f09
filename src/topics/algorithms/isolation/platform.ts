import type { Algorithm } from '../algorithm/algorithm.js';
import type { Limits } from '../algorithm/limits.js';
import type { ExternalOptions } from './external/options.js';
import type { Task, TaskResult } from './job/task.js';
import type { Exports, Translations } from './load/modules.js';

/**
 * Everything about running user code that differs between Node and a browser. Import it from
 * `#platform`, which package.json maps to `node/platform.ts` or `browser/platform.ts`.
 */
export interface Platform {
  /**
   * Runs a user's module: a JavaScript or TypeScript file, or a package.
   * @param directory where the lookup starts
   * @throws whatever the module throws, or an error for a missing import
   */
  importModule(path: string, directory: string, translations: Translations): Promise<Exports>;
  /** Resolves and translates modules the way `importModule` does for `id`, without running them. */
  moduleReader(id: string, directory: string): ModuleReader;
  /** Performs a task where it can be stopped at any time, and confirms any counterexample. */
  performSupervised(task: Task, limits: Limits): Promise<TaskResult>;
  /**
   * Returns a function that runs the module and its local imports afresh on every call. Missing on
   * platforms that cannot detect module state, because only such modules need it.
   */
  instantiator?(path: string, directory: string): () => Exports;
  /**
   * Starts a Python file or a program.
   * @throws AlgorithmFaultError, also if this platform cannot run it
   */
  loadExternal(reference: string, directory: string, options: ExternalOptions): Promise<Algorithm>;
}

/** Both methods throw if the module is missing or invalid. */
export interface ModuleReader {
  find(name: string, from: string): string;
  toCommonJs(file: string): string;
}
