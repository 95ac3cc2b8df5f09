import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import type { Reading } from '../../../support/input/reading.js';
import { grouped } from '../../../support/text/count.js';
import { type Attempt, attemptsIn } from './attempt.js';
import type { PartNames } from './sections.js';
import type { NamedFile } from './submission.js';

/** Maximum number of files in one student's submission. */
export const MAX_FILES = 1000;

/** Maximum size of one student's text. Images and other binary files are not kept in memory. */
export const MAX_TEXT_MIB = 16;

/** Reads one student's files, and stops as soon as they exceed a limit. */
export async function readFiles(
  files: readonly NamedFile[],
  names: PartNames,
  reading: () => Reading,
): Promise<{ readonly kind: 'read'; readonly attempts: readonly Attempt[] } | Invalid> {
  if (files.length > MAX_FILES) return tooLarge(`${grouped(MAX_FILES)} files`);
  const attempts: Attempt[] = [];
  let bytes = 0;
  for (const file of files) {
    const found = await attemptsIn(file, names, reading());
    // Each answer in a text has its own copy of some lines, so the file's size is not enough.
    for (const it of found) bytes += it.bytes.length;
    if (bytes > MAX_TEXT_MIB * 2 ** 20) return tooLarge(`${MAX_TEXT_MIB} MiB of text`);
    attempts.push(...found);
  }
  return { kind: 'read', attempts };
}

export function tooLarge(limit: string): Invalid {
  const message = `the submission was not graded because it has more than ${limit}`;
  return invalid('format.too-long', undefined, message, 'remove the files that are not answers');
}
