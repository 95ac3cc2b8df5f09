import type { Invalid } from '../../../support/input/diagnostic.js';
import { quote } from '../../../support/text/json.js';
import type { Submission } from '../submissions/submission.js';
import { finderOf } from './matching.js';
import type { Roster } from './roster.js';
import { foldCase, type Student } from './student.js';
import {
  cellFault,
  cellOf,
  openQuoteFault,
  rowFault,
  type SavedRow,
  type SavedTable,
} from './table.js';

/** The instructor's decisions on who wrote a submission. Undefined means no one on the roster. */
export type AuthorOverrides = ReadonlyMap<Submission, Student | undefined>;

/** A table with the columns `submission` and `student`. */
export interface AuthorsFile {
  readonly kind: 'authors';
  readonly path: string;
  readonly separator: string;
  readonly header: readonly string[];
  readonly columns: { readonly submission: number; readonly student: number };
  readonly entries: readonly AuthorEntry[];
}

/** One decision on who wrote a submission. */
export interface AuthorEntry {
  readonly path: string;
  readonly row: SavedRow;
  readonly submission: string;
  /** The author, as the instructor has written it. */
  readonly author: string;
  /** Undefined if the author is `NO_ONE`, or does not fit the roster. */
  readonly student: Student | undefined;
}

export const AUTHORS_HEADER: readonly string[] = ['submission', 'student'];
export const NO_ONE = '-';

/** Reads the table at `path`, and looks its authors up on the roster. */
export function authorsFileOf(
  path: string,
  { separator, rows: [header, ...rows] }: SavedTable,
  roster: Roster,
): AuthorsFile | Invalid {
  const [submission = -1, student = -1] = AUTHORS_HEADER.map((name) =>
    header?.cells.findIndex((cell) => foldCase(cell.trim()) === name),
  );
  if (header === undefined || submission < 0 || student < 0) {
    const hint = `start with the header row "${AUTHORS_HEADER.join()}"`;
    return rowFault(header, 'a column is missing', hint);
  }

  const swallowedRows = openQuoteFault(rows, (_, column) => [submission, student].includes(column));
  if (swallowedRows) {
    return swallowedRows;
  }

  const find = finderOf(roster.students);
  const entries = rows.map((row): AuthorEntry => {
    const author = cellOf(row, student);
    const found = find({ name: author, participant: undefined });
    return { path, row, submission: cellOf(row, submission), author, student: found };
  });
  const columns = { submission, student };
  return { kind: 'authors', path, separator, header: header.cells, columns, entries };
}

/** Rejects a file with an author who is not on the roster. */
export function withKnownAuthors(file: AuthorsFile): AuthorsFile | Invalid {
  const unknown = file.entries.find(hasUnknownAuthor);
  if (unknown === undefined) {
    return file;
  }
  const hint = `write a student number, a login or a full name, or ${NO_ONE} for no one`;
  return cellFault(unknown.row, file.columns.student, unknownAuthorText(unknown), hint);
}

/**
 * Finds each entry's submission by the name that the report shows, or else by a folder or file name
 * in its paths. The first entry for a submission counts. Any other is skipped with a warning, and
 * so is one that does not fit exactly one submission and one student.
 */
export function authorOverridesFrom(
  entries: readonly AuthorEntry[],
  submissions: readonly Submission[],
): { readonly settled: AuthorOverrides; readonly warnings: readonly string[] } {
  const byKey = indexOf(submissions);
  const settled = new Map<Submission, Student | undefined>();
  const warnings: string[] = [];

  for (const entry of entries) {
    const { path, row, submission, student } = entry;
    const fits = ['name', 'path'].flatMap(
      (kind) => byKey.get(foldCase(`${kind} ${submission}`)) ?? [],
    );
    const [only] = fits.find(({ size }) => size === 1) ?? [];
    const skip = (reason: string): number =>
      warnings.push(`Line ${row.line} of ${path} was skipped: ${reason}.`);

    if (hasUnknownAuthor(entry)) {
      skip(unknownAuthorText(entry));
    } else if (only === undefined) {
      const howMany = fits.length > 0 ? 'several submissions' : 'no submission';
      skip(`${quote(submission)} fits ${howMany}`);
    } else if (settled.has(only)) {
      skip(`${quote(submission)} is listed twice`);
    } else {
      settled.set(only, student);
    }
  }
  return { settled, warnings };
}

function hasUnknownAuthor({ author, student }: AuthorEntry): boolean {
  return student === undefined && author !== NO_ONE;
}

function unknownAuthorText({ author }: AuthorEntry): string {
  return `${quote(author)} does not identify exactly one student on the roster`;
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
