import type { Invalid } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { cellFault, rowFault } from '../../class/table.js';
import type { Assignment } from '../../grading/assignment.js';
import { type Gradebook, maxPoints, type StudentGrades } from '../../grading/gradebook.js';
import { pointsIn } from '../../points.js';
import { HEADERS } from '../grade-table.js';
import { TOTAL } from './basis.js';
import { keptEdits } from './kept-edits.js';
import { isEdited, type MatchedRow, type MatchedTable } from './matched-rows.js';
import { renamedColumnFault } from './renamed-column.js';

/** Applies the manual edits of an earlier table. Fails if one has lost its student or its part. */
export function withOverrides(book: Gradebook, table: MatchedTable): Gradebook | Invalid {
  const { assignment } = book;
  const columnFault = renamedColumnFault(table, assignment);
  if (columnFault) {
    return columnFault;
  }

  const edited = new Map<StudentGrades, StudentGrades>();
  for (const matched of table.matches) {
    const { row, student } = matched;
    const fault = student
      ? editFault(matched, table, assignment)
      : unmatchedRowFault(matched, book);
    if (fault) {
      return fault;
    }
    if (student === undefined) {
      continue;
    }
    if (edited.has(student)) {
      return rowFault(row.source, `duplicate row for ${quote(row.name)}`);
    }
    edited.set(student, withEdits(student, matched, assignment));
  }

  const students = book.students.map((student) => edited.get(student) ?? student);
  return { ...book, students, ownColumns: table.ownColumns };
}

function withEdits(
  student: StudentGrades,
  { row, edits }: MatchedRow,
  assignment: Assignment,
): StudentGrades {
  const kept = keptEdits(row, edits, assignment, student);
  const mayBeOld = (name: string | undefined): boolean =>
    kept.some(({ entry, doubt }) => entry === name && doubt === 'origin');

  const grades = student.grades.map((grade) => ({
    ...grade,
    override: grade.part && edits.parts.get(grade.part.name),
    mayBeOldScore: mayBeOld(grade.part?.name),
  }));
  const override = {
    total: edits.total,
    mayBeOldTotal: mayBeOld(TOTAL),
    comment: edits.comment,
    cells: row.ownCells,
    edits: kept,
  };
  return { ...student, grades, override };
}

/** Rejects edits that do not fit the assignment, whose parts and points may have changed. */
function editFault(
  { row, edits }: MatchedRow,
  { headers }: MatchedTable,
  assignment: Assignment,
): Invalid | undefined {
  const maxima = new Map(assignment.parts.map(({ name, points }) => [name, points]));
  const orphan = [...edits.parts.keys()].find((name) => !maxima.has(name));
  if (orphan !== undefined) {
    const message = `${quote(orphan)} has manual points, but the assignment has no such part`;
    const hint = "rename the column to the part's name, or clear the cell";
    return cellFault(row.source, headers.indexOf(orphan), message, hint);
  }

  const scores = [
    ...[...row.parts].map(([name, cell]) => ({
      name,
      cell,
      edit: edits.parts.get(name),
      maximum: maxima.get(name),
    })),
    { name: HEADERS.total, cell: row.total, edit: edits.total, maximum: maxPoints(assignment) },
  ];
  for (const { name, cell, edit = 0, maximum = Number.POSITIVE_INFINITY } of scores) {
    if (cell !== '' && (pointsIn(cell) === undefined || edit > maximum)) {
      const range = Number.isFinite(maximum) ? ` from 0 to ${maximum}` : '';
      const message = `${name} must be a number${range}, not ${quote(cell)}`;
      const hint = 'correct the cell, or clear it to recompute it';
      return cellFault(row.source, headers.indexOf(name), message, hint);
    }
  }
  return undefined;
}

/** Rejects a row without a student if dropping it would lose a typed score or comment. */
function unmatchedRowFault(matched: MatchedRow, { students }: Gradebook): Invalid | undefined {
  const { row, reassignedTo } = matched;
  const scores = [row.total, ...row.parts.values()];
  const hasTypedScore = scores.some((cell) => cell !== '' && pointsIn(cell) === undefined);
  if (!isEdited(matched) && !hasTypedScore) {
    return undefined;
  }

  const message = `${quote(row.name)} does not match exactly one student, but has manual edits`;
  if (reassignedTo !== undefined) {
    const hint =
      `the roster has given this identifier to ${quote(reassignedTo)}; if that is the same ` +
      'student, type the new name into the row, and otherwise delete the row';
    return rowFault(row.source, message, hint);
  }

  const hasRoster = students.some(({ matches }) => matches !== undefined);
  const remedy = hasRoster
    ? "move its edits to the student's row and then delete it, or if there is no such row, make " +
      'its name and identifier agree with the roster'
    : 'correct the name, or add --roster if the table was written with --roster';
  const hint = `delete the row if it is a sum or its student has left; otherwise ${remedy}`;
  return rowFault(row.source, message, hint);
}
