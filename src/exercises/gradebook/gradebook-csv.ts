import { csvRow } from '../../words/csv.js';
import { visibleLines } from '../../words/visible.js';
import type { Student } from '../class/student.js';
import { spreadsheet } from '../class/table.js';
import type { Assignment } from '../grading/assignment.js';
import { computedPoints, pointsOf } from '../grading/grade.js';
import { checkDigits } from '../salted-seed.js';
import { linesHtml, remarks } from './feedback.js';
import { type Gradebook, knownSum, mostPoints, type StudentGrades, totalOf } from './gradebook.js';

/** The first columns are those of a grading worksheet of Moodle in English. */
export const HEADS = {
  identifier: 'Identifier',
  name: 'Full name',
  total: 'Grade',
  most: 'Maximum Grade',
  time: 'Last modified (grade)',
  comment: 'Feedback comments',
} as const;

/** The column that tells what a person has changed from what was computed. */
export const COMPUTED = 'Computed (do not edit)';

/** The gradebook for programs and for Moodle, where a comment is HTML. A student per row. */
export function gradebookCsv(book: Gradebook): string {
  return rowsOf(book, book.ownColumns !== undefined, linesHtml)
    .map(csvRow)
    .join('');
}

/** The same for a person with a spreadsheet. */
export function gradebookSpreadsheet(book: Gradebook): string {
  return spreadsheet(
    rowsOf(book, true, (it) => it),
    book.assignment.texts.decimalSign,
  );
}

function rowsOf(
  { assignment, students, ownColumns = [] }: Gradebook,
  isTracked: boolean,
  forMoodle: (comment: string) => string,
) {
  const parts = assignment.parts.map((it) => it.name);
  const head = [...Object.values(HEADS), ...parts, ...(isTracked ? [COMPUTED] : []), ...ownColumns];
  const rows = students.map((it) => {
    const comment = it.override?.comment ?? remarks(assignment, it);
    return [
      identifierOf(it.student),
      it.student.name,
      totalOf(it) ?? '',
      mostPoints(assignment),
      '',
      it.student.participant ? forMoodle(comment) : comment,
      ...parts.map((_, i) => pointsOf(it.grades[i]!) ?? ''),
      ...(isTracked ? [computedCell(assignment, it)] : []),
      ...ownColumns.map((_, i) => it.override?.cells[i] ?? ''),
    ];
  });
  return [head, ...rows];
}

export function identifierOf({ participant, number, logins }: Student): string {
  return participant ? `Participant ${participant}` : (number ?? logins?.[0] ?? '');
}

/** The sum, the computed points of each part, and the comment: `sum 3: 1 2 #12345678`. */
export function computedCell(assignment: Assignment, own: StudentGrades): string {
  const parts = assignment.parts.map((_, i) => computedPoints(own.grades[i]!) ?? '?');
  const sum = knownSum(own.grades.map(pointsOf)) ?? '?';
  return `sum ${sum}: ${parts.join(' ')} ${commentMark(remarks(assignment, own))}`;
}

/** Spreadsheets change blanks and line breaks, and lose signs that their encoding lacks. */
export function commentMark(comment: string): string {
  return `#${checkDigits(
    visibleLines(comment)
      .normalize()
      .replace(/[^!->@-~]/g, ''),
    8,
  )}`;
}
