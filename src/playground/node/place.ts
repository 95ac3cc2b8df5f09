/** What the worker of an algorithm is started with: the files by their paths, and its script. */
export const place = { files: new Map<string, Uint8Array>(), script: '' };
