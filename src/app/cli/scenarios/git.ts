import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { portablePath, realPathOf, withFoldersAbove } from '../../../scenario/location.js';
import { groupBy } from '../../../support/collections/groups.js';

/* Asks Git about the repository that a path is in. Nothing counts as ignored unless Git says so. */

/** Git has been asked about a repository, but has not answered. */
export interface GitFailure {
  /** The absolute path of the repository's top folder. */
  readonly repository: string;
  readonly reason: string;
}

/** Says which folders in and below a root Git ignores, and tracks nothing in. */
export class IgnoredFolders {
  readonly failures: GitFailure[] = [];
  readonly #root: string;
  /** The real paths of the ignored folders below each folder whose subfolders were asked about. */
  readonly #byFolder = new Map<string, ReadonlySet<string>>();

  constructor(root: string) {
    this.#root = realpathSync.native(root);
  }

  /** @param parent the real path of the folder that has an entry with this name */
  has(parent: string, name: string): boolean {
    return this.#below(parent).has(join(parent, name));
  }

  /** Git is asked once about the root, and once about each submodule or other repository. */
  #below(folder: string): ReadonlySet<string> {
    let ignored = this.#byFolder.get(folder);
    if (ignored === undefined) {
      const isAsked = folder === this.#root || isRepository(folder) || dirname(folder) === folder;
      ignored = isAsked ? this.#ask(folder) : this.#below(dirname(folder));
      this.#byFolder.set(folder, ignored);
    }
    return ignored;
  }

  #ask(folder: string): ReadonlySet<string> {
    const repository = repositoryOf(folder);
    if (repository === undefined) {
      return new Set();
    }

    const answer = ignoredFoldersBelow(folder, repository);
    if ('reason' in answer) {
      this.failures.push({ repository, reason: answer.reason });
      return new Set();
    }
    return new Set(answer.paths.map((path) => join(folder, path)));
  }
}

/** Whether a file is untracked, and the repository that it is in ignores it. */
export function isIgnoredByGit(path: string): boolean {
  // The file's folder need not exist yet.
  const folder = realPathOf(dirname(path));
  const repository = repositoryOf(folder);
  if (repository === undefined) {
    return false;
  }
  const file = portablePath(repository, join(folder, basename(path)));
  const answer = askGit(repository, ['check-ignore', '--stdin'], [file]);
  return 'paths' in answer && answer.paths.length > 0;
}

/** Returns those of these empty folders that are submodules, which are then not checked out. */
export function submodulesAmong(emptyFolders: readonly string[]): readonly string[] {
  const byRepository = groupBy(emptyFolders, (folder) => repositoryOf(realpathSync.native(folder)));
  return [...byRepository].flatMap(([repository, folders]) => {
    const submodules = new Set(repository === undefined ? [] : submodulesOf(repository));
    return folders.filter((folder) => submodules.has(realpathSync.native(folder)));
  });
}

/** Matches the entry of a submodule in Git's index, and captures its path. */
const SUBMODULE_ENTRY = /^160000 [^\t]*\t(.*)$/s;

function submodulesOf(repository: string): readonly string[] {
  const answer = askGit(repository, ['ls-files', '--stage']);
  const entries = 'paths' in answer ? answer.paths : [];
  return entries
    .flatMap((entry) => SUBMODULE_ENTRY.exec(entry)?.[1] ?? [])
    .map((path) => join(repository, path));
}

/** There are none if Git ignores the folder itself, which the user has asked for all the same. */
function ignoredFoldersBelow(folder: string, repository: string): GitAnswer {
  const whichAreIgnored = (paths: readonly string[]): GitAnswer =>
    askGit(folder, ['check-ignore', '--no-index', '--stdin'], paths);

  // The pattern `*` matches even the top of a repository, which nothing can exclude.
  const itself = folder === repository ? { paths: [] } : whichAreIgnored(['.']);
  if ('reason' in itself) {
    return itself;
  }
  if (itself.paths.length > 0) {
    return { paths: [] };
  }

  const command = ['ls-files', '--others', '--ignored', '--exclude-standard', '--directory'];
  const untracked = askGit(folder, command);
  if ('reason' in untracked) {
    return untracked;
  }

  // That list also has the folders in which Git merely ignores every single file.
  const folders = untracked.paths.flatMap((path) => (path.endsWith('/') ? path.slice(0, -1) : []));
  return folders.length === 0 ? { paths: [] } : whichAreIgnored(folders);
}

function repositoryOf(folder: string): string | undefined {
  return withFoldersAbove(folder).find(isRepository);
}

/** In a submodule or a linked worktree, `.git` is a file. */
function isRepository(folder: string): boolean {
  return existsSync(join(folder, '.git'));
}

type GitAnswer = { readonly paths: readonly string[] } | { readonly reason: string };

/** Git sets these for a hook. They would apply that hook's repository to every folder. */
const REPOSITORY_VARIABLE =
  /^GIT_(?:DIR|COMMON_DIR|(?:IMPLICIT_)?WORK_TREE|INDEX_FILE|PREFIX|OBJECT_DIRECTORY)$/i;

/** Some hooks set these. They change how Git reads a path, and `check-ignore` rejects them. */
const PATHSPEC_VARIABLE = /^GIT_(?:LITERAL|GLOB|NOGLOB|ICASE)_PATHSPECS$/i;

/** `check-ignore` exits with 1 if it lists no path, and Git exits with more on any error. */
const MAX_SUCCESS_STATUS = 1;

/** Runs a command of Git that lists paths, and passes it these on standard input. */
function askGit(
  folder: string,
  command: readonly string[],
  paths: readonly string[] = [],
): GitAnswer {
  // A repository's own configuration could name a program as its file monitor.
  const words = ['-C', resolve(folder), '-c', 'core.fsmonitor=', ...command, '-z'];
  const variables = Object.entries(process.env).filter(
    ([name]) => !REPOSITORY_VARIABLE.test(name) && !PATHSPEC_VARIABLE.test(name),
  );
  const { status, stdout, stderr, error } = spawnSync('git', words, {
    input: paths.map((path) => `./${path}\0`).join(''),
    env: Object.fromEntries(variables),
    encoding: 'utf8',
    maxBuffer: Infinity,
  });

  if (status !== null && status <= MAX_SUCCESS_STATUS) {
    return { paths: stdout.split('\0').filter(Boolean) };
  }
  const [firstLine] = (stderr ?? '').split('\n');
  return { reason: firstLine || (error ? 'the program git cannot be run' : 'git was stopped') };
}
