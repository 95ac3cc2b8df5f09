import type { Invalid } from '../../../support/input/diagnostic.js';
import { csvRow, visibleLines } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import type { Student } from '../class/student.js';
import { cellOf, rowFault, type SavedRow, type SavedTable, spreadsheet } from '../class/table.js';
import type { Assignment } from '../grading/assignment.js';
import {
  computedPoints,
  type Gradebook,
  knownSum,
  maxPoints,
  pointsOf,
  type StudentGrades,
  totalOf,
} from '../grading/grade.js';
import { pointsIn } from '../points.js';
import { checkDigits } from '../salted-seed.js';
import { htmlText } from '../submissions/attempt.js';
import { firstErrors, linesHtml } from './feedback.js';

/** The first columns match Moodle's English grading worksheet. */
const HEADERS = {
  identifier: 'Identifier',
  name: 'Full name',
  total: 'Grade',
  most: 'Maximum Grade',
  time: 'Last modified (grade)',
  comment: 'Feedback comments',
} as const;

/** The column that distinguishes manual edits from computed values. */
const COMPUTED_COLUMN = 'Computed (do not edit)';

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
      ...(hasComputedColumn ? [computedCell(assignment, it)] : []),
      ...ownColumns.map((_, i) => it.override?.cells[i] ?? ''),
    ];
  });
  return [header, ...rows];
}

function identifierOf({ participant, account, number, logins }: Student): string {
  return participant ? `Participant ${participant}` : (number ?? logins?.[0] ?? account ?? '');
}

/** The sum, each part's computed points, and the comment's hash: `sum 3: 1 2 #12345678`. */
function computedCell(assignment: Assignment, studentGrades: StudentGrades): string {
  const parts = assignment.parts.map((_, i) => computedPoints(studentGrades.grades[i]!) ?? '?');
  const sum = knownSum(studentGrades.grades.map(pointsOf)) ?? '?';
  return `sum ${sum}: ${parts.join(' ')} ${commentHash(firstErrors(assignment, studentGrades))}`;
}

/** Hashes a comment, ignoring whitespace and characters that a spreadsheet may change. */
function commentHash(comment: string): string {
  const text = visibleLines(comment).normalize();
  // Keep printable ASCII except `?`, which replaces characters that an encoding lacks.
  return `#${checkDigits(text.replace(/[^!->@-~]/g, ''), 8)}`;
}

/** Returns a row's cell by column header, or undefined if there is no such column. */
type Cells = (header: string) => string | undefined;

/**
 * Applies the manual edits in a grade table: the cells that differ from its `COMPUTED_COLUMN`
 * column or, without that column, from the current results.
 */
export function withOverrides(
  book: Gradebook,
  { rows: [header, ...rows] }: SavedTable,
): Gradebook | Invalid {
  const { assignment } = book;
  const headers =
    header?.cells.map((_, i) => cellOf(header, i).replace(/^(?:full )?name$/i, HEADERS.name)) ?? [];
  const changeable = [HEADERS.total, HEADERS.comment, ...assignment.parts.map((it) => it.name)];
  if (!headers.includes(HEADERS.name) || !headers.some((it) => changeable.includes(it)))
    return rowFault(
      header,
      `expected a "${HEADERS.name}" column, and a column for "${HEADERS.total}" or a part`,
      'use the table written by -o',
    );
  const standardHeaders = [...Object.values(HEADERS), COMPUTED_COLUMN, ...changeable];
  const addedColumns = headers.flatMap((it, i) => (standardHeaders.includes(it) ? [] : [i]));
  const find = rowFinder(book);
  const changed = new Map<StudentGrades, StudentGrades>();
  for (const row of rows) {
    const cells: Cells = (it) =>
      headers.includes(it) ? cellOf(row, headers.indexOf(it)) : undefined;
    const student = find(cells);
    const computed = cells(COMPUTED_COLUMN) || (student && computedCell(assignment, student));
    const fault = cellFault(row, cells, assignment);
    if (fault) return fault;
    const { parts, ...override } = {
      ...changesIn(cells, computed, assignment),
      cells: addedColumns.map((i) => cellOf(row, i)),
    };
    const name = quote(cells(HEADERS.name));
    if (student === undefined && isUntouched(parts, override)) continue;
    if (student === undefined)
      return rowFault(
        row,
        `${name} does not match exactly one student`,
        'fix the name, or add the student to the --roster file',
      );
    if (changed.has(student)) return rowFault(row, `duplicate row for ${name}`);
    const grades = student.grades.map((it, i) => ({ ...it, override: parts[i] }));
    changed.set(student, { ...student, grades, override });
  }
  const students = book.students.map((it) => changed.get(it) ?? it);
  return { ...book, students, ownColumns: addedColumns.map((i) => headers[i]!) };
}

