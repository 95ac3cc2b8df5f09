import type { Invalid } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';
import { list } from '../../../support/text/list.js';
import { moodleWorksheet } from '../class/moodle-worksheet.js';
import { PLATFORMS } from '../class/platforms.js';
import { layoutOf, rosterOf } from '../class/roster.js';
import { foldCase, type Student } from '../class/student.js';
import { cellOf, rowFault, type SavedRow, type SavedTable, tableFile } from '../class/table.js';
import { pointsIn } from '../points.js';

/** A table that a platform exported, and that it imports again once the grades are filled in. */
export interface PlatformGradebook {
  readonly rows: readonly SavedRow[];
  /** The student in each row, if it has one. */
  readonly students: readonly (Student | undefined)[];
  /** The maximum grade as written, such as `100,00`. */
  readonly maximum: string;
  /** The column by which the platform identifies a student. */
  readonly idColumn: number;
  readonly gradeColumn: number;
  readonly feedbackColumn: number | undefined;
  /** What to tell the instructor about the columns. */
  readonly note: string | undefined;
  readonly format: (rows: readonly (readonly string[])[]) => string;
}

/** Reads a Moodle grading worksheet, or the column `title` of a Canvas gradebook. */
export function platformGradebook(table: SavedTable, title: string): PlatformGradebook | Invalid {
  if (layoutOf(table.rows) === PLATFORMS.canvas.roster) return canvasGradebook(table, title);
  const sheet = moodleWorksheet(table);
  if (sheet.kind === 'invalid') return sheet;
  const { maximum, gradeColumn, feedbackColumn } = sheet;
  return {
    ...{ rows: table.rows, students: [undefined, ...sheet.students] },
    ...{ maximum, idColumn: 0, gradeColumn, feedbackColumn },
    note: feedbackColumn ? undefined : 'The file has no column for feedback comments.',
    format: (rows) => tableFile(rows, table.separator),
  };
}

/** Canvas appends the assignment's ID to its title, as in `Homework 3 (77)`. */
const ASSIGNMENT_ID = / \(\d+\)$/;

/**
 * Keeps the columns up to `Section` and one assignment, so that an import cannot reset the grades
 * of other assignments (Canvas, lib/gradebook_importer.rb).
 */
function canvasGradebook(table: SavedTable, title: string): PlatformGradebook | Invalid {
  const roster = rosterOf(table, 1);
  if (roster.kind === 'invalid') return roster;
  const header = table.rows[0]!;
  const headers = header.cells.map((_, i) => cellOf(header, i));
  const [idColumn, section] = [headers.indexOf('ID'), headers.indexOf('Section')];
  const points = table.rows.find((it) => cellOf(it, 0) === 'Points Possible');
  if (points === undefined || idColumn < 0 || section < 0)
    return rowFault(
      header,
      'expected the columns "ID" and "Section", and a row "Points Possible"',
      'use the gradebook as Canvas exports it',
    );
  const byAccount = new Map(roster.students.map((it) => [it.account, it]));
  const students = table.rows.map((it) => byAccount.get(cellOf(it, idColumn)));
  const all = headers.flatMap((it, i) => (i > section && ASSIGNMENT_ID.test(it) ? [i] : []));
  const titled = all.filter((i) =>
    [headers[i]!, headers[i]!.replace(ASSIGNMENT_ID, '')].map(foldCase).includes(foldCase(title)),
  );
  const isUngraded = (i: number) =>
    table.rows.every((it, row) => !students[row] || cellOf(it, i) === '');
  const [column, other] = titled.length === 0 && all.length === 1 ? all.filter(isUngraded) : titled;
  if (column === undefined || other !== undefined)
    return rowFault(
      header,
      `expected exactly one assignment called ${quote(title)}`,
      all.length > 0
        ? `choose the column with --title: ${list(
            all.slice(-10).map((i) => quote(headers[i])),
            'or',
          )}`
        : 'publish the assignment in Canvas, and export the gradebook again',
    );
  const maximum = cellOf(points, column);
  if (!pointsIn(maximum))
    return rowFault(points, `${quote(headers[column])} has no points`, 'set its points in Canvas');
  const rows = table.rows.map(({ line, cells }) => ({
    line,
    cells: [...headers.slice(0, section + 1).keys(), column].map((i) => cells[i] ?? ''),
  }));
  return {
    ...{ rows, students, maximum, idColumn, gradeColumn: section + 1, feedbackColumn: undefined },
    note: `The grades are in the column ${quote(headers[column])}.`,
    // Canvas detects only these two separators, and does not need the byte-order mark.
    format: (filled) => tableFile(filled, table.separator === ';' ? ';' : ',').slice(1),
  };
}
