import { isAbsolute } from 'node:path';

/** What a module exports, by name. */
export type Exports = Readonly<Record<string, unknown>>;

/** A cache from TypeScript sources to their JavaScript translations. */
export type Translations = Map<string, string>;

/** A bare word is a package name, unless it has the extension of a source file. */
export function isFile(path: string): boolean {
  return /^\.\.?[/\\]|\.[cm]?[jt]sx?$/.test(path) || isAbsolute(path);
}

/** Matches `sameview` and its subpaths. */
export function isSameview(name: string): boolean {
  return /^sameview(\/|$)/.test(name);
}
