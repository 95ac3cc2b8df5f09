/*
 * What a file's name and text suggest before it is run. A wrong guess here can cause a review or
 * one more test, but the grade of an answer comes from running it.
 */

import { type NamedFile, SOURCE_FILE, TEST_FILE } from '../submissions/submission.js';

const ARCHIVE = /\.(?:zip|tar|t?gz|bz2|xz|7z|rar|jar|zst)$/i;

/** Reports often quote the algorithm, but are not meant to be run. */
export const DOCUMENT =
  /\.(?:md|rst|tex|log|pdf|docx?|odt|rtf|pptx?|xlsx?|png|jpe?g|gif|svg|heic|webp|mp4|mov)$/i;

/** False if a file is clearly not an algorithm: a report, a test, a helper or data. */
export function mayBeAlgorithm({ name }: NamedFile, text: string): boolean {
  if (ARCHIVE.test(name)) return true;
  if (DOCUMENT.test(name)) return false;
  const defined = definitionsIn(name, text);
  // A short file can import an algorithm, and replace one of its functions.
  const mayExtend = SOURCE_FILE.test(name) && !TEST_FILE.test(name);
  return mayExtend ? defined.size > 0 : defined.has('receive') && defined.has('decide');
}

/** Which functions of an algorithm a text seems to define. A call of a method does not count. */
function definitionsIn(name: string, text: string): ReadonlySet<string> {
  const definition = /\.py$/i.test(name)
    ? /\bdef (rounds|send|receive|decide)\b/g
    : /(?<![.\w])(rounds|send|receive|decide)[ \t]{0,9}[(:=,}<]/g;
  return new Set(Array.from(text.matchAll(definition), ([, found]) => found!));
}

/**
 * The source file that imports sameview's bundled algorithms, among `main` and the files that it
 * seems to import.
 * @param sources the text of each source file, by path
 */
export function importerOfBundled(
  main: string,
  sources: ReadonlyMap<string, string>,
): string | undefined {
  const reached = new Set([main]);
  for (const path of reached) {
    const text = path.endsWith('.py') ? '' : sources.get(path)!;
    if (/['"`]sameview[/'"`]/.test(text) && BUNDLED.test(text.replace(/^\s*(\/\/|\/?\*).*/gm, '')))
      return path;
    const imported = new Set(text.match(/(?<=['"`])\.[^'"`\n]{0,200}/g)?.map(moduleName));
    for (const other of sources.keys()) if (imported.has(moduleName(other))) reached.add(other);
  }
  return undefined;
}

const BUNDLED = /\b(?:bundled|loadAlgorithm|loadForDebugger)\b/;

function moduleName(path: string): string {
  return path
    .replace(SOURCE_FILE, '')
    .replace(/\/(?:index)?$/, '')
    .split('/')
    .at(-1)!;
}
