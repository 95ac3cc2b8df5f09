import { createReadStream } from 'node:fs';
import { stat } from 'node:fs/promises';
import { normalize, resolve, sep } from 'node:path';
import { isSystemError, reasonOf, type Sink } from '../../../../commands/framework/host/files.js';
import type { CommandReport, FileComparison } from '../../../../scenario/replay/pipeline.js';
import { NOT_YET_WRITTEN } from '../../../../scenario/report/recording.js';
import { whyNotCompared } from '../scenario-paths.js';
import { TextDigest } from './text-digest.js';

/** Produces an output file without writing it. The text does not have to fit in memory. */
export async function digestOf(produce: (sink: Sink) => Promise<void>): Promise<string> {
  const output = new TextDigest();
  await produce({ write: async (chunk) => output.add(chunk) });
  return output.finish();
}

/**
 * Compares the files that a command has produced with those on the disk. A file that does not exist
 * is missing as soon as the scenario has any figure, as when an exam gets another variant.
 * @param digests the digest of each file, by its path
 * @param listed the scenario's `files`
 */
export async function compareOutputs(
  digests: ReadonlyMap<string, string>,
  listed: readonly string[],
  form: { readonly isRepeatable: boolean; readonly format: string },
): Promise<Pick<CommandReport, 'comparisons' | 'uncompared'>> {
  const outputs = [...digests].flatMap(([path, digest]) => {
    const spellings = listed.filter((file) => resolve(file) === resolve(path));
    const reason = spellings.length > 0 ? undefined : whyNotCompared({ path, ...form }, '.');
    const files = spellings.length > 0 ? spellings : [normalize(path).replaceAll(sep, '/')];
    return files.map((file) => ({ file, digest, reason }));
  });
  const hasFigure = listed.length > 0 || outputs.some(({ reason }) => reason === undefined);

  const comparisons: FileComparison[] = [];
  const uncompared: { file: string; reason: string }[] = [];
  for (const { file, digest, reason } of outputs) {
    if (reason === undefined || (hasFigure && reason === NOT_YET_WRITTEN)) {
      comparisons.push(await compareWithDisk(file, digest));
    } else {
      uncompared.push({ file, reason });
    }
  }
  return { comparisons, uncompared };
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
