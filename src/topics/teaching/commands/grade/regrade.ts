import { resolve } from 'node:path';
import type { Context } from '../../../../commands/framework/host/context.js';
import { exists, type Files } from '../../../../commands/framework/host/files.js';
import { perform } from '../../../../commands/framework/host/perform.js';
import { readableText } from '../../../../support/input/bytes.js';
import type { Invalid } from '../../../../support/input/diagnostic.js';
import { jsonIn } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { shellWord } from '../../../../support/text/shell.js';
import type { SavedTable } from '../../class/table.js';
import { gradebookCsv, gradebookSpreadsheet } from '../../gradebook/grade-table.js';
import { withFingerprints } from '../../gradebook/regrade/basis.js';
import { type EarlierTable, earlierTable } from '../../gradebook/regrade/earlier-table.js';
import { isEdited, matchRows, withOverrides } from '../../gradebook/regrade/overrides.js';
import { formatRecord, parseRecord } from '../../gradebook/regrade/record.js';
import {
  droppedScoresWarning,
  outdatedEditWarnings,
  unknownColumnsWarning,
} from '../../gradebook/regrade/warnings.js';
import { type Gradebook, withGradeWarnings } from '../../grading/grade.js';
import { readTableFile, throwIfInvalid } from '../roster-options.js';
import { backUp, bytesAt, readRecord, tableIn, writeRecorded } from './recorded-table.js';

/** The grade tables of a command line. */
export interface TablePaths {
  /** The table whose manual edits are kept. */
  readonly overrides: string | undefined;
  /** The file that the new table replaces, if it does not go to standard output. */
  readonly output: string | undefined;
  readonly format: 'csv' | 'excel' | 'json';
}

/** The final grades, and what would be lost by overwriting the output. */
export interface Regraded {
  readonly book: Gradebook;
  /** Whether the output's edits were all kept, and no score has dropped or is in doubt. */
  readonly losesNothing: boolean;
  /** The students who have edits in the output, if it was not read with `--overrides`. */
  readonly unreadEdits: readonly string[];
}

/**
 * Applies `--overrides` to the computed grades, and compares them with the last run's table. It
 * writes nothing.
 * @throws CommandError if an edit cannot be kept
 */
export async function regrade(
  context: Context,
  computed: Gradebook,
  paths: TablePaths,
): Promise<Regraded> {
  const { files } = context;
  if (paths.overrides === undefined && paths.output === undefined) {
    return { book: computed, losesNothing: true, unreadEdits: [] };
  }
  const task = { doing: 'compared', unit: 'students', total: computed.students.length };
  const fresh = await perform(context, task, withFingerprints(computed));

  const isInPlace = overridesAreOutput(files, paths);
  const overrides = await readOverrides(files, fresh, paths.overrides, { isInPlace });
  const book = overrides
    ? throwIfInvalid(withOverrides(fresh, overrides), paths.overrides!)
    : fresh;

  const replaced = isInPlace ? overrides : await readReplaced(files, fresh, paths.output);
  const lastRun = replaced ?? overrides;
  const lastRows = lastRun ? matchRows(fresh, lastRun) : [];
  const regraded = new Map(fresh.students.map((it, index) => [it, book.students[index]!]));
  const warnings = [
    ...outdatedEditWarnings(book),
    overrides && unknownColumnsWarning(book, overrides),
    droppedScoresWarning(lastRows, (student) => regraded.get(student)!),
  ].filter((warning) => warning !== undefined);

  const unread = replaced && !isInPlace ? lastRows.filter(isEdited) : [];
  return {
    book: withGradeWarnings(book, ...warnings),
    losesNothing: isInPlace && warnings.length === 0,
    unreadEdits: unread.map(({ row }) => row.name),
  };
}

/** True if the overrides are read from the output file and written back to it. */
function overridesAreOutput({ directory }: Files, paths: TablePaths): boolean {
  const { overrides, output, format } = paths;
  if (overrides === undefined || output === undefined || format === 'json') {
    return false;
  }
  return resolve(directory, overrides) === resolve(directory, output);
}

const NO_TABLE: EarlierTable = { partColumns: [], ownColumns: [], rows: [] };

/**
 * Reads the table of `--overrides`, which need not exist yet if it is also the output.
 * @throws CommandError
 */
async function readOverrides(
  files: Files,
  book: Gradebook,
  path: string | undefined,
  { isInPlace }: { readonly isInPlace: boolean },
): Promise<EarlierTable | undefined> {
  if (path === undefined) {
    return undefined;
  }
  if (isInPlace && !(await exists(files, path))) {
    return NO_TABLE;
  }
  const table = await readTableFile(files, path, isInPlace);
  return throwIfInvalid(await withRecord(files, path, table, book), path);
}

/** Returns undefined if the output is no grade table. */
async function readReplaced(
  files: Files,
  book: Gradebook,
  path: string | undefined,
): Promise<EarlierTable | undefined> {
  if (path === undefined) {
    return undefined;
  }
  const table = await tableIn(await bytesAt(files, path));
  const earlier = table && (await withRecord(files, path, table, book));
  return earlier && 'diagnostic' in earlier ? undefined : earlier;
}

async function withRecord(
  files: Files,
  path: string,
  table: SavedTable,
  { assignment }: Gradebook,
): Promise<EarlierTable | Invalid> {
  const record = await readRecord(files, path);
  const parts = assignment.parts.map(({ name }) => name);
  return earlierTable(table, record && parseRecord(record), parts);
}

/**
 * Backs up what is at `output`, if that is needed, and writes the new table with its record. JSON
 * is left to the command's answer. Returns what to tell the instructor.
 */
export async function saveTable(
  context: Context,
  { book, losesNothing, unreadEdits }: Regraded,
  output: string,
  format: TablePaths['format'],
): Promise<string | undefined> {
  const { files, shell } = context;
  const table = format === 'json' ? undefined : TABLES[format](book);

  // An edit is lost even if the new table happens to have the same number in its place.
  const known = table === undefined || unreadEdits.length > 0 ? [] : [table];
  const replacesJson = table === undefined && (await isJson(files, output));
  const needsNoCopy = losesNothing || replacesJson;
  const copy = needsNoCopy ? undefined : await backUp(files, output, ...known);
  if (table !== undefined) {
    await writeRecorded(context, output, { table, record: formatRecord(book) });
  }

  if (copy === undefined) {
    return undefined;
  }
  const saved = `The previous ${output} was backed up to ${copy}.`;
  return unreadEdits.length === 0
    ? saved
    : `${saved} To keep its manual edits for ${list(unreadEdits)}, ` +
        `grade again with --overrides ${shellWord(copy, shell)}`;
}

const TABLES = { csv: gradebookCsv, excel: gradebookSpreadsheet };

async function isJson(files: Files, path: string): Promise<boolean> {
  const bytes = await bytesAt(files, path);
  return bytes !== undefined && jsonIn(readableText(bytes)) !== undefined;
}
