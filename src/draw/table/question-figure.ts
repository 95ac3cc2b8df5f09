import { itemAt } from '../../support/collections/item-at.js';
import { padded, stack } from '../layout/arrange.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block } from '../layout/figure.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { asRows } from '../layout/pages.js';
import { FOR_PEN, FOR_READING } from './medium.js';
import { ARTICLE, FULL_PAGE, largeStyle, MIN_ROUND, PRINT, SCREEN } from './page-sizes.js';
import { questionLineBlock } from './question-line.js';
import { keyClosing, keyOpening, questionOpening } from './question-prose.js';
import { spelledLineBlock } from './spelled-line.js';
import type { ChainTable } from './table.js';
import { type TableGrid, type TableStyle, tableGrid, USUAL } from './table-grid.js';
import { roundsBlocks } from './table-line.js';
import { paragraph } from './table-prose.js';
import { columnCount, rowsFor, wrapRows } from './wrap-rows.js';

/*
 * Lays out a question about a chain like one in an exam, or its key. A key adds words above and
 * below, but every choice depends only on the question, so that both have the same rows.
 */

/** The font size of the prose, which is 10 points in print. */
const PROSE_FONT = { screen: 16, print: 13.34 };

/** No sign is between the frames, so they can be close. */
const FRAME_GAP = 7;

/** The height of the text on a page, for letter paper and for A4. */
const PAGE_HEIGHTS = { article: [733, 797], full: [967, 967] } as const;

/** The room for the line with which a key starts. */
const KEY_HEIGHT = 22;

/** How closely a question is set. Lengths are in pixels before zooming. */
interface Density {
  /** The space between two rows. */
  readonly gap: number;
  /** The distance between two processes in a small cell, and in one to draw in. */
  readonly smallRow: number;
  readonly largeRow: number;
  /** The height of a line of text, relative to its font size. */
  readonly leading: number;
}

const ROOMY: Density = { gap: 10, smallRow: USUAL.row, largeRow: 21, leading: 1.2 };

/** For a question that would otherwise not fit one page. A row then has one more large cell. */
const COMPACT: readonly Density[] = [
  { gap: 7, smallRow: 12.5, largeRow: 17.5, leading: 1.2 },
  { gap: 5, smallRow: 11, largeRow: 15.5, leading: 1.12 },
];

/** What may change so that a question takes fewer pages. */
interface Fitting {
  readonly hasHeadings: boolean;
  readonly density: Density;
}

interface QuestionLayout {
  /** The parts between which a page may end. */
  readonly parts: readonly Block[];
  readonly gap: number;
  /** Its width is that of the sentences. */
  readonly grid: TableGrid;
}

/** Returns undefined if not even one cell fits the width. */
export function questionBlock(
  table: ChainTable,
  { width, legend }: SheetOptions,
): { readonly block: Block; readonly zoom: number } | undefined {
  const { zoom, margin } = width === undefined ? SCREEN : PRINT;
  const proseFont = width === undefined ? PROSE_FONT.screen : PROSE_FONT.print;
  const innerWidth = (width ?? SCREEN.width) - 2 * margin;
  const style = { width: innerWidth, zoom, spacing: USUAL, proseFont, gap: FRAME_GAP };
  const layOut = (fitting: Fitting): QuestionLayout | undefined =>
    largestLayout(table, style, fitting, legend);

  const layout =
    width === undefined
      ? layOut({ hasHeadings: true, density: ROOMY })
      : onFewestPages(layOut, width);
  if (layout === undefined) {
    return undefined;
  }

  const { parts, gap, grid } = layout;
  const body = stack(asRows(parts), gap, 'left');
  const blocks = [...keyOpening(table, grid), ...asRows([body, ...keyClosing(table, grid)])];
  return { block: padded(stack(blocks, 5 * zoom, 'left'), margin), zoom: grid.zoom };
}

/** Returns the most generous layout among those that take the fewest pages. */
function onFewestPages(
  layOut: (fitting: Fitting) => QuestionLayout | undefined,
  width: number,
): QuestionLayout | undefined {
  const layoutsWith = (density: Density): readonly QuestionLayout[] =>
    [true, false].flatMap((hasHeadings) => layOut({ hasHeadings, density }) ?? []);
  const [letter, a4] = width < FULL_PAGE.width ? PAGE_HEIGHTS.article : PAGE_HEIGHTS.full;
  const byPages = (one: QuestionLayout, other: QuestionLayout): number =>
    [letter, a4, letter - KEY_HEIGHT, a4 - KEY_HEIGHT]
      .map((height) => pageCount(one, height) - pageCount(other, height))
      .find((difference) => difference !== 0) ?? 0;

  // A compact layout is harder to read, so it must bring the question onto one page.
  const compact = COMPACT.flatMap(layoutsWith).filter((layout) => pageCount(layout, a4) === 1);
  return [...layoutsWith(ROOMY), ...compact].toSorted(byPages)[0];
}

