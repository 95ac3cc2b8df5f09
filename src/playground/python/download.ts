import { PYTHON_FILES, type PythonAssets } from '../../isolation/browser/python-assets.js';

let download: Promise<PythonAssets> | undefined;

/**
 * Downloads Python from the site, once. Every run starts new interpreters, so the files stay in
 * memory, where they do not depend on the host's cache headers and media types.
 * @throws if a file is unavailable. The next call then tries again
 */
export function downloadPython(): Promise<PythonAssets> {
  download ??= Promise.all(
    Object.entries(PYTHON_FILES).map(async ([key, file]) => [key, await blobUrlOf(file)]),
  ).then(Object.fromEntries, (error: unknown) => {
    download = undefined;
    throw error;
  });
  return download;
}

async function blobUrlOf(file: string): Promise<string> {
  const response = await fetch(`python/${file}`);
  if (!response.ok) throw new Error(`python/${file}: HTTP status ${response.status}`);
  // Browsers check the media type only for WebAssembly and for scripts.
  const type = file.endsWith('.wasm') ? 'application/wasm' : 'text/javascript';
  return URL.createObjectURL(new Blob([await response.blob()], { type }));
}
