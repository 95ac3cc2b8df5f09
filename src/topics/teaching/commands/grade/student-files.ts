import { join } from 'node:path';
import {
  exists,
  type Files,
  type FolderEntry,
  reasonOf,
  unwritable,
} from '../../../../commands/framework/host/files.js';
import { foldCase } from '../../class/student.js';

/**
 * Returns the paths of per-student files in a folder, which need not exist yet.
 * @throws CommandError if one of them is a symbolic link
 */
export async function pathsIn(
  files: Files,
  folder: string,
  names: readonly string[],
): Promise<readonly string[]> {
  const entries = await entriesOfOutputFolder(files, folder);
  const links = new Set(entries.filter((it) => it.kind === 'link').map((it) => foldCase(it.name)));
  const link = names.find((it) => links.has(foldCase(it)));
  if (link !== undefined) throw unwritable(join(folder, link), 'it is a symbolic link');
  return names.map((it) => join(folder, it));
}

/** @throws CommandError if the folder exists but cannot be listed */
export async function entriesOfOutputFolder(
  files: Files,
  folder: string,
): Promise<readonly FolderEntry[]> {
  if (!(await exists(files, folder))) return [];
  return files.list(folder).catch((error: unknown) => {
    throw unwritable(folder, reasonOf(error));
  });
}
