import { join } from 'node:path';
import type { SubmittedBytes, SubmittedFile } from '../../../exercises/handed-in/submission.js';
import { type Diagnostic, diagnosticOf, refused } from '../../../input/diagnostic.js';
import type { Files, FolderEntry } from '../../files.js';
import { reasonOf } from '../../files.js';
import { isBeside, tooLarge } from './submitted.js';

/** All files in a folder and below it. What is not a plain file is listed, but never read. */
export async function filesIn(
  files: Files,
  folder: string,
  below = '',
): Promise<readonly SubmittedFile[]> {
  const entries = await files.list(join(folder, below));
  const found = entries
    .filter((it) => !isBeside(it.name))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((entry) => entryIn(files, folder, below, entry));
  return (await Promise.all(found)).flat();
}

async function entryIn(
  files: Files,
  folder: string,
  below: string,
  entry: FolderEntry,
): Promise<readonly SubmittedFile[]> {
  const path = below === '' ? entry.name : `${below}/${entry.name}`;
  if (entry.kind === 'file') return [{ path, read: () => bytesOf(files, join(folder, path)) }];
  if (entry.kind !== 'folder') return [{ path, read: async () => refused(notAFile(entry)) }];
  try {
    return await filesIn(files, folder, path);
  } catch (error) {
    return [{ path: `${path}/`, read: async () => refused(unreadable(error)) }];
  }
}

async function bytesOf(files: Files, path: string): Promise<SubmittedBytes> {
  try {
    const { size } = await files.status(path);
    const fault = tooLarge(size);
    return fault ? refused(fault) : { kind: 'bytes', bytes: await files.readWhole(path) };
  } catch (error) {
    return refused(unreadable(error));
  }
}

function notAFile(entry: FolderEntry): Diagnostic {
  const what = entry.kind === 'link' ? 'a symbolic link, which is not followed' : 'not a file';
  return diagnosticOf('submission.not-a-file', undefined, `this is ${what}`);
}

function unreadable(error: unknown): Diagnostic {
  return diagnosticOf('file.unreadable', undefined, `it cannot be read: ${reasonOf(error)}`);
}
