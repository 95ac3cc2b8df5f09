import { basename, dirname, join } from 'node:path';
import { exists, type Files } from '../../../commands/framework/host/files.js';
import {
  bytesToReplace,
  hasTooLongName,
} from '../../../commands/framework/output/regular-files.js';
import { readableText } from '../../../support/input/bytes.js';
import { isRecordable, readRecord, recordPath } from './record-file.js';

/** Copies a file to a free name, such as `grades.csv.bak`, and returns that name. */
export async function backUp(files: Files, path: string): Promise<string | undefined> {
  const copy = await backupPath(files, path);
  if (copy !== undefined) {
    await copyWithRecord(files, path, copy);
  }
  return copy;
}

/** Copies a file, and its record if it has one, so that the copy can be used to regrade. */
export async function copyWithRecord(files: Files, path: string, copy: string): Promise<void> {
  const content = (await bytesToReplace(files, path)) ?? '';
  await files.write(copy, (sink) => sink.write(content), { like: path });
  const record = await readRecord(files, path);
  if (record && (await isRecordable(files, copy))) {
    await files.write(recordPath(copy), (sink) => sink.write(record), { like: path });
  }
}

/** Returns a free name for a backup, or undefined if there is no file to back up. */
export async function backupPath(files: Files, path: string): Promise<string | undefined> {
  return (await bytesToReplace(files, path)) && freeBackupPath(files, path);
}

async function freeBackupPath(files: Files, path: string): Promise<string> {
  const isTooLong = await hasTooLongName(files, `${path}.999.bak`);
  const stem = isTooLong ? join(dirname(path), [...basename(path)].slice(0, 30).join('')) : path;
  // A leftover record would be taken for that of the new copy.
  const isTaken = async (name: string): Promise<boolean> =>
    (await exists(files, name)) || exists(files, recordPath(name));

  let copy = `${stem}.bak`;
  for (let number = 2; await isTaken(copy); number++) {
    copy = `${stem}.${number}.bak`;
  }
  return copy;
}

/**
 * Whether the file at `path` has a row that is in none of the `known` tables, such as the one that
 * will replace it.
 * @throws CommandError if it cannot be read
 */
export async function hasOtherRows(
  files: Files,
  path: string,
  known: readonly string[],
): Promise<boolean> {
  const bytes = await bytesToReplace(files, path);
  const kept = new Set(known.flatMap(rowsIn));
  return bytes !== undefined && rowsIn(readableText(bytes)).some((row) => !kept.has(row));
}

/** Splits a table into rows. A line break inside quotes does not end a row. */
function rowsIn(table: string): readonly string[] {
  return table.replace(/^\ufeff/, '').match(/(?:"[^"]*"?|[^"\r\n]+)+/g) ?? [];
}
