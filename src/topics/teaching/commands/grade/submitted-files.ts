import { join, posix } from 'node:path';
import { CommandError } from '../../../../commands/framework/command-error.js';
import {
  type Files,
  type FolderEntry,
  reasonOf,
  unreadable,
} from '../../../../commands/framework/host/files.js';
import { isHidden } from '../../../../commands/framework/input/walk.js';
import { GrowingBuffer } from '../../../../support/input/bytes.js';
import { type Invalid, invalid, toInvalid } from '../../../../support/input/diagnostic.js';
import { grouped } from '../../../../support/text/count.js';
import { teachingCode } from '../../codes.js';
import type { SubmittedBytes, SubmittedFile } from '../../submissions/submission.js';
import type { ZipEntry } from './zip.js';

/** The files in a folder or an archive. Throws CommandError if it is neither. */
export async function listSubmittedFiles(
  files: Files,
  path: string,
): Promise<readonly SubmittedFile[]> {
  try {
    const { kind } = await files.status(path);
    const all = await (kind === 'folder' ? filesIn : filesInArchive)(files, path);
    return withoutHiddenExtras(withoutVirtualEnvs(all));
  } catch (error) {
    throw error instanceof CommandError ? error : unreadable(path, reasonOf(error));
  }
}

/**
 * Drops the hidden files that come with other work, such as an editor's settings. One that is all a
 * folder holds is kept, because its student would otherwise vanish from the class.
 */
function withoutHiddenExtras(all: readonly SubmittedFile[]): readonly SubmittedFile[] {
  const isVisible = ({ path }: SubmittedFile): boolean => !isHidden(posix.basename(path));
  const foldersWithWork = new Set(all.filter(isVisible).flatMap(({ path }) => foldersAbove(path)));
  return all.filter((file) => isVisible(file) || !foldersWithWork.has(posix.dirname(file.path)));
}

function foldersAbove(path: string): readonly string[] {
  return ['.', ...[...path.matchAll(/\//g)].map(({ index }) => path.slice(0, index))];
}

/** Drops what `python -m venv` has created. A student's own files may be in the same folder. */
function withoutVirtualEnvs(all: readonly SubmittedFile[]): readonly SubmittedFile[] {
  const roots = new Set(all.flatMap(({ path }) => /^(.*\/|)pyvenv\.cfg$/s.exec(path)?.[1] ?? []));
  const isGenerated = (path: string): boolean =>
    [...path.matchAll(VENV_PATH)].some(({ index }) => roots.has(path.slice(0, index)));
  return all.filter(({ path }) => !isGenerated(path));
}

const VENV_PATH = /(?<=^|\/)(?:bin|Scripts|[Ii]nclude|share|etc|lib64|pyvenv\.cfg)(?=\/|$)/g;

/** Lists a folder recursively. Anything but a regular file is listed but never read. */
async function filesIn(
  files: Files,
  folder: string,
  relativePath = '',
): Promise<readonly SubmittedFile[]> {
  const entries = await files.list(join(folder, relativePath));
  const found = entries
    .filter(({ name, kind }) => !isJunkFile(name) && (kind === 'file' || !isHidden(name)))
    .sort((a, b) => (a.name < b.name ? -1 : 1))
    .map((entry) => entryIn(files, folder, relativePath, entry));
  return (await Promise.all(found)).flat();
}

async function entryIn(
  files: Files,
  folder: string,
  relativePath: string,
  entry: FolderEntry,
): Promise<readonly SubmittedFile[]> {
  const path = relativePath === '' ? entry.name : `${relativePath}/${entry.name}`;
  if (entry.kind === 'file') return [{ path, read: () => bytesOf(files, join(folder, path)) }];
  if (entry.kind !== 'folder') return [{ path, read: async () => notAFile(entry.kind) }];
  try {
    return await filesIn(files, folder, path);
  } catch (error) {
    return [{ path: `${path}/`, read: async () => readFailure(error) }];
  }
}

async function bytesOf(files: Files, path: string): Promise<SubmittedBytes> {
  try {
    const { size } = await files.status(path);
    return tooLarge(size) ?? { kind: 'bytes', bytes: await files.readWhole(path) };
  } catch (error) {
    return error instanceof CommandError ? toInvalid(error.diagnostic) : readFailure(error);
  }
}

function notAFile(kind: FolderEntry['kind']): Invalid {
  const what = kind === 'link' ? 'a symbolic link, which is not followed' : 'not a file';
  return invalid(teachingCode('submission.not-a-file'), undefined, `this is ${what}`);
}

function readFailure(error: unknown): Invalid {
  return invalid('file.unreadable', undefined, `cannot read the file: ${reasonOf(error)}`);
}

/** Larger archives may not fit in memory. */
const MAX_ARCHIVE_SIZE = 1 << 30;

/**
 * Lists a zip archive. Nothing is written to disk, so entry names are harmless. Each entry is
 * extracted on demand, using no more memory than its declared size.
 */
async function filesInArchive(files: Files, path: string): Promise<readonly SubmittedFile[]> {
  assertFits(path, (await files.status(path)).size);
  // Reading the archive as an input prevents a feedback archive from overwriting it.
  const archive = new GrowingBuffer();
  for await (const chunk of files.read(path)) {
    archive.add(chunk);
    assertFits(path, archive.length);
  }
  return (await entriesIn(path, archive.bytes)).flatMap((entry) => {
    const { name, time, hasLegacyName } = entry;
    const folders = name.split(/[/\\]/).filter((it) => !/^\.{0,2}$/.test(it));
    const isJunk = folders.some(isJunkFile) || folders.slice(0, -1).some(isHidden);
    return /[/\\]$/.test(name) || isJunk
      ? []
      : [{ path: folders.join('/'), time, hasLegacyName, read: async () => extractEntry(entry) }];
  });
}

function assertFits(path: string, size: number): void {
  if (size > MAX_ARCHIVE_SIZE) throw unreadable(path, 'the archive is larger than 1 GiB');
}

async function entriesIn(path: string, archive: Uint8Array): Promise<readonly ZipEntry[]> {
  const { zipEntries } = await import('#zip');
  try {
    return await zipEntries(archive);
  } catch (error) {
    throw error instanceof CommandError ? error : unreadable(path, 'it is not a valid zip archive');
  }
}

function extractEntry({ isLink, size, unpack }: ZipEntry): SubmittedBytes {
  if (isLink) return notAFile('link');
  try {
    return tooLarge(size) ?? { kind: 'bytes', bytes: unpack() };
  } catch {
    const message =
      'cannot extract the file because it is damaged, encrypted or in an unsupported format';
    return invalid('file.unreadable', undefined, message);
  }
}

/** Maximum size of a submitted file. */
const MAX_BYTES = 4 * 1024 * 1024;

function tooLarge(size: number): Invalid | undefined {
  if (size <= MAX_BYTES) return undefined;
  const limit = `the limit is ${grouped(MAX_BYTES)}`;
  return invalid('format.too-long', undefined, `the file has ${grouped(size)} bytes, but ${limit}`);
}

/** True for the temporary and backup files that operating systems and tools create. */
function isJunkFile(name: string): boolean {
  return /^~\$|~$|\.bak$/i.test(name) || HIDDEN_JUNK.test(name) || GENERATED.test(name);
}

const HIDDEN_JUNK =
  /^\.(?:[_#~].*|git.*|DS_Store|keep|directory|localized|.*\.(?:sw.|computed))$/is;

const GENERATED =
  /^(?:__MACOSX|__pycache__|node_modules|venv|site-packages|Thumbs\.db|desktop\.ini|Icon\r)$/i;
