import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { commandOf, isFile } from './modules.js';

/** A module and the selected export, which is undefined if none is named. */
export interface Reference {
  /** A file path as the user wrote it, or a package name. */
  readonly path: string;
  readonly name: string | undefined;
}

/**
 * Parses an algorithm reference: `./mine.ts`, `their-package` or a file URL, each with an optional
 * `#export`. If a file such as `./a#1.ts` exists, the `#` is part of its name. In a URL, write that
 * `#` as %23.
 * @throws if a file URL is not a valid path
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

/** The file, package or command in a reference, for display. An invalid one is returned as is. */
export function sourceOf(reference: string, directory: string): string {
  try {
    return commandOf(reference) ?? readReference(reference, directory).path;
  } catch {
    return reference;
  }
}
