import { cellOf, type SavedTable } from '../class/table.js';
import { pointsIn } from '../points.js';
import type { PlatformGradebook } from './platform-gradebook.js';

type Rows = readonly (readonly string[])[];

/**
 * Copies the grades and comments that were typed into `edited` to the newly computed `rows`. A cell
 * counts as typed if it differs from `baseline`, which the last run computed. Also returns the
 * affected students' names.
 */
export function withManualEdits(
  sheet: PlatformGradebook,
  rows: Rows,
  edited: SavedTable,
  baseline: SavedTable,
): { readonly rows: Rows; readonly names: readonly string[] } {
  const [typedIn, computedIn] = [lookupIn(edited, sheet), lookupIn(baseline, sheet)];
  const names = new Set<string>();
  const merged = rows.map((cells, row) =>
    cells.map((cell, column) => {
      const student = sheet.students[row];
      if (!student || (column !== sheet.gradeColumn && column !== sheet.feedbackColumn))
        return cell;
      const typed = typedIn(row, column) ?? '';
      const before = computedIn(row, column) ?? cellOf(sheet.rows[row]!, column);
      if (typed.trim() === '' || isSame(typed, before) || isSame(typed, cell)) return cell;
      names.add(student.name);
      return typed;
    }),
  );
  return { rows: merged, names: [...names] };
}

/** Describes how `rows` differ from the grades and comments that are in `earlier`. */
export function changesFrom(
  sheet: PlatformGradebook,
  rows: Rows,
  earlier: SavedTable,
): readonly string[] {
  const earlierIn = lookupIn(earlier, sheet);
  const { gradeColumn, feedbackColumn } = sheet;
  return sheet.students.flatMap((student, row) => {
    const replaced = (column: number | undefined): string | undefined => {
      const before = column === undefined ? '' : (earlierIn(row, column)?.trim() ?? '');
      return before === '' || isSame(before, rows[row]![column!] ?? '') ? undefined : before;
    };
    if (!student) return [];
    const grade = replaced(gradeColumn);
    if (grade) return [`${student.name} (${grade} to ${rows[row]![gradeColumn] || 'no grade'})`];
    return replaced(feedbackColumn) ? [`${student.name} (comment)`] : [];
  });
}

/** Finds a cell of `sheet` in a copy whose rows and columns may have been moved. */
function lookupIn({ rows: [header, ...rows] }: SavedTable, sheet: PlatformGradebook) {
  const columns = sheet.rows[0]!.cells.map((title, i) =>
    header?.cells[i] === title ? i : (header?.cells.indexOf(title) ?? -1),
  );
  const byId = new Map(rows.map((it) => [cellOf(it, columns[sheet.idColumn]), it]));
  return (row: number, column: number): string | undefined =>
    byId.get(cellOf(sheet.rows[row]!, sheet.idColumn))?.cells[columns[column]!];
}

/** A spreadsheet reformats numbers and white space when it saves a file. */
function isSame(a: string, b: string): boolean {
  const [first, second] = [a, b].map((it) => pointsIn(it) ?? it.normalize().replace(/\s/g, ''));
  return first === second;
}
