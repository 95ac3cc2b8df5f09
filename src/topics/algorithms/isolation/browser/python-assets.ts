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

/** What it takes to start Python. */
export interface PythonAssets {
  /** A blob URL for each of these files, which the page has downloaded. */
  readonly urls: Readonly<Record<keyof typeof PYTHON_FILES, string>>;
  /** By hash seed, the memory of an interpreter that has started and has run no user code. */
  readonly snapshots: Map<number, Blob>;
  /** The hash seed of each interpreter that the last search needed, and so the next may need. */
  seeds: readonly number[];
}

/** The message on which a spare worker starts the interpreters for `seeds`. */
export interface PythonPreparation {
  readonly prepare: PythonAssets;
}

export function pythonWorker({ urls }: PythonAssets): Worker {
  return new Worker(urls.worker, { type: 'module' });
}

/** What a worker has learnt that speeds up later runs. */
type PythonNews = { readonly snapshot: readonly [number, Blob] } | Pick<PythonAssets, 'seeds'>;

/** Tells the page, from a worker at any depth. The channel's name is unique to the page. */
export function tellPage({ urls }: PythonAssets, news: PythonNews): void {
  new BroadcastChannel(urls.worker).postMessage(news);
}

/** Keeps the page's assets up to date with what its workers tell it. */
export function listenToWorkers(assets: PythonAssets): void {
  new BroadcastChannel(assets.urls.worker).onmessage = ({ data }: MessageEvent<PythonNews>) => {
    if ('seeds' in data) assets.seeds = data.seeds;
    else assets.snapshots.set(...data.snapshot);
  };
}
