import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { isFile } from './modules.js';

/** A module, and which of its exports is meant; undefined where none is named. */
export interface Reference {
  /** A file, as it was written, or a package. */
  readonly path: string;
  readonly name: string | undefined;
}

/**
 * Takes apart what names an algorithm: `./mine.ts`, `their-package`, or the URL of a file, each
 * with or without `#export`. Where there is a file `./a#1.ts`, its `#` belongs to its name; in a
 * URL such a `#` is written %23.
 * @throws where the URL of a file names no file
 */
export function readReference(reference: string, directory: string): Reference {
  if (/^file:/i.test(reference)) {
    const url = new URL(reference);
    const name = decodeURIComponent(url.hash.slice(1));
    return { path: fileURLToPath(url), name: name === '' ? undefined : name };
  }
  if (isFile(reference) && existsSync(resolve(directory, reference)))
    return { path: reference, name: undefined };
  const [, path = reference, name] = /^(.*?)(?:#([^#/\\]+))?$/s.exec(reference) ?? [];
  return { path, name };
}

/** The file or package alone, for a person or a report; what cannot be read is left as it is. */
export function sourceOf(reference: string, directory: string): string {
  try {
    return readReference(reference, directory).path;
  } catch {
    return reference;
  }
}
