import type { Invalid } from '../../input/diagnostic.js';
import { visible } from '../../text/escape.js';
import { pointsIn } from '../points.js';
import type { Student } from './student.js';
import { cellOf, rowFault, type SavedTable } from './table.js';

/** A Moodle assignment's grading worksheet. */
export interface MoodleWorksheet {
  readonly kind: 'worksheet';
  readonly table: SavedTable;
  /** One per row below the header. */
  readonly students: readonly Student[];
  /** The maximum grade as written, such as `100,00`. */
  readonly maximum: string;
  readonly gradeColumn: number;
  /** Undefined if the assignment has no feedback comments. */
  readonly feedbackColumn: number | undefined;
}

/**
 * Finds the columns by their cells and their order, which are the same in every language: the
 * participant comes first, the maximum and a time follow the grade, and the feedback follows the
 * last time (Moodle, mod/assign/gradingtable.php).
 */
export function moodleWorksheet(table: SavedTable): MoodleWorksheet | Invalid {
  const [header, ...rows] = table.rows;
  const hint = 'use the file from "Download grading worksheet" in Moodle';
  const other = rows.find((it) => participantIn(cellOf(it, 0)) === undefined);
  if (header === undefined || rows.length === 0 || other)
    return rowFault(other, 'expected a row that begins with a Moodle participant ID', hint);
  const uneven = rows.find((it) => it.cells.length !== header.cells.length);
  if (uneven) return rowFault(uneven, `expected ${header.cells.length} cells, as in the header`);
  const columns = header.cells.map((_, i) => rows.map((it) => cellOf(it, i)));
  const gradeColumn = columns.findLastIndex(
    (cells, i) =>
      cells.every(isGrade) &&
      isMaximum(columns[i + 1] ?? []) &&
      columns.slice(i + 2, i + 4).some((it) => it.every(isTime)),
  );
  if (gradeColumn < 0)
    return rowFault(
      header,
      'the grade, maximum grade and last modified columns are missing',
      `${hint}; the grade type must be points, not a scale`,
    );
  const feedback = columns.findLastIndex((cells) => cells.every(isTime)) + 1;
  // A deadline override adds three date columns before the grade.
  const dates = columns.slice(Math.max(0, gradeColumn - 3), gradeColumn).flat();
  const hasDates = dates.every((it) => it === '' || isTime(it));
  const personal = hasDates ? gradeColumn - 3 : gradeColumn;
  // With blind marking there are no names, and the status comes second.
  const students = rows.map((row) => ({
    name: visible(cellOf(row, personal > 2 ? 1 : 0)),
    participant: participantIn(cellOf(row, 0)),
    logins: row.cells.slice(2, personal).filter((it) => /^\S+$/.test(it) && /[@\d]/.test(it)),
  }));
  const feedbackColumn = feedback < columns.length ? feedback : undefined;
  const maximum = columns[gradeColumn + 1]![0]!;
  return { kind: 'worksheet', table, students, maximum, gradeColumn, feedbackColumn };
}

/** The number in `Participant 7` or `Teilnehmer/in7`. */
function participantIn(cell: string): string | undefined {
  return /^\D+(\d{1,15})$/.exec(cell)?.[1];
}

function isGrade(cell: string): boolean {
  return cell === '' || cell === '-' || pointsIn(cell) !== undefined;
}

function isMaximum([first = '', ...others]: readonly string[]): boolean {
  return (pointsIn(first) ?? 0) > 0 && others.every((it) => it === first);
}

function isTime(cell: string): boolean {
  return cell === '-' || (cell.length < 80 && /\d{4}[^<@]*\s\d\d?[:.h]\d\d/.test(cell));
}
