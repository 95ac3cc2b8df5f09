import { padded, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import { layOutPicture, type SheetOptions } from '../layout/lay-out-picture.js';
import type { ItemCache } from '../layout/layout.js';
import { asRows, rowsOf } from '../layout/pages.js';
import { type ChainTable, openingOf, type ProofTable, type Table } from './chain-table.js';
import {
  type TableGrid,
  type TableSpacing,
  type TableStyle,
  TIGHT,
  tableGrid,
  USUAL,
} from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { framedParagraph, paragraph } from './table-prose.js';
import { rowBlocks } from './table-row.js';
import { columnCount, rowsFor, wrapRows } from './wrap-rows.js';

/** The text block of an article at 7 points, and its height on letter and on A4 paper. */
const ARTICLE = { width: 460, heights: [733, 797] };

/** The text block of an A4 page with margins of 2 cm. */
const FULL_PAGE = { width: 640, heights: [967] };

/** Without a width, a table is for a screen, where it is larger than in print. */
const SCREEN = { width: 900, zoom: 1.4, margin: 10 };

const PRINT_MARGIN = 2;

/** Lays out a chain's table, or its strip if two cells do not fit side by side. */
export function tableFigure(table: ChainTable, { width, legend }: SheetOptions): Figure {
  const { zoom, margin } = width === undefined ? SCREEN : { zoom: 1, margin: PRINT_MARGIN };
  const style = { width: (width ?? SCREEN.width) - 2 * margin, zoom, spacing: USUAL };
  const rows = rowsFor(table, tableGrid(table.rows, style).capacity);
  const grid = tableGrid(rows, style);
  if (grid.capacity < 2) return layOutPicture(table.strip(), { width, legend });
  const body = bodyBlock({ ...table, rows }, grid);
  const narrowest = Math.min(grid.width, ARTICLE.width * zoom);
  const prose = { ...grid, width: Math.max(body.width, narrowest) };
  const blocks = [
    ...openingBlocks(table, prose),
    body,
    ...closingBlocks(table, prose),
    ...legendBlocks(rows, prose, legend),
  ];
  return figureOf(table, padded(stack(blocks, USUAL.air * zoom, 'left'), margin), zoom);
}

/** From the roomiest to the tightest. */
const SPACINGS: readonly TableSpacing[] = [
  { ...USUAL, air: 10 },
  { ...USUAL, extraRow: 0, air: 8, leading: 1.22 },
  { ...TIGHT, row: 12.5, air: 6, leading: 1.2 },
  TIGHT,
];

/**
 * Lays out the steps of a proof, as tightly as it takes to keep them on one page. The legend comes
 * first, because the last row may still be on another page.
 */
export function proofFigure(table: ProofTable, options: SheetOptions): Figure {
  const isEnlarged = options.width === undefined && table.kind === 'argument';
  const zoom = isEnlarged ? SCREEN.zoom : 1;
  const width = options.width ?? naturalWidth(table);
  const figures = SPACINGS.map((spacing): Figure => {
    const grid = tableGrid(table.rows, { width: zoom * (width - 2 * PRINT_MARGIN), zoom, spacing });
    const gap = spacing.air * zoom;
    const opening = [
      ...openingBlocks(table, grid),
      ...legendBlocks(table.rows, grid, options.legend),
    ];
    const above = opening.length > 0 ? [stack(asRows(opening), gap / 2, 'left')] : [];
    const blocks = [...asRows([...above, bodyBlock(table, grid)]), ...closingBlocks(table, grid)];
    return figureOf(table, padded(stack(blocks, gap, 'left'), zoom * PRINT_MARGIN), zoom);
  });
  const { heights } = width < FULL_PAGE.width ? ARTICLE : FULL_PAGE;
  const fitting = heights.flatMap((height) => figures.filter((it) => it.height <= zoom * height));
  // On several pages, a tighter spacing only pays if fewer rows wrap.
  const fewest = rowsOf(figures.at(-1)!).length;
  return fitting[0] ?? figures.find((it) => rowsOf(it).length === fewest)!;
}

/** An argument is as wide as an article, unless its rows would then wrap. */
function naturalWidth({ kind, rows }: ProofTable): number {
  if (kind === 'levels') return FULL_PAGE.width;
  const narrowest: TableStyle = { width: 0, zoom: 1, spacing: USUAL };
  const { left, pitch } = tableGrid(rows, narrowest);
  const fits =
    tableGrid(rows, { ...narrowest, width: ARTICLE.width - 2 * PRINT_MARGIN }).capacity >=
    columnCount(rows);
  return fits ? ARTICLE.width : Math.max(FULL_PAGE.width, left + columnCount(rows) * pitch);
}

function bodyBlock({ rows }: Table, grid: TableGrid): Block {
  const cache: ItemCache = new Map();
  const lines = wrapRows(rows, Math.max(2, grid.capacity)).flatMap((row, i) =>
    rowBlocks(row, {
      grid,
      cache,
      hasRoundNumbers: i === 0 || (row.role !== 'stage' && grid.spacing !== TIGHT),
    }),
  );
  return stack(asRows(lines), grid.spacing.air * grid.zoom, 'left');
}

export function openingBlocks(table: Table, grid: TableGrid): readonly Block[] {
  return [
    ...paragraph(table.claim, grid, 'heading'),
    ...openingOf(table).flatMap((it) => paragraph(it, grid)),
  ];
}

export function closingBlocks(
  { contradiction, caption }: Table,
  grid: TableGrid,
): readonly Block[] {
  return [...framedParagraph(contradiction, grid), ...paragraph(caption, grid)];
}

export function figureOf({ title, description }: Table, block: Block, zoom: number): Figure {
  return { ...block, title, description, stroke: 0.62 * zoom };
}
