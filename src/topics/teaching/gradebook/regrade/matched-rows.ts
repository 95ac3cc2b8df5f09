import { identifierOf } from '../../class/student.js';
import type { Assignment } from '../../grading/assignment.js';
import type { Gradebook, StudentGrades } from '../../grading/gradebook.js';
import { firstErrors } from '../feedback.js';
import { computedCellOf } from './computed-cell.js';
import type { EarlierRow, EarlierTable } from './earlier-table.js';
import { editsIn, type FreshResult, type RowEdits } from './row-edits.js';
import { isRespelling, mayBeSameName, RowFinder } from './row-finder.js';

/** An earlier table whose rows have been matched to today's students. */
export interface MatchedTable extends EarlierTable {
  readonly matches: readonly MatchedRow[];
}

/** A row of an earlier table, with today's grades of its student if there still is one. */
export interface MatchedRow {
  readonly row: EarlierRow;
  readonly student: StudentGrades | undefined;
  readonly edits: RowEdits;
  /** The name of the other student to whom the roster has given the row's identifier. */
  readonly reassignedTo: string | undefined;
}

/** Finds the student and the edits of each row. `book` must not have any overrides yet. */
export function matchRows(book: Gradebook, table: EarlierTable): MatchedTable {
  const students = new RowFinder(book.students, ({ student }) => ({
    identifier: identifierOf(student),
    name: student.name,
  }));

  const matches = table.rows.map((row) => {
    const identified = students.find(row);
    const name = identified?.student.name;
    const reassignedTo = name !== undefined && isReassigned(row, name) ? name : undefined;
    const student = reassignedTo === undefined ? identified : undefined;
    const edits = editsIn(row, student && freshResult(book.assignment, student));
    return { row, student, edits, reassignedTo };
  });
  return { ...table, matches };
}

/**
 * Whether the record shows that the row's identifier belonged to an unrelated name. By typing
 * today's name into the row, the instructor says that it is the same student.
 */
function isReassigned({ name, recordedKey }: EarlierRow, today: string): boolean {
  const isRelated = (other: string): boolean =>
    mayBeSameName(other, today) || isRespelling(other, today);
  return recordedKey !== undefined && !isRelated(recordedKey.name) && !isRelated(name);
}

function freshResult(assignment: Assignment, student: StudentGrades): FreshResult {
  const cell = computedCellOf(assignment, student);
  const parts = assignment.parts.map(({ name }, index) => [name, cell.parts[index]!] as const);
  return { ...cell, parts: new Map(parts), comment: firstErrors(assignment, student) };
}

/** The rows of submissions that were not on the roster, and are now credited to a student. */
export function creditedRows(
  rows: readonly MatchedRow[],
  students: readonly StudentGrades[],
): readonly MatchedRow[] {
  const credited = new Set(
    students.flatMap(({ matches = [] }) => matches.map(({ submission }) => submission.normalize())),
  );
  return rows.filter(({ row, student }) => student === undefined && credited.has(row.name));
}

export function isEdited({ row, edits }: MatchedRow): boolean {
  const { parts, total, comment } = edits;
  return (
    parts.size > 0 || total !== undefined || comment !== undefined || row.ownCells.some(Boolean)
  );
}
