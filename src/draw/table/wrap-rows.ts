import { itemAt } from '../../support/collections/item-at.js';
import { questionLines } from './question-lines.js';
import {
  type ChainTable,
  type ProofTable,
  type TableCell,
  type TableHeading,
  type TableLine,
  type TableRow,
  tableWords,
  withoutStep,
} from './table.js';
import { withViews } from './table-picture.js';

export interface WrappedRow extends TableRow {
  readonly lines: readonly TableLine[];
}

/**
 * Wraps each row evenly into lines of at most `capacity` cells. Unless that is 1, a line repeats
 * the last cell of the one above, so that no link is separated from its executions.
 */
export function wrapRows(rows: readonly TableRow[], capacity: number): readonly WrappedRow[] {
  let above: readonly TableHeading[] = [];
  return rows.map((row, i) => {
    const isStacked = capacity === 1 && row.cells.length > 1;
    if (isStacked || row.cells.some((cell) => cell.isNameOnly)) {
      return { ...row, lines: spelledLines(row, capacity, i > 0) };
    }
    if (row.isQuestion) {
      return { ...row, lines: questionLines(row, capacity, i > 0) };
    }
    const parts = partsOf(row, capacity);
    const column = row.column + row.cells.length <= capacity ? row.column : 0;
    const isSegment = row.role === 'segment';
    const lines = parts.map((part, k): TableLine => {
      const isContinued = k > 0 ? row.cells.some((it) => it.relation) : isSegment && i > 0;
      const isRepeated = isContinued && !row.isWordless;
      const cells = isRepeated ? part.with(0, { ...part[0]!, outcome: REPEATED }) : part;
      const headings = headingsOf(cells, column);
      const isCovered = isSegment && parts.length === 1 && areCovered(headings, above);
      if (!isCovered) above = headings;
      return {
        role: row.role,
        column,
        cells: cells.map((it, at) => (cells[at + 1] ? lookingAhead(it) : it)),
        headings: isCovered ? [] : headings,
        isWordless: row.isWordless === true,
      };
    });
    return { ...row, lines };
  });
}

/** Whether two layouts of a table have the same cells on each line. */
export function haveSameBreaks(a: readonly WrappedRow[], b: readonly WrappedRow[]): boolean {
  const lineLengths = (rows: readonly WrappedRow[]): string =>
    rows.flatMap((row) => row.lines.map(({ cells }) => cells.length)).join();
  return lineLengths(a) === lineLengths(b);
}

/** The rows for lines of this capacity. A chain is split again instead of being wrapped. */
export function rowsFor(table: ChainTable | ProofTable, capacity: number): readonly TableRow[] {
  const isCut = table.kind === 'chain-table' && capacity >= 2 && capacity < columnCount(table.rows);
  return (isCut && table.rowsWithin?.(capacity)) || table.rows;
}

export function columnCount(rows: readonly Pick<TableRow, 'column' | 'cells'>[]): number {
  return Math.max(...rows.map(({ column, cells }) => column + cells.length));
}

/** An execution that two lines share could otherwise be taken for two. */
const REPEATED = { ...tableWords('end of the previous row'), isContradiction: false };

/** Gives each cell a line if only one fits. Otherwise the row is short enough for one line. */
function spelledLines(row: TableRow, capacity: number, hasRowAbove: boolean): readonly TableLine[] {
  const { role, cells, isQuestion, isWordless } = row;
  const marked = cells.map((cell, i) => {
    const { diagram } = withViews(lookingAhead(cell), cells[i + 1]);
    return { ...cell, diagram };
  });

  // Students must not draw a blank twice, but a reader needs the marks of the repeated cell.
  const isContinued = hasRowAbove && role === 'segment' && cells.some((cell) => cell.relation);
  const outcome = isWordless ? undefined : REPEATED;
  const repeated = isQuestion ? [] : [{ ...itemAt(marked, 0), outcome }];
  const shown = isContinued ? [...repeated, ...marked.slice(1)] : marked;

  const parts = capacity === 1 ? shown.map((cell) => [cell]) : [shown];
  return parts.map((part) => ({ role, column: 0, cells: part, headings: [], isSpelled: true }));
}

/** The cells of each line. A list without any links has no need to repeat a cell. */
function partsOf({ cells }: TableRow, capacity: number): readonly (readonly TableCell[])[] {
  const isLinked = cells.some((it) => it.relation);
  const shared = isLinked ? 1 : 0;
  const count = cells.length - shared;
  const length = Math.max(1, Math.ceil(count / (capacity - shared)));
  const cut = (i: number): number => Math.ceil((i * count) / length);
  return Array.from({ length }, (_, i) => {
    const part = cells.slice(cut(i), cut(i + 1) + shared);
    const first = itemAt(part, 0);
    const start = isLinked ? withoutStep(first) : { ...first, ellipsis: undefined };
    return i === 0 ? part : part.with(0, start);
  });
}

/**
 * Gives a cell the marks of the wrong link after it. A cell between two wrong links keeps the marks
 * of the first.
 */
function lookingAhead(cell: TableCell): TableCell {
  return cell.ahead && cell.relation?.kind !== 'different'
    ? { ...cell, diagram: cell.ahead }
    : cell;
}

function headingsOf(cells: readonly TableCell[], column: number): readonly TableHeading[] {
  const headings: TableHeading[] = [];
  for (const [i, { step }] of cells.entries()) {
    if (step === undefined) continue;
    const to = column + i;
    const last = headings.at(-1);
    const isContinued = last?.to === to - 1 && last.solution === step.solution;
    headings.push({ ...step, from: isContinued ? headings.pop()!.from : to - 1, to });
  }
  return headings;
}

/** Whether the headings further up already say the same about these columns. */
function areCovered(headings: readonly TableHeading[], above: readonly TableHeading[]): boolean {
  return headings.every(({ solution, from, to }) =>
    above.some((it) => it.solution === solution && it.from <= from && to <= it.to),
  );
}
