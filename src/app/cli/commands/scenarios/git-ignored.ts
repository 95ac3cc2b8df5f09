import { spawnSync } from 'node:child_process';
import { join } from 'node:path';

/**
 * Returns the folders below `root` that Git ignores, and in which it tracks nothing. There are none
 * if Git cannot say, or if it ignores `root` itself, which the user has asked for all the same.
 */
export function foldersIgnoredByGit(root: string): ReadonlySet<string> {
  const untracked = ['ls-files', '--others', '--ignored', '--exclude-standard', '--directory'];
  const candidates = askGit(root, untracked)
    .filter((path) => path.endsWith('/'))
    .map((path) => path.slice(0, -1));
  if (candidates.length === 0) {
    return new Set();
  }

  // That list also has the folders in which Git merely ignores every single file.
  const ignored = askGit(root, ['check-ignore', '--no-index', '--stdin'], ['.', ...candidates]);
  return new Set(ignored.includes('./.') ? [] : ignored.map((path) => join(root, path)));
}

/** Runs a command of Git that lists paths. The list is empty if the command fails. */
function askGit(
  folder: string,
  command: readonly string[],
  paths: readonly string[] = [],
): readonly string[] {
  // A repository's own configuration could name a program as its file monitor.
  const words = ['-C', folder, '-c', 'core.fsmonitor=', ...command, '-z'];
  const input = paths.map((path) => `./${path}\0`).join('');
  const { status, stdout } = spawnSync('git', words, {
    input,
    encoding: 'utf8',
    maxBuffer: Infinity,
  });
  return status === 0 ? stdout.split('\0').filter(Boolean) : [];
}
