import type { Algorithm } from '../../algorithm/algorithm.js';
import type { ExternalOptions } from '../external/options.js';
import type { PythonAssets } from './python-assets.js';

interface WorkerContext {
  /** The files by path. */
  files: ReadonlyMap<string, Uint8Array>;
  /** The worker's own script. */
  script: string;
  /** Set if this worker can start workers that run Python. */
  python?: PythonAssets | undefined;
  /** Set if this worker runs Python itself. See `with-python.ts`. */
  loadPython?: (reference: string, directory: string, options: ExternalOptions) => Algorithm;
}

/** The worker's start-up data. */
export const workerContext: WorkerContext = { files: new Map(), script: '' };

/** File access for the algorithm loader, which uses absolute paths. */
export function existsSync(path: string): boolean {
  return workerContext.files.has(path);
}
