import type { Invalid } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';
import type { Submission } from '../submissions/submission.js';
import { finderOf } from './matching.js';
import type { Roster } from './roster.js';
import { foldCase, type Student } from './student.js';
import { cellOf, rowFault, type SavedRow, type SavedTable } from './table.js';

/** The instructor's decisions on who wrote a submission. Undefined means no one on the roster. */
export type AuthorOverrides = ReadonlyMap<Submission, Student | undefined>;

/** A table with the columns `submission` and `student`, whose students are on the roster. */
export interface AuthorsFile {
  readonly kind: 'authors';
  readonly entries: readonly AuthorEntry[];
}

interface AuthorEntry {
  readonly row: SavedRow;
  readonly submission: string;
  readonly student: Student | undefined;
}

const NO_ONE = '-';

export function authorsFileOf(
  { rows: [header, ...rows] }: SavedTable,
  roster: Roster,
): AuthorsFile | Invalid {
  const [submission = -1, student = -1] = ['submission', 'student'].map((name) =>
    header?.cells.findIndex((cell) => foldCase(cell.trim()) === name),
  );
  if (submission < 0 || student < 0)
    return rowFault(
      header,
      'a column is missing',
      'start with the header row "submission,student"',
    );
  const find = finderOf(roster.students);
  const entries: AuthorEntry[] = [];
  for (const row of rows) {
    const name = cellOf(row, student);
    const found = find({ name, participant: undefined });
    if (found === undefined && name !== NO_ONE)
      return rowFault(
        row,
        `${quote(name)} does not identify exactly one student on the roster`,
        `write a student number, a login or a full name, or ${NO_ONE} for no one`,
      );
    entries.push({ row, submission: cellOf(row, submission), student: found });
  }
  return { kind: 'authors', entries };
}

/**
 * Finds each entry's submission by the name that the report shows, or else by a folder or file name
 * in its paths. An entry that fits no submission or several is skipped with a warning.
 */
export function authorOverridesFrom(
  { entries }: AuthorsFile,
  submissions: readonly Submission[],
): { readonly settled: AuthorOverrides; readonly warnings: readonly string[] } {
  const byKey = indexOf(submissions);
  const settled = new Map<Submission, Student | undefined>();
  const warnings: string[] = [];
  for (const { row, submission, student } of entries) {
    const fits = ['name', 'path'].flatMap(
      (kind) => byKey.get(foldCase(`${kind} ${submission}`)) ?? [],
    );
    const [only] = fits.find(({ size }) => size === 1) ?? [];
    const skip = (why: string): number =>
      warnings.push(
        `Line ${row.line} of the authors file was skipped: ${quote(submission)} ${why}.`,
      );
    if (only === undefined)
      skip(`fits ${fits.length > 0 ? 'several submissions' : 'no submission'}`);
    else if (settled.has(only)) skip('is listed twice');
    else settled.set(only, student);
  }
  return { settled, warnings };
}

function indexOf(submissions: readonly Submission[]): ReadonlyMap<string, ReadonlySet<Submission>> {
  const byKey = new Map<string, Set<Submission>>();
  const add = (key: string, submission: Submission): void => {
    byKey.set(foldCase(key), (byKey.get(foldCase(key)) ?? new Set()).add(submission));
  };
  for (const submission of submissions) {
    add(`name ${submission.student.name}`, submission);
    for (const { path } of submission.files)
      for (const component of [path, ...path.split('/')]) add(`path ${component}`, submission);
  }
  return byKey;
}
