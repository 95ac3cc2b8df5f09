import { join } from 'node:path';
import { type Files, reasonOf, unwritable } from '../../../../commands/framework/host/files.js';
import { foldCase } from '../../class/student.js';

/** Creates a folder for per-student files and returns their paths. Rejects symbolic links. */
export async function pathsIn(
  files: Files,
  folder: string,
  names: readonly string[],
): Promise<readonly string[]> {
  await files.makeFolder(folder);
  const entries = await files.list(folder).catch((error: unknown) => {
    throw unwritable(folder, reasonOf(error));
  });
  const links = new Set(entries.filter((it) => it.kind === 'link').map((it) => foldCase(it.name)));
  const link = names.find((it) => links.has(foldCase(it)));
  if (link !== undefined) throw unwritable(join(folder, link), 'it is a symbolic link');
  return names.map((it) => join(folder, it));
}
