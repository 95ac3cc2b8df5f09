import { cellOf, type SavedRow } from '../../class/table.js';
import { COMPUTED_COLUMN, HEADERS } from '../grade-table.js';

/**
 * Finds the columns that `grade` has written in an edited table. The instructor may have changed
 * the letter case of their titles, and added columns with the same titles.
 */
export class ColumnFinder {
  /** The title of each column, as it is in the table. */
  readonly titles: readonly string[];
  /** The standard titles whose column had to be chosen by its contents. */
  readonly ambiguous: string[] = [];
  /** The standard titles in the order in which they are written, with their possible columns. */
  readonly #candidates: ReadonlyMap<string, readonly number[]>;

  /** @param newParts the parts for which `grade` is known to have written no column */
  constructor(
    header: SavedRow | undefined,
    rows: readonly SavedRow[],
    parts: readonly string[],
    newParts: readonly string[],
  ) {
    // A row that was typed in an editor may be longer than the header, and must not lose cells.
    const widths = rows.map(({ cells }) => cells.findLastIndex((cell) => cell.trim() !== '') + 1);
    const length = Math.max(header?.cells.length ?? 0, ...widths);
    this.titles = Array.from({ length }, (_, index) => (header ? cellOf(header, index) : ''));

    const standard = [...new Set([...Object.values(HEADERS), ...parts, COMPUTED_COLUMN])];
    const [computedColumn] = columnsTitled(COMPUTED_COLUMN, this.titles, standard);
    const partColumns = parts
      .filter((part) => !newParts.includes(part))
      .flatMap((part) => columnsTitled(part, this.titles, standard));
    // A plain table ends with its parts.
    const lastWritten =
      computedColumn ?? (partColumns.length > 0 ? Math.max(...partColumns) : length);
    const candidatesFor = (title: string): readonly number[] => {
      // Added columns follow the written ones, but a table cannot be read without its names.
      const followsWritten = (column: number): boolean =>
        column > lastWritten && title !== HEADERS.name;
      // An instructor's "Bonus" is not the column of a new part "bonus", wherever it is.
      const isAdded = (column: number): boolean =>
        this.titles[column] !== title && (newParts.includes(title) || followsWritten(column));
      return columnsTitled(title, this.titles, standard).filter((column) => !isAdded(column));
    };
    this.#candidates = new Map(standard.map((title) => [title, candidatesFor(title)]));
  }

  /**
   * Returns the index of the column for a standard title, or −1.
   * @param agreement counts the cells of a column that hold what was written under this title
   */
  find(title: string, agreement: (column: number) => number): number {
    const candidates = this.#candidates.get(title) ?? [];
    const inPlace = candidates.filter((column) => this.#isBetweenNeighbours(title, column));
    const remaining = inPlace.length > 0 ? inPlace : candidates;
    if (remaining.length <= 1) {
      return remaining[0] ?? -1;
    }

    this.ambiguous.push(title);
    const counts = remaining.map(agreement);
    return remaining[counts.indexOf(Math.max(...counts))] ?? -1;
  }

  /** Whether a column lies between the nearest standard columns whose place is certain. */
  #isBetweenNeighbours(title: string, column: number): boolean {
    const position = [...this.#candidates.keys()].indexOf(title);
    const certain = [...this.#candidates.values()].map((columns) =>
      columns.length === 1 ? columns : [],
    );
    const left = certain.slice(0, position).flat().at(-1) ?? -1;
    const right = certain.slice(position + 1).flat()[0] ?? this.titles.length;
    return left < column && column < right;
  }
}

/** Returns the columns whose titles come closest to a standard one. */
function columnsTitled(
  wanted: string,
  titles: readonly string[],
  standard: readonly string[],
): readonly number[] {
  // A part may be called "grade" or "name".
  const isVariantOf = (spelling: string) => (title: string) =>
    title.toLowerCase() === spelling.toLowerCase() && !standard.includes(title);
  const tests = [
    (title: string): boolean => title === wanted,
    isVariantOf(wanted),
    ...(wanted === HEADERS.name ? [isVariantOf('name')] : []),
  ];

  const matches = tests.map((test) => [...titles.keys()].filter((i) => test(titles[i] ?? '')));
  return matches.find(({ length }) => length > 0) ?? [];
}
