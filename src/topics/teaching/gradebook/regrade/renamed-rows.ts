import { quote } from '../../../../support/text/json.js';
import { list } from '../../../../support/text/list.js';
import { labelOf, type StudentGrades } from '../../grading/gradebook.js';
import type { MatchedRow } from './matched-rows.js';

/** Rows that have lost their student, probably because the instructor has corrected a name. */
export interface RenamedRows {
  readonly rows: readonly MatchedRow[];
  /** The students who have no row, and so get a new one. */
  readonly students: readonly StudentGrades[];
}

/**
 * Finds the computed rows under a name that the last run is not known to have written. This only
 * chooses the wording of a warning, because such a row's edits never go to any student.
 */
export function renamedRows(
  matches: readonly MatchedRow[],
  allStudents: readonly StudentGrades[],
): RenamedRows {
  const matched = new Set(matches.map(({ student }) => student));
  const students = allStudents.filter((student) => !matched.has(student));
  const isRenamed = ({ row, student }: MatchedRow): boolean =>
    student === undefined && row.baseline !== undefined && row.recordedKey === undefined;
  return { rows: students.length > 0 ? matches.filter(isRenamed) : [], students };
}

export function renamedRowsWarning({ rows, students }: RenamedRows): string | undefined {
  if (rows.length === 0) {
    return undefined;
  }
  const typedNames = rows.map(({ row }) => quote(row.name));
  const names = students.map((student) => labelOf(student));
  return (
    `No student is called ${list(typedNames, 'or')}, so the table lists ${list(names)} instead. ` +
    'A name cannot be changed in the table, so correct it in the file for --roster.'
  );
}
