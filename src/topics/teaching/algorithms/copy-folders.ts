import type { NamedFile } from '../submissions/submission.js';

/**
 * How many folders for builds or backups, such as `dist` or `src_old`, a file lies in. Compare it
 * with that of the other files, because a folder such as `Archive` may hold the whole submission.
 */
export function copyFolderCount({ place }: NamedFile): number {
  const folders = place.split('/').slice(0, -1);
  return folders.filter(isCopyFolder).length;
}

const COPY_WORDS: ReadonlySet<string> = new Set([
  ...['dist', 'build', 'built', 'lib', 'out', 'output', 'target', 'compiled'],
  ...['old', 'older', 'backup', 'backups', 'bak', 'copy', 'archive', 'previous', 'tmp', 'temp'],
]);

function isCopyFolder(name: string): boolean {
  const words = name.split(/[^a-zA-Z]+|(?<=[a-z])(?=[A-Z])/);
  return words.some((word) => COPY_WORDS.has(word.toLowerCase()));
}