function pageCount({ parts, gap }: QuestionLayout, pageHeight: number): number {
  let pages = 1;
  let used = 2 * PRINT.margin - gap;
  for (const { height } of parts) {
    used += gap + height;
    if (used > pageHeight) {
      pages++;
      used = height;
    }
  }
  return pages;
}

/** Lays out a question with the largest cells of which two fit side by side, or else one. */
function largestLayout(
  table: ChainTable,
  page: TableStyle,
  { hasHeadings, density }: Fitting,
  legend: SheetOptions['legend'],
): QuestionLayout | undefined {
  const extraRow = density === ROOMY ? USUAL.extraRow : 0;
  const spacing = { ...USUAL, row: density.smallRow, extraRow, leading: density.leading };
  const medium = { ...FOR_READING, listsDigits: true };
  const small = { ...page, spacing, medium, minRound: MIN_ROUND };
  const large = drawingStyle(table, small, density);
  const attempts = [
    ...(table.hasLargeCells ? [{ style: large, cells: 2 }] : []),
    { style: small, cells: 2 },
    { style: { ...small, fill: { cells: 2, width: page.width } }, cells: 2 },
    { style: large, cells: 1 },
  ];

  const gap = density.gap * page.zoom;
  for (const { style, cells } of attempts) {
    // The first grid says how many cells fit. That decides the rows, which decide the final sizes.
    const rows = rowsFor(table, tableGrid(table.rows, style).capacity);
    const grid = tableGrid(rows, style);
    if (grid.capacity >= Math.min(cells, columnCount(rows))) {
      const shown = hasHeadings ? rows : rows.map((row) => ({ ...row, label: undefined }));
      return layoutIn({ ...table, rows: shown }, grid, { legend, gap, pageZoom: page.zoom });
    }
  }
  return undefined;
}

/** Returns cells that are large enough to draw in. One round leaves room for the repeated cell. */
function drawingStyle({ rows }: ChainTable, usual: TableStyle, density: Density): TableStyle {
  const hasOneRound = itemAt(itemAt(rows, 0).cells, 0).diagram.columns.length <= 1;
  const isCompact = density !== ROOMY;
  const rowsPerWidth = (FOR_PEN.rowsPerWidth * ROOMY.largeRow) / density.largeRow;
  const medium = { ...FOR_PEN, minRow: density.largeRow, rowsPerWidth };
  return largeStyle(rows, usual, medium, (cells) =>
    (hasOneRound || isCompact) && columnCount(rows) > cells ? cells + 1 : cells,
  );
}

interface PageStyle extends Pick<SheetOptions, 'legend'> {
  readonly gap: number;
  /** The zoom of the page or screen, which large cells exceed. */
  readonly pageZoom: number;
}

function layoutIn(
  table: ChainTable,
  cellGrid: TableGrid,
  { legend, gap, pageZoom }: PageStyle,
): QuestionLayout {
  const cache: ItemCache = new Map();
  const rows = wrapRows(table.rows, cellGrid.capacity);
  const lines = rows.flatMap(({ label, lines }) =>
    lines.map((line, i) => {
      const cells = (line.isSpelled ? spelledLineBlock : questionLineBlock)(line, cellGrid, cache);
      return { line, cells, label: i === 0 ? label?.shown : undefined };
    }),
  );

  // The sentences are as wide as the cells, but above a few cells they would get too narrow.
  const minProseWidth = Math.min(cellGrid.width, ARTICLE.width * pageZoom);
  const width = Math.max(minProseWidth, ...lines.map(({ cells }) => cells.width));
  const grid = { ...cellGrid, width };

  const blocks = lines.map(({ line, cells, label }, i) => {
    const words = paragraph(label, grid, 'label');
    const rounds = i === 0 && !line.isSpelled ? roundsBlocks(line, cellGrid) : [];
    return stack([...words, ...rounds, cells], 2 * pageZoom, 'left');
  });
  const shownLines = lines.map(({ line }) => line);
  const opening = questionOpening(table, shownLines, grid, legend);
  const headed = blocks.with(0, stack([...opening, itemAt(blocks, 0)], gap / 2, 'left'));
  const last = stack([itemAt(headed, -1), ...paragraph(table.caption, grid)], 0.8 * gap, 'left');
  return { parts: headed.with(-1, last), gap, grid };
}
