import { basename, dirname, join } from 'node:path';
import type { Files } from '../../../commands/framework/host/files.js';
import {
  bytesAt,
  hasTooLongName,
  isRegularOrMissing,
} from '../../../commands/framework/output/regular-files.js';

/*
 * A table that the instructor may edit has a record: a hidden file next to it, which says what was
 * computed. The next run compares the two, to tell an edit from an outdated result.
 */

export function recordPath(table: string): string {
  return join(dirname(table), `.${basename(table)}.computed`);
}

/** Returns undefined if the table at `path` has no readable record. */
export function readRecord(files: Files, path: string): Promise<Uint8Array | undefined> {
  return bytesAt(files, recordPath(path));
}

/** Whether a record can be stored next to the table at `path`. */
export async function isRecordable(files: Files, path: string): Promise<boolean> {
  return (
    (await isRegularOrMissing(files, path)) && !(await hasTooLongName(files, recordPath(path)))
  );
}
