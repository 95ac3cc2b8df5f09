import type { Context } from '../../../../commands/framework/host/context.js';
import type { Files } from '../../../../commands/framework/host/files.js';
import { bytesOf, readableText } from '../../../../support/input/bytes.js';
import { jsonDocument, jsonIn } from '../../../../support/text/json.js';
import { shellWord } from '../../../../support/text/shell.js';
import { gradebookCsv, gradebookSpreadsheet } from '../../gradebook/grade-table.js';
import { dialectOf } from '../../gradebook/regrade/dialect.js';
import { lostCells } from '../../gradebook/regrade/lost-cells.js';
import { formatRecord } from '../../gradebook/regrade/record.js';
import { lostCellsWarning } from '../../gradebook/regrade/warnings.js';
import { gradebookData } from '../../gradebook/summary.js';
import type { Guard } from './guard.js';
import { bytesAt, hasOtherRows, writeRecorded } from './recorded-table.js';
import { gradeTableIn, type Regraded, type TablePaths } from './regrade.js';

type OutputPaths = TablePaths & { readonly output: string };

/** Writes the new table, and returns what the instructor must know about the old one. */
export async function saveTable(
  context: Context,
  guard: Guard,
  regraded: Regraded,
  paths: OutputPaths,
): Promise<string | undefined> {
  const { book, fresh, replaced } = regraded;
  const { output, overrides, format } = paths;
  const table = formatTable(regraded, format);
  const record = formatRecord(book);

  // JSON cannot be read as a table, but it has the same edits as the table in CSV.
  const readNewTable = (): ReturnType<typeof gradeTableIn> =>
    gradeTableIn(bytesOf(format === 'json' ? gradebookCsv(book) : table), bytesOf(record), fresh);
  const lost = replaced ? await lostCells(replaced, readNewTable) : [];

  const needsBackup = lost.length > 0 || (await mayLoseRows(context.files, regraded, paths, table));
  const backup = await writeRecorded(context, guard, {
    path: output,
    table,
    record: format === 'json' ? undefined : record,
    needsBackup,
  });
  if (backup === undefined) {
    return undefined;
  }

  const hasUnreadEdits =
    overrides === undefined && lost.some(({ cells }) => cells.some(({ isEditable }) => isEditable));
  return [
    `The previous ${output} was backed up to ${backup}.`,
    lostCellsWarning(lost),
    hasUnreadEdits &&
      `To keep its manual edits, grade again with --overrides ${shellWord(backup, context.shell)}`,
  ]
    .filter(Boolean)
    .join(' ');
}

function formatTable(
  { book, replaced, isInPlace }: Regraded,
  format: TablePaths['format'],
): string {
  switch (format) {
    case 'csv':
      return gradebookCsv(book);
    case 'excel':
      return gradebookSpreadsheet(
        book,
        isInPlace && replaced ? dialectOf(replaced, book.assignment) : undefined,
      );
    case 'json':
      return jsonDocument(gradebookData(book));
  }
}

/** Whether the old file has rows that the instructor may miss, even if no typed cell is lost. */
async function mayLoseRows(
  files: Files,
  { replaced, hasDoubts }: Regraded,
  { output, overrides, format }: OutputPaths,
  table: string,
): Promise<boolean> {
  if (format === 'json') {
    return !(await isJson(files, output)) && hasOtherRows(files, output, []);
  }
  const isRoutine = overrides !== undefined && replaced !== undefined && !hasDoubts;
  return !isRoutine && hasOtherRows(files, output, [table]);
}

async function isJson(files: Files, path: string): Promise<boolean> {
  const bytes = await bytesAt(files, path);
  return bytes !== undefined && jsonIn(readableText(bytes)) !== undefined;
}
