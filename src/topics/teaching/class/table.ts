import { type Invalid, invalid } from '../../../support/input/diagnostic.js';
import { type CsvCell, withoutFormulas } from '../../../support/text/escape.js';

/** A CSV file, without its empty rows. */
export interface SavedTable {
  readonly kind: 'table';
  readonly separator: string;
  readonly rows: readonly SavedRow[];
}

export interface SavedRow {
  /** The line on which the row starts. */
  readonly line: number;
  readonly cells: readonly string[];
}

/** Maximum class size. */
export const MAX_STUDENTS = 5000;

/** Rejects a table because of one of its rows. */
export function rowFault(row: SavedRow | undefined, message: string, hint?: string): Invalid {
  return invalid('format.schema', { line: row?.line ?? 1, column: 1 }, message, hint);
}

/** Rejects a table because of one of its cells. Columns count from 0. */
export function cellFault(row: SavedRow, column: number, message: string, hint?: string): Invalid {
  return invalid('format.schema', { line: lineOfCell(row, column), column: 1 }, message, hint);
}

/** Returns the line on which a cell starts. Past the last cell, that is the row's last line. */
export function lineOfCell({ line, cells }: SavedRow, column: number): number {
  return line + lineBreaksIn(cells.filter((_, index) => index < column));
}

export function lineBreaksIn(cells: readonly string[]): number {
  return cells.join('').split('\n').length - 1;
}

/**
 * Rejects the first cell that spans lines, among those that `isSuspect` selects. A quotation mark
 * that is never closed extends its cell to the next one in the file, and so swallows rows.
 */
export function openQuoteFault(
  rows: readonly SavedRow[],
  isSuspect: (cell: string, column: number) => boolean,
): Invalid | undefined {
  for (const row of rows) {
    const column = row.cells.findIndex(
      (cell, i) => cell.trim().includes('\n') && isSuspect(cell, i),
    );
    if (column < 0) continue;

    return invalid(
      'format.syntax',
      { line: lineOfCell(row, column), column: 1 },
      `the quotation mark in column ${column + 1} is not closed on this line`,
      'add the closing quotation mark, or remove the line break from the cell',
    );
  }
  return undefined;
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
    /["\n\t;|]/.test(it) || it.includes(separator) ? quotedCell(it) : it;
  return `\ufeff${rows.map((row) => `${row.map(quoted).join(separator)}\r\n`).join('')}`;
}

function quotedCell(cell: string): string {
  return `"${cell.replaceAll('"', '""')}"`;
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
