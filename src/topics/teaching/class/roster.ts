import type { Invalid } from '../../../support/input/diagnostic.js';
import { editDistance } from '../../../support/text/closest.js';
import { visible } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import type { SheetTexts } from '../texts/en.js';
import { LANGUAGES } from '../texts/languages.js';
import { finderOf } from './matching.js';
import { moodleWorksheet } from './moodle-worksheet.js';
import {
  type LearningPlatform,
  PLATFORMS,
  type RosterField,
  type RosterLayout,
} from './platforms.js';
import type { Student } from './student.js';
import {
  cellFault,
  cellOf,
  dialectFor,
  MAX_STUDENTS,
  openQuoteFault,
  rowFault,
  type SavedRow,
  type SavedTable,
  spreadsheet,
} from './table.js';

/** The students in a class, and the worksheet variant that each one has. */
export interface Roster {
  readonly kind: 'roster';
  readonly students: readonly EnrolledStudent[];
  /** The highest variant number. */
  readonly variants: number;
  /** True if the file names the variant of every student, so that its order does not matter. */
  readonly isSettled: boolean;
  /** On the columns that may be meant to give the variants, but do not. */
  readonly notes: readonly string[];
}

export interface EnrolledStudent extends Student {
  /** Counts from 1. */
  readonly variant: number;
}

/**
 * Reads a roster from a table. Students without a variant keep the one that they have in `earlier`.
 * The rest are assigned one of `variants` round-robin, or a new variant each if `variants` is
 * undefined.
 */
export function rosterOf(
  table: SavedTable,
  variants: number | undefined,
  earlier?: Roster,
): Roster | Invalid {
  const moodle = moodleWorksheet(table);
  const moodleStudents = moodle.kind === 'worksheet' ? moodle.students : undefined;
  const start = moodleStudents ? 0 : table.rows.findIndex(isHeader);
  const headerRow = table.rows[start];
  if (headerRow === undefined)
    return rowFault(
      table.rows[0],
      'the roster has no "name" column',
      'add a header row, such as "name,number"',
    );
  const layout = layoutOf(table.rows.slice(start));
  const rows = table.rows.slice(start + 1).filter((it) => isStudent(it, headerRow));
  // Moodle's first column is called "ID", but does not hold a student number.
  const fields = headerRow.cells.map((it, i) =>
    moodleStudents && i === 0 ? undefined : fieldOf(it, layout),
  );
  const swallowedRows = openQuoteFault(rows, (_, column) => fields[column] !== undefined);
  if (swallowedRows) return swallowedRows;

  const all = rows.map((row, i) => ({
    ...entryOf(withoutPrefixes(row, layout), fields),
    ...moodleStudents?.[i],
  }));
  const isEnrolled = (it: Student): boolean =>
    it.number !== undefined || !layout?.otherRows?.test(it.name);
  const entries = all.filter(isEnrolled);
  if (entries.length === 0) return rowFault(headerRow, 'there are no students below this header');
  const fault = firstFault(entries, fields);
  if (fault) return fault;
  const findEarlier = finderOf(earlier?.students ?? []);
  let highest = Math.max(earlier?.variants ?? 0, ...entries.map((it) => Number(it.variant ?? 0)));
  // A row such as Canvas's "Points Possible" also uses up a variant. Worksheets that were handed
  // out with earlier releases depend on this.
  const students = (earlier ? entries : all)
    .map(({ row: _, variant, ...student }, i) => ({
      ...student,
      variant: Number(
        variant ?? findEarlier(student)?.variant ?? (variants ? 1 + (i % variants) : ++highest),
      ),
    }))
    .filter(isEnrolled);
  const isSettled = entries.every((it) => it.variant !== undefined);
  return {
    kind: 'roster',
    students,
    variants: Math.max(...students.map((it) => it.variant)),
    isSettled,
    notes: variantColumnNotes(headerRow.cells, fields),
  };
}

function variantColumnNotes(
  headers: readonly string[],
  fields: readonly (RosterField | undefined)[],
): readonly string[] {
  const first = fields.indexOf('variant');
  return headers.flatMap((header, i) => {
    if (fields[i] === 'variant' && i > first)
      return `the variant in column ${i + 1} counts only if column ${first + 1} is empty`;
    const isMisspelt = fields[i] === undefined && editDistance(keyOf(header), 'variant') <= 2;
    return isMisspelt ? `the column ${quote(header)} is ignored; did you mean "variant"?` : [];
  });
}

/** Adds the students of `later` to a class. Those who are in both are taken from `later`. */
export function mergedRoster(earlier: Roster, later: Roster): Roster {
  const findEarlier = finderOf(earlier.students);
  const replaced = new Set(later.students.map(findEarlier));
  const students = [...earlier.students.filter((it) => !replaced.has(it)), ...later.students];
  return { ...later, students, variants: Math.max(earlier.variants, later.variants) };
}

/** Formats the roster with each student's variant, so that it can be read back later. */
export function rosterFile({ students }: Roster, { decimalSign }: SheetTexts): string {
  const hasAccounts = students.some((it) => it.account);
  const header = ['name', 'variant', 'number', 'participant', 'login'];
  const rows = students.map((it) => [
    it.name,
    it.variant,
    it.number ?? '',
    it.participant ?? '',
    it.logins?.join(' ') ?? '',
    ...(hasAccounts ? [it.account ?? ''] : []),
  ]);
  return spreadsheet(
    [hasAccounts ? [...header, 'canvas id'] : header, ...rows],
    dialectFor(decimalSign),
  );
}

