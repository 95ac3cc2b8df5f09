import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isSystemError, reasonOf, type Sink } from '../../../commands/framework/host/files.js';
import type { FileComparison, WrittenFile } from '../../../scenario/pipeline.js';
import { TextDigest } from './text-digest.js';

/**
 * Produces an output file without writing it. If its scenario lists the file, the output is
 * compared with what is on the disk. Neither text has to fit in memory.
 */
export async function compareOutput(
  path: string,
  produce: (sink: Sink) => Promise<void>,
  listedFiles: readonly string[],
): Promise<WrittenFile> {
  const listedAs = listedFiles.filter((listed) => resolve(listed) === resolve(path));
  if (listedAs.length === 0) {
    await produce({ write: async () => undefined });
    return { path, listedAs };
  }

  const output = new TextDigest();
  await produce({ write: async (chunk) => output.add(chunk) });
  return { path, listedAs, comparison: await compareWithDisk(path, output.finish()) };
}

async function compareWithDisk(path: string, outputDigest: string): Promise<FileComparison> {
  try {
    // Reading a device or a named pipe might never end.
    if (!(await stat(path)).isFile()) {
      return { kind: 'incomparable', reason: 'it is not a regular file' };
    }

    const stored = new TextDigest();
    for await (const chunk of createReadStream(path)) {
      stored.add(chunk);
    }
    return { kind: stored.finish() === outputDigest ? 'current' : 'stale' };
  } catch (error) {
    if (!isSystemError(error)) {
      throw error;
    }
    return error.code === 'ENOENT'
      ? { kind: 'missing' }
      : { kind: 'incomparable', reason: reasonOf(error) };
  }
}
