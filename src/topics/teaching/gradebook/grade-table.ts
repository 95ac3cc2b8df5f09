import { csvRow } from '../../../support/text/escape.js';
import type { Student } from '../class/student.js';
import { spreadsheet } from '../class/table.js';
import { type Gradebook, maxPoints, pointsOf, totalOf } from '../grading/grade.js';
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
  return rowsOf(book, book.ownColumns !== undefined, linesHtml)
    .map(csvRow)
    .join('');
}

/** The gradebook for spreadsheet users. */
export function gradebookSpreadsheet(book: Gradebook): string {
  const rows = rowsOf(book, true, (it) => it);
  return spreadsheet(rows, book.assignment.texts.decimalSign);
}

/**
 * The header and a row per student. `ownColumns` are those that the instructor added. `forMoodle`
 * formats the comment for a student with a Moodle ID (`participant`).
 */
function rowsOf(
  { assignment, students, ownColumns = [] }: Gradebook,
  hasComputedColumn: boolean,
  forMoodle: (comment: string) => string,
) {
  const parts = assignment.parts.map((it) => it.name);
  const header = [
    ...Object.values(HEADERS),
    ...parts,
    ...(hasComputedColumn ? [COMPUTED_COLUMN] : []),
    ...ownColumns,
  ];
  const rows = students.map((it) => {
    const comment = it.override?.comment ?? firstErrors(assignment, it);
    return [
      identifierOf(it.student),
      it.student.name,
      totalOf(it) ?? '',
      maxPoints(assignment),
      '',
      it.student.participant ? forMoodle(comment) : comment,
      ...parts.map((_, i) => pointsOf(it.grades[i]!) ?? ''),
      ...(hasComputedColumn ? [formatComputedCell(computedCellOf(assignment, it))] : []),
      ...ownColumns.map((_, i) => it.override?.cells[i] ?? ''),
    ];
  });
  return [header, ...rows];
}

export function identifierOf({ participant, account, number, logins }: Student): string {
  return participant ? `Participant ${participant}` : (number ?? logins?.[0] ?? account ?? '');
}
