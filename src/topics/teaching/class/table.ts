import { type Invalid, invalid, toInvalid } from '../../../support/input/diagnostic.js';
import type { Decoded } from '../../../support/input/encoding/encoding.js';
import { withoutWrappers } from '../../../support/input/pasted-text.js';
import { Reading } from '../../../support/input/reading.js';
import { type CsvCell, withoutFormulas } from '../../../support/text/escape.js';
import { decodeSavedText, notText } from './decode-text.js';

/** A CSV file, without its empty rows. */
export interface SavedTable {
  readonly kind: 'table';
  readonly separator: string;
  readonly rows: readonly SavedRow[];
}

export interface SavedRow {
  /** The line on which the row ends. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Maximum class size. */
export const MAX_STUDENTS = 5000;

/** Maximum number of rows, including empty ones. */
const MAX_ROWS = 3 * MAX_STUDENTS;

/** Reads a table as spreadsheets save it: with commas, semicolons or tabs. */
export async function readTable(bytes: Uint8Array): Promise<SavedTable | Invalid> {
  const saved = notText(bytes, 'CSV') ?? (await decodeTable(bytes));
  if (saved.kind === 'invalid') return saved;
  const text = withoutWrappers(saved.text, new Reading()).replace(/^sep=.$/im, '');
  const separator = separatorOf(text);
  // This build also runs in the playground.
  const { parse, CsvError } = await import('csv-parse/browser/esm/sync');
  const rows: SavedRow[] = [];
  let count = 0;
  const next = () => ({ line: (rows.at(-1)?.line ?? 0) + 1, column: 1 });
  try {
    parse(withoutTrailingEmptyRows(text), {
      delimiter: separator,
      record_delimiter: '\n',
      relax_column_count: true,
      relax_quotes: true,
      skip_empty_lines: true,
      to: MAX_ROWS,
      on_record: (cells: string[], { lines }) => {
        count++;
        if (cells.some((it) => it.trim() !== '')) rows.push({ line: lines, cells });
        return undefined;
      },
    });
  } catch (error) {
    if (!(error instanceof CsvError)) throw error;
    return invalid('format.syntax', next(), 'a quotation mark in this row is never closed');
  }
  return rows.length > MAX_STUDENTS + 1 || count === MAX_ROWS
    ? invalid('format.too-long', next(), `a table is limited to ${MAX_STUDENTS} students`)
    : { kind: 'table', separator, rows };
}

/** A spreadsheet may save a million empty rows below a table. */
function withoutTrailingEmptyRows(text: string): string {
  let end = text.length;
  while (end > 0 && ',;\t\n '.includes(text[end - 1]!)) end--;
  return text.slice(0, text.indexOf('\n', end) + 1);
}

/** The separator that most lines contain outside quotes. Names and numbers have commas too. */
function separatorOf(text: string): string {
  const lines = text.replace(/"[^"]*"/g, '').split('\n', 100);
  const separators = ['\t', ';', '|', ','];
  const counts = separators.map((candidate) => lines.filter((it) => it.includes(candidate)).length);
  return separators.find((_, i) => counts[i]! > Math.max(...counts) / 2) ?? ',';
}

/** Rejects a table because of one of its rows. */
export function rowFault(row: SavedRow | undefined, message: string, hint?: string): Invalid {
  return invalid('format.schema', { line: row?.line ?? 1, column: 1 }, message, hint);
}

/** A cell's text, without the leading apostrophe that stops it from being read as a formula. */
export function cellOf({ cells }: SavedRow, column = -1): string {
  return (cells[column] ?? '')
    .trim()
    .replace(/^'(?=\s*[=+\-@])/, '')
    .replace(/(?<=[,;])'(?=[+\-@]|[ "]*=)/g, '')
    .normalize();
}

/** Writes cells verbatim. The byte-order mark tells Excel that this is UTF-8; Moodle skips it. */
export function tableFile(rows: readonly (readonly string[])[], separator: string): string {
  const quoted = (it: string) =>
    /["\n\t;|]/.test(it) || it.includes(separator) ? `"${it.replaceAll('"', '""')}"` : it;
  return `\ufeff${rows.map((row) => `${row.map(quoted).join(separator)}\r\n`).join('')}`;
}

/** How a spreadsheet writes CSV, which depends on its locale. */
export interface Dialect {
  readonly separator: string;
  readonly decimalSign: string;
}

/** Returns the dialect of Excel in a locale with this decimal sign. */
export function dialectFor(decimalSign: string): Dialect {
  return { separator: decimalSign === ',' ? ';' : ',', decimalSign };
}

/** Formats a table for a spreadsheet. No cell becomes a formula. */
export function spreadsheet(
  rows: readonly (readonly CsvCell[])[],
  { separator, decimalSign }: Dialect,
): string {
  const cell = (value: CsvCell): string =>
    typeof value === 'number'
      ? String(value).replace('.', decimalSign)
      : withoutFormulas(value, separator);
  return tableFile(
    rows.map((row) => row.map(cell)),
    separator,
  );
}

async function decodeTable(bytes: Uint8Array): Promise<Decoded | Invalid> {
  const saved = await decodeSavedText(bytes, new Reading());
  if (saved.kind === 'text' || saved.diagnostic.code !== 'format.encoding') return saved;
  const hint = 'save the table as UTF-8; in Excel, choose the file type "CSV UTF-8"';
  return toInvalid({ ...saved.diagnostic, hint });
}
