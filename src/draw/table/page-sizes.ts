import { itemAt } from '../../support/collections/item-at.js';
import { FOR_PEN, type Medium } from './medium.js';
import type { TableRow } from './table.js';
import { type TableStyle, tableGrid, USUAL } from './table-grid.js';
import { columnCount } from './wrap-rows.js';

/* The pages and screens for which a table is laid out. Lengths are in pixels at 96 dpi. */

/** The text block of an article. Its heights are for letter and A4, with and without a caption. */
export const ARTICLE = { width: 460, heights: [700, 733, 764, 797] };

/** The text block of an A4 page with margins of 2 cm. */
export const FULL_PAGE = { width: 640, heights: [967] };

/** Without a width, a table is for a screen, where it is larger than in print. */
export const SCREEN = { width: 900, zoom: 1.4, margin: 10 };
export const PRINT = { zoom: 1, margin: 2 };

/** In a round of 36 points, the bars, crosses and arrowheads of two crashes stay apart. */
export const MIN_ROUND = 48;

export function pageHeights(width: number): readonly number[] {
  return (width < FULL_PAGE.width ? ARTICLE : FULL_PAGE).heights;
}

/** At this zoom, even the smallest text has 8 points. */
const LARGE_ZOOM = 1.14;

/** With this gap before zooming, five cells of two rounds fit the width of a worksheet. */
const SLIM_GAP = 11;

/**
 * Returns a size of cells that does not depend on the executions in them. By default, four cells of
 * one round fill the text block of a page, and so do three of two rounds, or two of more rounds.
 * If their rounds would get too narrow, fewer cells fill it, unless smaller discs and margins save
 * a worksheet's row from wrapping.
 */
export function largeStyle(
  rows: readonly TableRow[],
  usual: TableStyle,
  medium: Medium,
  cellsPerLine: (usualCells: number) => number,
): TableStyle {
  const { diagram } = itemAt(itemAt(rows, 0).cells, 0);
  const zoom = Math.max(usual.zoom, LARGE_ZOOM);
  const width = Math.min(usual.width, FULL_PAGE.width * usual.zoom);

  // A column that is clearly narrower than an article gets fewer cells.
  const shareOfPage = Math.min(1, width / (0.9 * ARTICLE.width));
  const cellsPerPage = 5 - Math.max(1, diagram.columns.length);
  const cells = cellsPerLine(Math.max(2, Math.floor(shareOfPage * cellsPerPage)));

  // The lines of many processes are closer, so that their arrows do not get too steep.
  const rowsPerWidth = Math.max(medium.rowsPerWidth, 4 * diagram.rows.length);
  const proportionalRow = Math.max(ARTICLE.width, width) / zoom / rowsPerWidth;
  const row = Math.max(USUAL.row, medium.minRow, proportionalRow);

  const spacing = { ...usual.spacing, row, extraRow: 0 };
  const style = { ...usual, zoom, spacing, fill: { cells, width }, medium };
  const { capacity } = tableGrid(rows, style);
  if (capacity >= cells) {
    return style;
  }

  const slim = { ...style, fill: undefined, gap: SLIM_GAP };
  const columns = columnCount(rows);
  const isOnlyRead = rows.every((row) => row.cells.every((cell) => !cell.isAnswer));
  const maySlim = medium === FOR_PEN && isOnlyRead && capacity < columns;
  if (maySlim && tableGrid(rows, slim).capacity >= columns) {
    return slim;
  }
  return { ...style, fill: { cells: Math.max(1, capacity), width } };
}
