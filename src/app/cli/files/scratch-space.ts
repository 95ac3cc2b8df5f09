import { mkdir, mkdtemp, realpath, rm, writeFile } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { dirname, join, sep } from 'node:path';
import type { ScratchSpace } from '../../../commands/framework/host/context.js';
import { reasonOf, unwritable } from '../../../commands/framework/host/files.js';

export const scratchSpace: ScratchSpace = {
  cores: availableParallelism(),
  async withCopy(files, work) {
    const directory = await mkdtemp(join(tmpdir(), 'sameview-'))
      .then((path) => realpath(path))
      .catch((error: unknown) => {
        throw unwritable('a temporary folder', reasonOf(error));
      });
    try {
      for (const [path, bytes] of files) await copy(directory, path, bytes);
      return await work(directory);
    } finally {
      // The program may have left something that cannot be deleted, which must not stop the others.
      await rm(directory, { recursive: true, force: true, maxRetries: 3 }).catch(() => undefined);
    }
  },
};

/** These errors are caused by a name, which comes from a submission, and not by the disk. */
const BAD_NAME = [
  'EEXIST',
  'EISDIR',
  'ENOTDIR',
  'ENOENT',
  'ENAMETOOLONG',
  'EINVAL',
  'ERR_INVALID_ARG_VALUE',
];

/** Skips a file whose name cannot exist in the folder. */
async function copy(directory: string, path: string, bytes: Uint8Array): Promise<void> {
  const target = join(directory, path);
  if (!target.startsWith(directory + sep)) return;
  try {
    await mkdir(dirname(target), { recursive: true });
    await writeFile(target, bytes);
  } catch (error) {
    if (!BAD_NAME.includes(String((error as { code?: string }).code)))
      throw unwritable(target, reasonOf(error));
  }
}
