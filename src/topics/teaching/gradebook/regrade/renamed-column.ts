import type { Invalid } from '../../../../support/input/diagnostic.js';
import { quote } from '../../../../support/text/json.js';
import { rowFault } from '../../class/table.js';
import type { Assignment } from '../../grading/assignment.js';
import { pointsIn } from '../../points.js';
import { COMPUTED_COLUMN, HEADERS } from '../grade-table.js';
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
    for (const [ownIndex, title] of table.ownColumns.entries()) {
      const row = firstEditIfRenamed(table, part, ownIndex);
      if (row !== undefined) {
        const message = `the column ${quote(part)} is missing, and ${quote(title)} has its edits`;
        const hint = `rename it back to ${quote(part)}, or add an empty column with that title`;
        return rowFault(row.source, message, hint);
      }
    }
  }
  return undefined;
}

/** If an added column is in the place of a part or has its scores, returns the first edited row. */
function firstEditIfRenamed(
  table: EarlierTable,
  part: string,
  ownIndex: number,
): EarlierRow | undefined {
  const cells = table.rows.flatMap((row) => {
    const computed = row.baseline?.parts.get(part);
    return computed ? [{ row, computed, text: row.ownCells[ownIndex] ?? '' }] : [];
  });
  const isMostlyUnchanged = (sample: typeof cells): boolean =>
    sample.filter(({ text, computed }) => pointsIn(text) === computed.points).length >
    sample.length / 2;
  // Zeros and empty cells are just as common in an unrelated column, such as "Late days".
  const withPoints = cells.filter(({ computed }) => (computed.points ?? 0) > 0);

  const hasItsScores = isMostlyUnchanged(cells) && isMostlyUnchanged(withPoints);
  const isRenamed = hasItsScores || isAmongParts(table, table.ownIndices[ownIndex] ?? -1);
  const edited = cells.find(({ text, computed }) => editedPoints(text, computed) !== undefined);
  return isRenamed ? edited?.row : undefined;
}

/** Added columns are written after the `Computed` column, and a plain table ends with its parts. */
function isAmongParts({ headers, rows }: EarlierTable, column: number): boolean {
  const first = headers.indexOf(HEADERS.comment) + 1;
  const count = rows.find(({ baseline }) => baseline)?.baseline?.parts.size ?? 0;
  const end = headers.includes(COMPUTED_COLUMN) ? headers.indexOf(COMPUTED_COLUMN) : first + count;
  return first <= column && column < end;
}
