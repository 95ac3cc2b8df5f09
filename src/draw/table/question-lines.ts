import { itemAt } from '../../support/collections/item-at.js';
import type { TableLine, TableRow } from './table.js';

/**
 * Wraps a row of a question. A line of a chain starts with the last execution of the one above, so
 * that each box is between its two frames.
 * @param isContinued whether the row's first cell repeats the last one of the row above
 */
export function questionLines(
  row: TableRow,
  capacity: number,
  isContinued: boolean,
): readonly TableLine[] {
  const { role, cells, isWordless = false } = row;
  const isChain = cells.some((cell) => cell.relation);
  const column = row.column + cells.length <= capacity ? row.column : 0;
  const blanks = cells.map(({ isAnswer = false }) => isAnswer);

  const spans = isChain ? chainSpans(blanks, capacity) : listSpans(cells.length, capacity);
  return spans.map(({ start, end }) => {
    const first = { ...itemAt(cells, start), relation: undefined };
    return {
      role,
      column,
      cells: [first, ...cells.slice(start + 1, end + 1)],
      headings: [],
      isContinued: isChain && (isContinued || start > 0),
      isWordless,
    };
  });
}

/** The positions of the first and last execution in a row, or in one of its lines. */
export interface RowSpan {
  readonly start: number;
  readonly end: number;
}

/** Spreads executions without links evenly over the fewest lines. */
function listSpans(count: number, capacity: number): readonly RowSpan[] {
  const lines = Math.ceil(count / capacity);
  const startOf = (line: number): number => Math.floor((line * count) / lines);
  return Array.from({ length: lines }, (_, i) => ({ start: startOf(i), end: startOf(i + 1) - 1 }));
}

/** One way to wrap the cells that remain. */
interface Wrapping {
  /** The position of the last cell in the first line. */
  readonly end: number;
  /** The breaks at a blank, the lines, and the sum of their squared lengths. */
  readonly costs: readonly [repeatedBlanks: number, lines: number, unevenness: number];
}

/**
 * Divides a chain into lines, each of which starts where the one above ends. A line ends at a blank
 * only if it must, because students draw a blank only once.
 * @param blanks for each execution, whether it is blank
 */
export function chainSpans(blanks: readonly boolean[], capacity: number): readonly RowSpan[] {
  const last = blanks.length - 1;
  const bestFrom: Wrapping[] = [];
  bestFrom[last] = { end: last, costs: [0, 0, 0] };

  for (let start = last - 1; start >= 0; start--) {
    const wrappings: Wrapping[] = [];
    for (let end = Math.min(last, start + capacity - 1); end > start; end--) {
      const [repeatedBlanks, lines, unevenness] = itemAt(bestFrom, end).costs;
      const repeatsBlank = end < last && itemAt(blanks, end);
      const length = end - start + 1;
      const costs = [
        repeatedBlanks + Number(repeatsBlank),
        lines + 1,
        unevenness + length ** 2,
      ] as const;
      wrappings.push({ end, costs });
    }
    bestFrom[start] = itemAt(wrappings.toSorted(byCosts), 0);
  }

  const spans: RowSpan[] = [];
  let start = 0;
  do {
    const { end } = itemAt(bestFrom, start);
    spans.push({ start, end });
    start = end;
  } while (start < last);
  return spans;
}

function byCosts({ costs: a }: Wrapping, { costs: b }: Wrapping): number {
  return a[0] - b[0] || a[1] - b[1] || a[2] - b[2];
}
