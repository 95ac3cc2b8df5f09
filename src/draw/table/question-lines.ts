import { itemAt } from '../../support/collections/item-at.js';
import type { TableCell, TableRow } from './table.js';

/** Cells of a question that are side by side. */
interface QuestionLine extends Pick<TableRow, 'role' | 'column' | 'cells' | 'isWordless'> {
  readonly headings: readonly [];
  readonly after: TableCell | undefined;
}

/**
 * Wraps a row of a question. A line starts with the last execution of the one above, but a blank
 * must not appear twice. So a line ends at a blank only if it must, and the next one then starts
 * with a link.
 * @param isContinued whether the row's first cell repeats the last one of the row above
 */
export function questionLines(
  row: TableRow,
  capacity: number,
  isContinued: boolean,
): readonly QuestionLine[] {
  const { role, cells, isWordless = false } = row;
  const isChain = cells.some((cell) => cell.relation);
  const isRepeatable = (index: number): boolean => isChain && !itemAt(cells, index).isAnswer;
  const column = row.column + cells.length <= capacity ? row.column : 0;

  const lines: QuestionLine[] = [];
  let above = isContinued && cells.length > 1 ? 0 : -1;
  for (const end of lineEnds(above, cells.length, capacity, isRepeatable)) {
    const own = cells.slice(above + 1, end + 1);
    const last = cells[above];
    const isRepeated = last !== undefined && isRepeatable(above);
    const shown = isRepeated ? [{ ...last, relation: undefined }, ...own] : own;
    const after = isChain && !isRepeated ? last : undefined;
    lines.push({ role, column, cells: shown, headings: [], after, isWordless });
    above = end;
  }
  return lines;
}

/** One way to wrap the cells that remain. */
interface Wrapping {
  /** The index of the last cell in the first line. */
  readonly end: number;
  /** The breaks without a repeated cell, the lines, and the sum of their squared lengths. */
  readonly costs: readonly [unrepeated: number, lines: number, unevenness: number];
}

/**
 * Returns the index of each line's last cell, for the wrapping with the lowest costs.
 * @param above the index of the last cell that is already shown, or −1
 */
function lineEnds(
  above: number,
  count: number,
  capacity: number,
  isRepeatable: (index: number) => boolean,
): readonly number[] {
  const last = count - 1;
  const bestAfter = new Map<number, Wrapping>([[last, { end: last, costs: [0, 0, 0] }]]);

  for (let shown = last - 1; shown >= above; shown--) {
    const start = shown >= 0 && isRepeatable(shown) ? shown : shown + 1;
    const wrappings: Wrapping[] = [];
    for (let end = Math.min(last, start + capacity - 1); end > shown; end--) {
      const [unrepeated, lines, unevenness] = bestAfter.get(end)!.costs;
      const isUnrepeated = end < last && !isRepeatable(end);
      const length = end - start + 1;
      const costs = [
        unrepeated + Number(isUnrepeated),
        lines + 1,
        unevenness + length ** 2,
      ] as const;
      wrappings.push({ end, costs });
    }
    bestAfter.set(shown, itemAt(wrappings.toSorted(byCosts), 0));
  }

  const ends: number[] = [];
  for (let shown = above; shown < last; shown = itemAt(ends, -1)) {
    ends.push(bestAfter.get(shown)!.end);
  }
  return ends;
}

function byCosts({ costs: a }: Wrapping, { costs: b }: Wrapping): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}
