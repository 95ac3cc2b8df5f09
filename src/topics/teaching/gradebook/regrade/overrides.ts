import type { Invalid } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { rowFault } from '../../class/table.js';
import type { Assignment } from '../../grading/assignment.js';
import { type Gradebook, maxPoints, type StudentGrades } from '../../grading/grade.js';
import { pointsIn } from '../../points.js';
import { HEADERS, identifierOf } from '../grade-table.js';
import { computedCellOf } from './computed-cell.js';
import type { EarlierRow, EarlierTable } from './earlier-table.js';
import { keptEdits } from './kept-edits.js';
import { editsIn, type FreshResult, type RowEdits } from './row-edits.js';
import { mayBeSameName, RowFinder } from './row-finder.js';

/** A row of an earlier table, with today's grades of its student if there still is one. */
export interface MatchedRow {
  readonly row: EarlierRow;
  readonly student: StudentGrades | undefined;
  readonly edits: RowEdits;
}

/** Finds the student and the edits of each row. `book` must not have any overrides yet. */
export function matchRows(book: Gradebook, { rows }: EarlierTable): readonly MatchedRow[] {
  const students = new RowFinder(book.students, ({ student }) => ({
    identifier: identifierOf(student),
    name: student.name,
  }));
  return rows.map((row) => {
    const found = students.find(row);
    // An earlier run has written this name, so a different one means that the ID was reassigned.
    const isOther = found && row.baseline && !mayBeSameName(row.name, found.student.name);
    const student = isOther ? undefined : found;
    return { row, student, edits: editsIn(row, student && freshResult(book.assignment, student)) };
  });
}

function freshResult(assignment: Assignment, student: StudentGrades): FreshResult {
  const cell = computedCellOf(assignment, student);
  const parts = assignment.parts.map(({ name }, index) => [name, cell.parts[index]!] as const);
  return { ...cell, parts: new Map(parts) };
}

export function isEdited({ row, edits }: MatchedRow): boolean {
  const { parts, total, comment } = edits;
  return (
    parts.size > 0 || total !== undefined || comment !== undefined || row.ownCells.some(Boolean)
  );
}

/** Applies the manual edits of an earlier table. Fails if one has lost its student or its part. */
export function withOverrides(book: Gradebook, table: EarlierTable): Gradebook | Invalid {
  const { assignment } = book;
  const edited = new Map<StudentGrades, StudentGrades>();
  for (const matched of matchRows(book, table)) {
    const { row, student, edits } = matched;
    const fault = editFault(matched, book);
    if (fault) {
      return fault;
    }
    if (student === undefined) {
      continue;
    }
    if (edited.has(student)) {
      return rowFault(row.source, `duplicate row for ${quote(row.name)}`);
    }

    const grades = student.grades.map((grade) => ({
      ...grade,
      override: grade.part && edits.parts.get(grade.part.name),
    }));
    const { total, comment } = edits;
    const kept = keptEdits(row, edits, assignment, student);
    const override = { total, comment, cells: row.ownCells, edits: kept };
    edited.set(student, { ...student, grades, override });
  }

  const students = book.students.map((student) => edited.get(student) ?? student);
  return { ...book, students, ownColumns: table.ownColumns };
}

/** Only the edits must fit the assignment, whose parts and points may have changed. */
function editFault(matched: MatchedRow, { assignment, students }: Gradebook): Invalid | undefined {
  const { row, student, edits } = matched;
  const maxima = new Map(assignment.parts.map(({ name, points }) => [name, points]));
  const orphan = [...edits.parts.keys()].find((name) => !maxima.has(name));
  if (orphan !== undefined) {
    const message = `${quote(orphan)} has manual points, but the assignment has no such part`;
    return rowFault(row.source, message, "rename the column to the part's name, or clear the cell");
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
      return rowFault(row.source, message, 'correct the cell, or clear it to recompute it');
    }
  }

  if (student === undefined && isEdited(matched)) {
    const hasRoster = students.some(({ matches }) => matches !== undefined);
    const remedy = hasRoster
      ? "make the row's name and identifier agree with the roster"
      : 'if the table was written with --roster, add that option; otherwise correct the name';
    return rowFault(
      row.source,
      `${quote(row.name)} does not match exactly one student, but has manual edits`,
      `${remedy}, or delete the row if the student has left`,
    );
  }
  return undefined;
}