/** Finds a student by name, or by identifier if the name is shared or garbled. */
function rowFinder({ students }: Gradebook): (cells: Cells) => StudentGrades | undefined {
  // The keys to try, in order: name and ID, ID alone, and name alone unless the ID is Moodle's.
  const keysOf = (name = '', identifier = '') => {
    const id = identifier.replace(/^0+/, '');
    return [
      `${name}\n${id}`,
      ...(id ? [`\n${id}`] : []),
      ...(/^Participant/.test(id) ? [] : [name]),
    ];
  };
  // A key that several students share maps to undefined.
  const index = new Map<string, StudentGrades | undefined>();
  for (const it of students)
    for (const key of new Set([
      ...keysOf(it.student.name, identifierOf(it.student)),
      it.student.name,
    ]))
      index.set(key, index.has(key) ? undefined : it);
  return (cells) =>
    keysOf(cells(HEADERS.name), cells(HEADERS.identifier))
      .map((it) => index.get(it))
      .find(Boolean);
}

function cellFault(row: SavedRow, cells: Cells, assignment: Assignment): Invalid | undefined {
  const { parts } = assignment;
  const computed = cells(COMPUTED_COLUMN);
  if (computed && !new RegExp(`^sum \\S+:(?: \\S+){${parts.length}} #\\d+$`).test(computed))
    return rowFault(
      row,
      `${quote(computed)} was not computed for these parts`,
      'use the table for this assignment, or delete that column',
    );
  for (const { name, points } of [
    ...parts,
    { name: HEADERS.total, points: maxPoints(assignment) },
  ]) {
    const cell = cells(name);
    if (cell && (pointsIn(cell) ?? Number.POSITIVE_INFINITY) > points)
      return rowFault(row, `${name} must be a number from 0 to ${points}, not ${quote(cell)}`);
  }
  return undefined;
}

/**
 * A row's manual edits, with undefined for each value that is unchanged. An empty cell is no edit.
 * Nor is a total that equals the sum of its row, so it is recomputed from the parts.
 */
function changesIn(cells: Cells, computed: string | undefined, { parts }: Assignment) {
  // `before` holds each part's computed points, followed by the comment's hash.
  const [, sum = '', ...before] = computed?.split(/:? /) ?? [];
  const written = parts.map((it) => pointsIn(cells(it.name) ?? ''));
  const total = pointsIn(cells(HEADERS.total) ?? '');
  const comment = plainComment(cells(HEADERS.comment) ?? '', cells(HEADERS.identifier));
  return {
    parts: written.map((it, i) => (it === pointsIn(before[i] ?? '') ? undefined : it)),
    total: total === pointsIn(sum) || total === knownSum(written) ? undefined : total,
    comment: comment === '' || commentHash(comment) === before.at(-1) ? undefined : comment,
  };
}

/** In the table for Moodle, comments are HTML. */
function plainComment(cell: string, identifier = ''): string {
  const isHtml = identifier.startsWith('Participant') && /<br>|&#\d+;/.test(cell);
  return isHtml ? htmlText(cell).trim() : cell;
}

function isUntouched(
  parts: readonly (number | undefined)[],
  { total, comment, cells }: NonNullable<StudentGrades['override']>,
): boolean {
  return [...parts, total, comment].every((it) => it === undefined) && !cells.some(Boolean);
}
