import { type CsvCell, csvRow, withoutFormatCharacters } from '../../../support/text/escape.js';
import { identifierOf } from '../class/student.js';
import { dialectFor, spreadsheet } from '../class/table.js';
import type { Assignment } from '../grading/assignment.js';
import { pointsOf } from '../grading/grade.js';
import { type Gradebook, maxPoints, type StudentGrades, totalOf } from '../grading/gradebook.js';
import { firstErrors, linesHtml } from './feedback.js';
import { computedCellOf, formatComputedCell } from './regrade/computed-cell.js';

/** The first columns match Moodle's English grading worksheet. */
export const HEADERS = {
  identifier: 'Identifier',
  name: 'Full name',
  total: 'Grade',
  most: 'Maximum Grade',
  time: 'Last modified (grade)',
  comment: 'Feedback comments',
} as const;

/** The column that distinguishes manual edits from computed values. */
export const COMPUTED_COLUMN = 'Computed (do not edit)';

/** The gradebook for scripts and for Moodle, which expects HTML comments. One row per student. */
export function gradebookCsv(book: Gradebook): string {
  const hasComputedColumn = book.ownColumns !== undefined;
  return rowsOf(book, { hasComputedColumn, isForMoodle: true }).map(csvRow).join('');
}

/** The gradebook for spreadsheet users. */
export function gradebookSpreadsheet(
  book: Gradebook,
  dialect = dialectFor(book.assignment.texts.decimalSign),
): string {
  return spreadsheet(rowsOf(book, { hasComputedColumn: true, isForMoodle: false }), dialect);
}

interface TableLayout {
  readonly hasComputedColumn: boolean;
  /** Whether the comment is HTML for each student who has a Moodle ID. */
  readonly isForMoodle: boolean;
}

/** The header and a row per student. `ownColumns` are those that the instructor added. */
function rowsOf(
  { assignment, students, ownColumns = [] }: Gradebook,
  { hasComputedColumn, isForMoodle }: TableLayout,
): readonly (readonly CsvCell[])[] {
  const parts = assignment.parts.map(({ name }) => name);
  const header = [
    ...Object.values(HEADERS),
    ...parts,
    ...(hasComputedColumn ? [COMPUTED_COLUMN] : []),
    ...ownColumns.map((typed) => ({ typed })),
  ];

  const rows = students.map((grades) => {
    const { student, override } = grades;
    const isHtml = isForMoodle && Boolean(student.participant);
    return [
      identifierOf(student),
      student.name,
      totalOf(grades) ?? '',
      maxPoints(assignment),
      '',
      commentCell(assignment, grades, { isHtml }),
      ...parts.map((_, index) => pointsOf(grades.grades[index]!) ?? ''),
      ...(hasComputedColumn ? [formatComputedCell(computedCellOf(assignment, grades))] : []),
      ...ownColumns.map((_, index) => ({ typed: override?.cells[index] ?? '' })),
    ];
  });
  return [header, ...rows];
}

function commentCell(
  assignment: Assignment,
  grades: StudentGrades,
  { isHtml }: { readonly isHtml: boolean },
): CsvCell {
  const typed = grades.override?.comment;
  if (typed !== undefined) {
    return isHtml ? linesHtml(withoutFormatCharacters(typed)) : { typed };
  }
  const computed = firstErrors(assignment, grades);
  return isHtml ? linesHtml(computed) : computed;
}
