import type { Invalid } from '../../../support/input/diagnostic.js';
import { visible } from '../../../support/text/escape.js';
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
 * Finds the columns by their cells and their order, which are the same in every language. Those in
 * brackets are optional (Moodle, mod/assign/gradingtable.php):
 *
 *     participant, [name, [identity fields]], status, [three dates], [group], [marker],
 *     grade, maximum, [workflow state], can be changed, [time submitted, [online text]],
 *     time graded, [feedback], [outcomes]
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
      columns.slice(i + 2, i + 5).some((it) => it.every(isTime)),
  );
  if (gradeColumn < 0)
    return rowFault(
      header,
      'the grade, maximum grade and last modified columns are missing',
      `${hint}; the grade type must be points, not a scale`,
    );
  const feedback = columns.findLastIndex((cells) => cells.every(isTime)) + 1;
  const status = statusColumn(header.cells, columns.slice(0, gradeColumn));
  // With blind marking there are no names, and the status comes second.
  const students = rows.map((row) => ({
    name: visible(cellOf(row, status > 1 ? 1 : 0)),
    participant: participantIn(cellOf(row, 0)),
    logins: row.cells.slice(2, status).filter((it) => /^\S+$/.test(it) && /[@\d]/.test(it)),
  }));
  const endsWithOutcomes = areOutcomes(
    header.cells.at(-1)!,
    columns.at(-1)!,
    columns[gradeColumn]!,
  );
  const end = endsWithOutcomes ? columns.length - 1 : columns.length;
  const feedbackColumn = feedback < end ? feedback : undefined;
  const maximum = columns[gradeColumn + 1]![0]!;
  return { kind: 'worksheet', table, students, maximum, gradeColumn, feedbackColumn };
}

type Column = readonly string[];

/**
 * Finds the status among the columns before the grade. A group or a marker looks like any other
 * text, so without a familiar header or the dates, it only tells names from repeated statuses.
 */
function statusColumn(headers: readonly string[], columns: readonly Column[]): number {
  const named = columns.findLastIndex((_, i) => /^(?:statu[st]|stato|estado)$/i.test(headers[i]!));
  if (named > 0) return named;
  const hasDates = (cells: Column): boolean => cells.every((it) => it === '' || isTime(it));
  const beforeDates = columns.findIndex((cells, i) => {
    const next = columns.slice(i + 1, i + 4);
    const isFilled = !cells.includes('') && next.flat().some(isTime);
    return isFilled && next.length === 3 && next.every(hasDates);
  });
  if (beforeDates > 0) return beforeDates;
  const [, second = []] = columns;
  const isBlind = 2 * new Set(second).size <= second.length && second.length > 2;
  return isBlind ? 1 : columns.findLastIndex((cells) => !hasDates(cells));
}

/**
 * Each cell of the outcomes starts with the first outcome's name and a colon. Comments from an
 * earlier grading may do that too, but then every row also has a grade.
 */
function areOutcomes(header: string, cells: Column, grades: Column): boolean {
  const [label, markup] = /^(<div[^>]*>)?[^\d:<][^:<]*: /.exec(cells[0]!) ?? [];
  if (label === undefined || !cells.every((it) => it.startsWith(label))) return false;
  if (/feedback|[ck]omm?ent/i.test(header)) return false;
  return /outcome/i.test(header + markup) || grades.some((it) => pointsIn(it) === undefined);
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
