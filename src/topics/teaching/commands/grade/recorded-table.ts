import { basename, dirname, join } from 'node:path';
import type { System } from '../../../../commands/framework/host/context.js';
import {
  exists,
  type Files,
  ignoreSystemError,
  reasonOf,
  unreadable,
} from '../../../../commands/framework/host/files.js';
import { readableText } from '../../../../support/input/bytes.js';
import { readTable, type SavedTable } from '../../class/table.js';

/*
 * A table that the instructor may edit has a record: a hidden file next to it, which says what was
 * computed. The next run compares the two, to tell an edit from an outdated result.
 */

function recordPath(table: string): string {
  return join(dirname(table), `.${basename(table)}.computed`);
}

/** Returns undefined if the table at `path` has no readable record. */
export function readRecord(files: Files, path: string): Promise<Uint8Array | undefined> {
  return bytesAt(files, recordPath(path));
}

/** Returns undefined unless `path` is a regular file that can be read. */
export async function bytesAt(files: Files, path: string): Promise<Uint8Array | undefined> {
  const status = await files.status(path).catch(ignoreSystemError);
  return status?.kind === 'file' ? files.readWhole(path).catch(ignoreSystemError) : undefined;
}

/** Returns undefined if the bytes are no table. A backup then saves whatever they are. */
export async function tableIn(bytes: Uint8Array | undefined): Promise<SavedTable | undefined> {
  const table = bytes && (await readTable(bytes));
  return table?.kind === 'table' ? table : undefined;
}

/** Whether a table at `path` can have a record, which one in a device or a pipe cannot. */
async function isRecordable(files: Files, path: string): Promise<boolean> {
  return !(await exists(files, path)) || (await files.status(path)).kind === 'file';
}

/** @throws CommandError if the table or its record cannot be written */
export async function assertRecordable(files: Files, path: string): Promise<void> {
  await files.assertWritable(path);
  if (await isRecordable(files, path)) {
    await files.assertWritable(recordPath(path));
  }
}

/**
 * Writes a table and its record, which must stay a pair. So the table comes first, because it is
 * the one that a spreadsheet may have locked, and Ctrl-C waits for both.
 */
export async function writeRecorded(
  { files, holdInterrupts }: System,
  path: string,
  { table, record }: { readonly table: string; readonly record: string },
): Promise<void> {
  const hasRecord = await isRecordable(files, path);
  const release = holdInterrupts();
  try {
    await files.write(path, (sink) => sink.write(table));
    if (hasRecord) {
      await files.write(recordPath(path), (sink) => sink.write(record));
    }
  } finally {
    await release();
  }
}

/**
 * Copies the table at `path`, with its record, unless each of its rows is in one of the `known`
 * tables, such as the one that will replace it. Returns the path of the copy.
 */
export async function backUp(
  files: Files,
  path: string,
  ...known: readonly string[]
): Promise<string | undefined> {
  const status = await files.status(path).catch(ignoreSystemError);
  if (status?.kind !== 'file') return undefined;
  const bytes = await files.readWhole(path).catch((error: unknown) => {
    throw unreadable(path, reasonOf(error));
  });
  const kept = new Set(known.flatMap(rowsIn));
  if (rowsIn(readableText(bytes)).every((it) => kept.has(it))) return undefined;

  // A leftover record would be taken for that of the new copy.
  const isTaken = async (name: string): Promise<boolean> =>
    (await exists(files, name)) || exists(files, recordPath(name));
  let copy = `${path}.bak`;
  for (let i = 2; await isTaken(copy); i++) copy = `${path}.${i}.bak`;
  await files.write(copy, (sink) => sink.write(bytes));
  const record = await readRecord(files, path);
  if (record) await files.write(recordPath(copy), (sink) => sink.write(record));
  return copy;
}

/** Splits a table into rows. A line break inside quotes does not end a row. */
function rowsIn(table: string): readonly string[] {
  return table.replace(/^\ufeff/, '').match(/(?:"[^"]*"?|[^"\r\n]+)+/g) ?? [];
}
