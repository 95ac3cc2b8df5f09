/** What the worker of an algorithm is started with: the files by their paths, and its script. */
export const place = { files: new Map<string, Uint8Array>(), script: '' };

/** For the loader of algorithms, which asks with absolute paths. */
export function existsSync(path: string): boolean {
  return place.files.has(path);
}
