import type { SubmittedBytes, SubmittedFile } from '../../../exercises/handed-in/submission.js';
import { diagnosticOf, refused } from '../../../input/diagnostic.js';
import { GrowingBuffer } from '../../../input/growing-buffer.js';
import type { Files } from '../../files.js';
import { unreadable } from '../../files.js';
import { isBeside, tooLarge } from './submitted.js';
import { type ZipEntry, zipEntries } from './zip.js';

/** Larger archives do not fit into memory everywhere. */
const MOST_BYTES = 1 << 30;

/**
 * The files of a zip archive. Nothing is written to the disk, so their names can do no harm, and
 * each is unpacked when it is read, with as much memory as it says that it needs.
 */
export async function filesInArchive(
  files: Files,
  path: string,
): Promise<readonly SubmittedFile[]> {
  assertFits(path, (await files.status(path)).size);
  // Reading it as an input keeps an archive of feedback from being written over it.
  const archive = new GrowingBuffer();
  for await (const chunk of files.read(path)) {
    archive.add(chunk);
    assertFits(path, archive.length);
  }
  return entriesIn(path, archive.bytes).flatMap((entry) => {
    const folders = entry.name.split(/[/\\]/).filter((it) => !/^\.{0,2}$/.test(it));
    return /[/\\]$/.test(entry.name) || folders.some(isBeside)
      ? []
      : [{ path: folders.join('/'), time: entry.time, read: async () => unpacked(entry) }];
  });
}

function assertFits(path: string, size: number): void {
  if (size > MOST_BYTES) throw unreadable(path, 'the archive is larger than 1 GiB');
}

function entriesIn(path: string, { buffer, byteOffset, length }: Uint8Array): readonly ZipEntry[] {
  try {
    return zipEntries(Buffer.from(buffer, byteOffset, length));
  } catch {
    throw unreadable(path, 'it is not a zip archive, or it is damaged');
  }
}

function unpacked({ size, unpack }: ZipEntry): SubmittedBytes {
  const fault = tooLarge(size);
  if (fault) return refused(fault);
  try {
    return { kind: 'bytes', bytes: unpack() };
  } catch {
    // An encrypted or damaged file is told like one that is not there.
    return refused(diagnosticOf('file.unreadable', undefined, 'it cannot be unpacked'));
  }
}
