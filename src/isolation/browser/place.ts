/** The worker's start-up data: the files by path, and its script. */
export const place = { files: new Map<string, Uint8Array>(), script: '' };

/** File access for the algorithm loader, which uses absolute paths. */
export function existsSync(path: string): boolean {
  return place.files.has(path);
}
