import { quote } from '../../../support/text/json.js';
import { cellOf, type SavedTable } from '../class/table.js';
import { pointsIn } from '../points.js';
import type { PlatformGradebook } from './platform-gradebook.js';

type Rows = readonly (readonly string[])[];

/** A filled gradebook with the instructor's edits. */
interface EditedGradebook {
  readonly rows: Rows;
  /** The computed rows, in which a star marks each cell that an edit has replaced. */
  readonly record: Rows;
  /** The students who have an edit. */
  readonly names: readonly string[];
  /** Describes each change of a computed grade that an edit hides. */
  readonly outdated: readonly string[];
}

/**
 * Copies the grades and comments that were typed into `edited` to the newly computed `rows`. A cell
 * counts as typed if it differs from `baseline`, which is the last run's record. A cell with a star
 * always differs, so an edit stays one even if it equals the computed value.
 */
export function withManualEdits(
  sheet: PlatformGradebook,
  rows: Rows,
  edited: SavedTable,
  baseline: SavedTable,
): EditedGradebook {
  const typedIn = lookupIn(edited, sheet);
  const recordedIn = lookupIn(baseline, sheet);
  const columns = [sheet.gradeColumn, sheet.feedbackColumn].filter((it) => it !== undefined);
  const merged = rows.map((cells) => [...cells]);
  const record = rows.map((cells) => [...cells]);
  const names = new Set<string>();
  const outdated: string[] = [];

  for (const [row, student] of sheet.students.entries()) {
    for (const column of columns) {
      const typed = typedIn(row, column) ?? '';
      const recorded = recordedIn(row, column) ?? cellOf(sheet.rows[row]!, column);
      if (!student || typed.trim() === '' || isSame(typed, recorded)) continue;

      const computed = rows[row]![column] ?? '';
      merged[row]![column] = typed;
      record[row]![column] = `${computed}*`;
      names.add(student.name);
      const before = recorded.replace(/\*$/, '');
      if (column === sheet.gradeColumn && !isSame(before, computed))
        outdated.push(changeText(student.name, before, computed));
    }
  }
  return { rows: merged, record, names: [...names], outdated };
}

function changeText(name: string, before: string, after: string | undefined): string {
  return `${name} (${before || 'no grade'} to ${after || 'no grade'})`;
}

/** Like `changesFrom`, but without the comments, which change too often to be listed. */
export function replacedGrades(
  sheet: PlatformGradebook,
  rows: Rows,
  earlier: Pick<SavedTable, 'rows'>,
): readonly string[] {
  return changesFrom({ ...sheet, feedbackColumn: undefined }, rows, earlier);
}

/** Quotes each comment of the export that `rows` replace. */
export function replacedComments(sheet: PlatformGradebook, rows: Rows): readonly string[] {
  const { feedbackColumn } = sheet;
  if (feedbackColumn === undefined) {
    return [];
  }

  return sheet.students.flatMap((student, row) => {
    const before = sheet.rows[row]?.cells[feedbackColumn]?.trim() ?? '';
    const isReplaced = before !== '' && !isSame(before, rows[row]?.[feedbackColumn] ?? '');
    return student && isReplaced ? [`${student.name} (${quote(before)})`] : [];
  });
}

/** Describes how `rows` differ from the grades and comments that are in `earlier`. */
export function changesFrom(
  sheet: PlatformGradebook,
  rows: Rows,
  earlier: Pick<SavedTable, 'rows'>,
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
    if (grade) return [changeText(student.name, grade, rows[row]![gradeColumn])];
    return replaced(feedbackColumn) ? [`${student.name} (comment)`] : [];
  });
}

/** Finds a cell of `sheet` in a copy whose rows and columns may have been moved. */
function lookupIn({ rows: [header, ...rows] }: Pick<SavedTable, 'rows'>, sheet: PlatformGradebook) {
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
