import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { resolve } from 'node:path';
import { isSystemError, reasonOf, type Sink } from '../../../../commands/framework/host/files.js';
import type { FileComparison } from '../../../../scenario/replay/pipeline.js';
import { TextDigest } from './text-digest.js';

/**
 * Produces an output file without writing it, and compares it with each of the `figures` that
 * names it. Neither text has to fit in memory.
 */
export async function compareOutput(
  path: string,
  produce: (sink: Sink) => Promise<void>,
  figures: readonly string[],
): Promise<readonly FileComparison[]> {
  const spellings = figures.filter((figure) => resolve(figure) === resolve(path));
  if (spellings.length === 0) {
    await produce({ write: async () => undefined });
    return [];
  }

  const output = new TextDigest();
  await produce({ write: async (chunk) => output.add(chunk) });
  const digest = output.finish();
  return Promise.all(spellings.map((file) => compareWithDisk(file, digest)));
}

async function compareWithDisk(file: string, outputDigest: string): Promise<FileComparison> {
  try {
    // Reading a device or a named pipe might never end.
    if (!(await stat(file)).isFile()) {
      return { kind: 'incomparable', file, reason: 'it is not a regular file' };
    }

    const stored = new TextDigest();
    for await (const chunk of createReadStream(file)) {
      stored.add(chunk);
    }
    return { kind: stored.finish() === outputDigest ? 'current' : 'stale', file };
  } catch (error) {
    if (!isSystemError(error)) {
      throw error;
    }
    return error.code === 'ENOENT'
      ? { kind: 'missing', file }
      : { kind: 'incomparable', file, reason: reasonOf(error) };
  }
}
