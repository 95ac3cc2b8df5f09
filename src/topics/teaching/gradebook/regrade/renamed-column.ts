import type { Invalid } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { cellFault } from '../../class/table.js';
import type { Assignment } from '../../grading/assignment.js';
import { pointsIn } from '../../points.js';
import { COMPUTED_COLUMN, HEADERS } from '../grade-table.js';
import type { ComputedScore } from './computed-cell.js';
import type { EarlierRow, EarlierTable } from './earlier-table.js';
import { editedPoints } from './row-edits.js';

/**
 * Rejects a table in which a part's column has edits under another title, where they would stop
 * counting. Deleting a column is no error, because that only clears its cells.
 */
export function renamedColumnFault(
  table: EarlierTable,
  { parts }: Assignment,
): Invalid | undefined {
  const missing = parts.map(({ name }) => name).filter((name) => !table.partColumns.includes(name));

  for (const part of missing) {
    for (const { title, index, cells } of possibleColumnsOf(part, table)) {
      const row = cells.find(
        ({ text, computed }) => editedPoints(text, computed) !== undefined,
      )?.row;
      if (row !== undefined) {
        const message = `the column ${quote(part)} is missing, and ${quote(title)} has its edits`;
        const hint = `rename it back to ${quote(part)}, or add an empty column with that title`;
        return cellFault(row.source, index, message, hint);
      }
    }
  }
  return undefined;
}

/** An added column, with each cell next to what was computed for a missing part. */
interface ComparedColumn {
  readonly title: string;
  readonly index: number;
  readonly cells: readonly { row: EarlierRow; computed: ComputedScore; text: string }[];
}

/** Returns the added columns that may be a missing part's, by their scores or their place. */
function possibleColumnsOf(part: string, table: EarlierTable): readonly ComparedColumn[] {
  const columns = table.ownIndices.map((index, ownIndex) => ({
    title: table.ownColumns[ownIndex] ?? '',
    index,
    cells: table.rows.flatMap((row) => {
      const computed = row.baseline?.parts.get(part);
      return computed ? [{ row, computed, text: row.ownCells[ownIndex] ?? '' }] : [];
    }),
  }));

  const inPlace = columns.filter(({ index }) => isAmongParts(table, index));
  const withScores = columns.filter(hasComputedScores);
  // If the part's column is recognisable in its place, then its neighbours are unrelated.
  return inPlace.some(hasComputedScores) ? withScores : [...inPlace, ...withScores];
}

function hasComputedScores({ cells }: ComparedColumn): boolean {
  const isMostlyUnchanged = (sample: typeof cells): boolean =>
    sample.filter(({ text, computed }) => pointsIn(text) === computed.points).length >
    sample.length / 2;
  // Zeros and empty cells are just as common in an unrelated column, such as "Late days".
  const withPoints = cells.filter(({ computed }) => (computed.points ?? 0) > 0);
  return isMostlyUnchanged(cells) && isMostlyUnchanged(withPoints);
}

/** Added columns are written after the `Computed` column, and a plain table ends with its parts. */
function isAmongParts({ headers, rows }: EarlierTable, column: number): boolean {
  // The parts follow the comments, or the last standard column that the instructor has left.
  const preceding = Object.values(HEADERS).findLast((title) => headers.includes(title));
  const first = headers.indexOf(preceding ?? HEADERS.name) + 1;
  const count = rows.find(({ baseline }) => baseline)?.baseline?.parts.size ?? 0;
  const end = headers.includes(COMPUTED_COLUMN) ? headers.indexOf(COMPUTED_COLUMN) : first + count;
  return first <= column && column < end;
}
