import { groupBy } from '../../../support/collections/groups.js';
import { withoutFormulas } from '../../../support/text/escape.js';
import { quote } from '../../../support/text/json.js';
import { AUTHORS_HEADER, type AuthorEntry, type AuthorsFile, NO_ONE } from './authors-file.js';
import { foldCase } from './student.js';
import { tableFile } from './table.js';

export interface MergedAuthors {
  /** The new text of the saved file. Undefined if no cell changes. */
  readonly text: string | undefined;
  /** The saved decisions that still stand, with the lines that they are on after the merge. */
  readonly kept: readonly AuthorEntry[];
  /** Describes each saved decision that a new one has replaced. */
  readonly replaced: readonly string[];
}

const NEW_FILE: Omit<AuthorsFile, 'kind' | 'path'> = {
  separator: ',',
  header: AUTHORS_HEADER,
  columns: { submission: 0, student: 1 },
  entries: [],
};

/**
 * Merges new decisions into the saved ones, whose added columns and other rows stay as they are.
 * The new rows come first, so they also win if an old row has another name for their submission.
 */
export function mergeAuthors(added: readonly AuthorEntry[], saved = NEW_FILE): MergedAuthors {
  const { separator, header, columns, entries } = saved;
  const savedByKey = groupBy(entries, keyOf);
  const decisions = [...groupBy(added, keyOf).values()]
    .flatMap((repeated) => repeated.slice(0, 1))
    .map((entry) => ({ entry, earlier: savedByKey.get(keyOf(entry))?.[0] }));

  const newRows = decisions.map(({ entry, earlier }) => {
    const cells = header.map(() => '');
    Object.assign(cells, earlier?.row.cells);
    cells[columns.submission] = cellFor(entry.submission, separator);
    cells[columns.student] = cellFor(entry.author, separator);
    return cells;
  });
  const superseded = new Set(decisions.map(({ earlier }) => earlier));
  const others = entries.filter((entry) => !superseded.has(entry));

  const before = tableFile([header, ...entries.map(({ row }) => row.cells)], separator);
  const after = tableFile([header, ...newRows, ...others.map(({ row }) => row.cells)], separator);
  const replaced = decisions.flatMap(({ entry, earlier }) =>
    earlier && !haveSameAuthor(earlier, entry)
      ? [`${quote(entry.submission)} (from ${quote(earlier.author)} to ${quote(entry.author)})`]
      : [],
  );
  return after === before
    ? { text: undefined, kept: others, replaced }
    : { text: after, kept: movedBelow([header, ...newRows], others), replaced };
}

function keyOf({ submission }: AuthorEntry): string {
  return foldCase(submission);
}

function haveSameAuthor(first: AuthorEntry, second: AuthorEntry): boolean {
  return first.student ? first.student === second.student : first.author === second.author;
}

/** A student chooses the name of a submission, so it must not become a formula. */
function cellFor(text: string, separator: string): string {
  return text === NO_ONE ? text : withoutFormulas({ typed: text }, separator);
}

/** Gives entries the lines that they are on if they follow these rows. */
function movedBelow(
  rows: readonly (readonly string[])[],
  entries: readonly AuthorEntry[],
): readonly AuthorEntry[] {
  const linesIn = (cells: readonly string[]): number => cells.join().split('\n').length;
  let line = rows.reduce((sum, cells) => sum + linesIn(cells), 0);
  return entries.map((entry) => {
    line += linesIn(entry.row.cells);
    return { ...entry, row: { ...entry.row, line } };
  });
}
