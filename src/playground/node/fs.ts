import { place } from './place.js';

/** For the loader of algorithms, which asks with absolute paths. */
export function existsSync(path: string): boolean {
  return place.files.has(path);
}
