import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import type { Context } from '../../../commands/framework/host/context.js';
import { ignoreSystemError, reasonOf, unreadable } from '../../../commands/framework/host/files.js';
import { accountFor, type FileAccount } from '../../../commands/framework/input/folder-account.js';
import { type FolderContents, walkFolder } from '../../../commands/framework/input/walk.js';
import type { SkippedFile } from '../../../report/skipped-files.js';
import { fieldsOf } from '../../../scenario/format/expectation.js';
import { MANIFEST } from '../../../scenario/format/file-names.js';
import { locate } from '../../../scenario/location.js';
import type { FoundFile } from '../../../scenario/plan/found.js';
import { visible } from '../../../support/text/escape.js';
import { jsonIn } from '../../../support/text/json.js';
import { IgnoredFolders, submodulesAmong } from './git.js';
import { readArgumentFile, readDiscoveredFile } from './read.js';

/**
 * Finds and reads whatever matters to `scenarios` in and below a folder, sorted by path. Any other
 * path stands for itself.
 * @throws CommandError if a folder cannot be read
 */
export async function search(context: Context, root: string): Promise<readonly FoundFile[]> {
  const status = await context.files.status(root).catch((error: unknown) => {
    throw unreadable(root, reasonOf(error));
  });
  if (status.kind !== 'folder') {
    return [await readArgumentFile(context, root)];
  }

  const contents = await walk(context, root);
  // A folder that is called scenario.json is an invalid scenario.
  const misnamedFolders: readonly FileAccount[] = contents.subfolders
    .filter((path) => basename(path) === MANIFEST)
    .map((path) => ({ path, kind: 'scenario' }));

  const found: FoundFile[] = [];
  for (const account of [...misnamedFolders, ...(await accountFor(context, contents.files))]) {
    if (account.isForm) {
      found.push(skippedFile(account.path, 'answer-form'));
    } else {
      found.push(...(await readDiscoveredFile(context, account, root)));
    }
  }
  found.push(...contents.passedOver, ...emptyFoldersIn(root, contents));
  return found.sort((a, b) => (a.path < b.path ? -1 : 1));
}

function skippedFile(file: string, reason: SkippedFile['reason']): FoundFile {
  const skipped = { file, reason, holdsProof: false };
  return { ...locate(file), origin: 'search', kind: 'skipped', skipped };
}

interface WalkedFolder extends FolderContents {
  /** The clones of sameview and the folders that Git ignores, none of which was entered. */
  readonly passedOver: readonly FoundFile[];
}

async function walk(context: Context, root: string): Promise<WalkedFolder> {
  const ignoredByGit = new IgnoredFolders(root);
  const passedOver: FoundFile[] = [];

  const contents = await walkFolder(context.files, root, (name, path, realParent) => {
    const isIgnored = ignoredByGit.has(realParent, name) && !isUsualFolder(path);
    const isSkipped = isIgnored || isCloneOfSameview(path);
    if (isSkipped) {
      passedOver.push(skippedFile(path, isIgnored ? 'ignored-folder' : 'clone'));
    }
    return isSkipped;
  });

  for (const { repository, reason } of ignoredByGit.failures) {
    const message = `Git cannot say what ${repository} ignores, so no folder is skipped as ignored`;
    await context.note(`note: ${visible(`${message} (${reason})`)}\n`);
  }
  const [failure] = contents.unreadableFolders;
  if (failure) {
    throw unreadable(failure.path, failure.reason);
  }
  return { ...contents, passedOver };
}

/** Lists the empty folders. The root counts only if it is a submodule that is not checked out. */
function emptyFoldersIn(root: string, contents: FolderContents): readonly FoundFile[] {
  const below = contents.emptyFolders
    .map(({ path }) => path)
    .filter((it) => basename(it) !== MANIFEST);
  const isRootEmpty = readdirSync(root).length === 0;
  const submodules = submodulesAmong(isRootEmpty ? [root] : below);
  const others = below.filter((folder) => !submodules.includes(folder));
  return [
    ...submodules.map((folder) => skippedFile(folder, 'submodule')),
    ...others.map((folder) => skippedFile(folder, 'empty-folder')),
  ];
}

/** The folders that `scenarios` searches even if Git ignores them. */
const USUAL_FOLDERS: readonly string[] = ['./scenarios', './checks'];

function isUsualFolder(path: string): boolean {
  return USUAL_FOLDERS.some((folder) => resolve(folder) === resolve(path));
}

/** Whether a folder is sameview's own package, whose false proofs are those of its tests. */
export function isCloneOfSameview(folder: string): boolean {
  const path = join(folder, 'package.json');
  if (!existsSync(path)) {
    return false;
  }

  try {
    const { name, bin } = fieldsOf(jsonIn(readFileSync(path, 'utf8')));
    return name === 'sameview' && 'sameview' in fieldsOf(bin);
  } catch (error) {
    // The search reports a file that cannot be read.
    return ignoreSystemError(error) ?? false;
  }
}
