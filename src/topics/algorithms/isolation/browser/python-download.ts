import { listenToWorkers, PYTHON_FILES, type PythonAssets } from './python-assets.js';

let download: Promise<PythonAssets> | undefined;

const kept: unknown[] = [];

/** The latest caller's function for progress. */
let listener: (bytes: number) => void;

/**
 * Downloads Python from the site, once. Every run starts new interpreters, so the files stay in
 * memory, where they do not depend on the host's cache headers and media types.
 * @throws if a file is unavailable. The next call then tries again
 */
export function downloadPython(onProgress: (bytes: number) => void): Promise<PythonAssets> {
  listener = onProgress;
  download ??= downloadAll().catch((error: unknown) => {
    download = undefined;
    throw error;
  });
  return download;
}

async function downloadAll(): Promise<PythonAssets> {
  let bytes = 0;
  const onChunk = ({ length }: Uint8Array): void => {
    bytes += length;
    listener(bytes);
  };
  const entries = Object.entries(PYTHON_FILES).map(async ([key, file]) => [
    key,
    await blobUrlOf(file, onChunk),
  ]);
  const urls: PythonAssets['urls'] = Object.fromEntries(await Promise.all(entries));
  // While a compiled module exists, the browser shares its optimised code with every worker.
  const compiled = await WebAssembly.compileStreaming(fetch(urls.wasm)).catch(() => undefined);
  kept.push(compiled);
  const assets = { urls, snapshots: new Map(), seeds: [0] };
  listenToWorkers(assets);
  return assets;
}

async function blobUrlOf(file: string, onChunk: (chunk: Uint8Array) => void): Promise<string> {
  const response = await fetch(`python/${file}`);
  if (!response.ok) throw new Error(`python/${file}: HTTP status ${response.status}`);
  const chunks: Uint8Array<ArrayBuffer>[] = [];
  const reader = response.body!.getReader();
  for (let next = await reader.read(); !next.done; next = await reader.read()) {
    chunks.push(next.value);
    onChunk(next.value);
  }
  // Browsers check the media type only for WebAssembly and for scripts.
  const type = file.endsWith('.wasm') ? 'application/wasm' : 'text/javascript';
  return URL.createObjectURL(new Blob(chunks, { type }));
}