/** What each column header means, in any language. Keys are normalised by `keyOf`. */
const FIELDS = new Map<string, RosterField>([
  ['canvasid', 'account'],
  ['participant', 'participant'],
  ...Object.values(LANGUAGES)
    .flatMap((it) => Object.entries(it.columns))
    .flatMap(([field, headers]) => headers.map((it) => [it, field as RosterField] as const)),
]);

/** Whether a column title identifies students. Every kind of table has such a column. */
export function isKnownColumn(header: string): boolean {
  return fieldOf(header) !== undefined;
}

function fieldOf(header: string, layout?: RosterLayout): RosterField | undefined {
  const key = keyOf(header);
  return layout && Object.hasOwn(layout.columns, key) ? layout.columns[key] : FIELDS.get(key);
}

function keyOf(header: string): string {
  return header.normalize('NFKC').toLowerCase().replace(/\P{L}/gu, '');
}

/** The layout of the platform that exported these rows, if any. The header comes first. */
export function layoutOf([header, ...rows]: readonly SavedRow[]): RosterLayout | undefined {
  // A platform is recognised by its column headers, and by row headers such as "Points Possible".
  const keys = [...(header?.cells ?? []), ...rows.slice(0, 2).map((it) => cellOf(it, 0))].map(
    keyOf,
  );
  return Object.values<LearningPlatform>(PLATFORMS)
    .map((it) => it.roster)
    .find((it) => it?.signatures.some((all) => all.every((key) => keys.includes(key))));
}

function isHeader({ cells }: SavedRow): boolean {
  return cells.map((it) => fieldOf(it)).some((it) => it === 'name' || it === 'last');
}

/** False for a repeated header, and for a spreadsheet's total row. */
function isStudent(row: SavedRow, headerRow: SavedRow): boolean {
  return (
    row.cells.join() !== headerRow.cells.join() &&
    !/^(?:total|summe|gesamt):?$/i.test(cellOf(row, 0))
  );
}

/** Undoes a spreadsheet's formatting of a student number, such as `100,001` or `100001.0`. */
function plainNumber(cell: string): string {
  const text = cell.normalize('NFKC').replace(/^(\d+)[.,]00?$/, '$1');
  return /^\d{1,3}(?:[ .,]\d{3})+$/.test(text) ? text.replace(/\D/g, '') : text;
}

function withoutPrefixes(row: SavedRow, layout: RosterLayout | undefined): SavedRow {
  const prefix = layout?.idPrefix;
  return prefix ? { ...row, cells: row.cells.map((cell) => cell.replace(prefix, '')) } : row;
}

/** Reads one student's row. `fields` says what each column holds. */
function entryOf(row: SavedRow, fields: readonly (RosterField | undefined)[]) {
  const valuesOf = (field: RosterField) =>
    fields.flatMap((it, i) => (it === field && visible(cellOf(row, i)).replace(/\s+/g, ' ')) || []);
  // GitHub Classroom's identifier is an ID if it has a digit or an @, and otherwise a name.
  const [identifier] = valuesOf('identifier');
  const ids = identifier && /[\d@]/.test(identifier) ? [identifier] : [];
  const fullName =
    ids.length > 0 ? (valuesOf('name')[0] ?? identifier) : (identifier ?? valuesOf('name')[0]);
  const [[first], [last]] = [valuesOf('first'), valuesOf('last')];
  const names = first && last ? [first, last] : [first, fullName, last];
  const logins = valuesOf('login').flatMap((it) => it.split(' '));
  const [number, ...otherNumbers] = [...ids, ...valuesOf('number')].map(plainNumber);
  return {
    row,
    name: names.filter(Boolean).join(' ') || (logins[0] ?? ''),
    number,
    participant: valuesOf('participant').find((it) => /^\d{1,15}$/.test(it)),
    account: valuesOf('account').map(plainNumber)[0],
    logins: [...logins, ...otherNumbers] as readonly string[] | undefined,
    // Variant A is 1, B is 2, and so on.
    variant: valuesOf('variant')[0]?.replace(/^[A-Z]$/i, (it) => `${Number.parseInt(it, 36) - 9}`),
  };
}

function firstFault(
  entries: readonly (Student & { readonly row: SavedRow; readonly variant: string | undefined })[],
  fields: readonly (RosterField | undefined)[],
): Invalid | undefined {
  const lines = new Map<string, number>();
  for (const { row, name, number, participant, account, logins, variant = '1' } of entries) {
    if (row.cells.slice(fields.length).some((it) => it.trim() !== ''))
      return rowFault(
        row,
        'this row has more cells than the header',
        'quote names that contain a comma',
      );
    if (name === '' || name.length > 200)
      return rowFault(row, 'expected a name of 1 to 200 characters');
    if (!/^[1-9]\d*$/.test(variant) || Number(variant) > MAX_STUDENTS)
      return cellFault(
        row,
        fields.indexOf('variant'),
        `${quote(variant)} is not a variant`,
        `write a letter, or 1 to ${MAX_STUDENTS}`,
      );
    // Spreadsheets round long numbers, as in 1.23E+11 or 2E+11.
    if (/^\d(?:[.,]\d+)?E\+\d+$/i.test(number ?? ''))
      return cellFault(
        row,
        fields.indexOf('number'),
        `${quote(number)} may have lost digits`,
        'format the column as text',
      );
    const identifier = participant ?? account ?? number ?? logins?.[0];
    const key = JSON.stringify([name, identifier]);
    if (lines.has(key))
      return rowFault(
        row,
        `${quote(name)} also appears on line ${lines.get(key)}`,
        repeatedRowHint(identifier),
      );
    lines.set(key, row.line);
  }
  return undefined;
}

function repeatedRowHint(identifier: string | undefined): string {
  return identifier === undefined
    ? 'delete the row, or add a "number" column if these are two students with the same name'
    : 'delete one of the two rows, or correct its identifier';
}
