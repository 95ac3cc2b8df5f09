/** The files in the site's `python/` folder. `tools/site/python.ts` writes them. */
export const PYTHON_FILES = {
  /** The script for the workers that run Python. */
  worker: 'worker.js',
  loader: 'pyodide.mjs',
  runtime: 'pyodide.asm.mjs',
  wasm: 'pyodide.asm.wasm',
  lock: 'pyodide-lock.json',
  /** The standard library and the driver. */
  library: 'python_stdlib.zip',
} as const;

/** A blob URL for each of these files, which the page has downloaded. */
export type PythonAssets = Readonly<Record<keyof typeof PYTHON_FILES, string>>;
