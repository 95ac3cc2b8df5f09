import { padded, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import { layOutPicture, type SheetOptions } from '../layout/lay-out-picture.js';
import type { ItemCache } from '../layout/layout.js';
import { asRows, rowsOf } from '../layout/pages.js';
import {
  type ChainTable,
  footnoteOf,
  openingOf,
  type ProofTable,
  type Table,
} from './chain-table.js';
import {
  type TableGrid,
  type TableSpacing,
  type TableStyle,
  TIGHT,
  tableGrid,
  USUAL,
} from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { tablePicture } from './table-picture.js';
import { framedParagraph, paragraph } from './table-prose.js';
import { rowBlocks } from './table-row.js';
import { columnCount, rowsFor, wrapRows } from './wrap-rows.js';

/** The text block of an article. Its heights are for letter and A4, with and without a caption. */
const ARTICLE = { width: 460, heights: [700, 733, 764, 797] };

/** The text block of an A4 page with margins of 2 cm. */
const FULL_PAGE = { width: 640, heights: [967] };

/** Without a width, a table is for a screen, where it is larger than in print. */
const SCREEN = { width: 900, zoom: 1.4, margin: 10 };

const PRINT_MARGIN = 2;

/** The font sizes of prose in print: 8 points, or else 7 if that keeps a figure on its page. */
const PROSE_FONTS = [10.7, 9.4];

/** The room for a legend and its notes, which is four lines in an article. */
const LEGEND_AREA = 65 * ARTICLE.width;

/** At this zoom, even the smallest text has 8 points. */
const LARGE_ZOOM = 1.14;

/** At that zoom, these lines are 6 mm apart. */
const PEN_ROW = 20.5;

/** Lays out executions in cells, or as plain diagrams if two cells do not fit side by side. */
export function tableFigure(table: ChainTable, { width, legend }: SheetOptions): Figure {
  const { zoom, margin } = width === undefined ? SCREEN : { zoom: 1, margin: PRINT_MARGIN };
  const usual = { width: (width ?? SCREEN.width) - 2 * margin, zoom, spacing: USUAL };
  const squeezed = { ...usual, fill: { cells: 2, width: usual.width } };
  const sizes = [...(table.hasLargeCells ? [largeStyle(table, usual)] : []), usual, squeezed];
  const layOut = (proseFont: number): ChainLayout | undefined => {
    for (const size of sizes) {
      const layout = chainLayout(table, { ...size, proseFont });
      if (layout) return layout;
    }
    return undefined;
  };
  const large = layOut(PROSE_FONTS[0]!);
  if (large === undefined) return layOutPicture(tablePicture(table), { width, legend });
  // A question has a shorter legend than its key but needs the same font, so this room is fixed.
  const pages = width ? pageHeights(width).map((it) => it - LEGEND_AREA / width) : [];
  // A smaller font saves less than a quarter of the height.
  const isClose = pages.some((it) => 0.75 * large.height < it && it < large.height);
  const small = isClose ? layOut(PROSE_FONTS[1]!) : undefined;
  const { grid, rows, ...body } = firstOnPage([large, small ?? large], pages) ?? large;
  const key = [...legendBlocks(rows, grid, legend), ...paragraph(footnoteOf(table), grid, 'note')];
  const whole =
    key.length > 0 ? stack([body, stack(key, 0, 'left')], USUAL.air * zoom, 'left') : body;
  return figureOf(table, padded(whole, margin), grid.zoom);
}

/**
 * The size of cells that depends only on the model and the width. Four cells of one round fill the
 * text block of a page, and so do three of two rounds, or two of more rounds.
 */
function largeStyle({ rows, penCells }: ChainTable, { width, zoom }: TableStyle): TableStyle {
  const { diagram } = rows[0]!.cells[0]!;
  const block = Math.min(width, FULL_PAGE.width * zoom);
  const share = Math.min(1, block / (0.9 * ARTICLE.width));
  const cells =
    penCells ?? Math.max(2, Math.floor(share * (5 - Math.max(1, diagram.columns.length))));
  const ownZoom = Math.max(zoom, LARGE_ZOOM);
  // The lines of many processes are closer, so that their arrows do not get too steep.
  const row =
    Math.max(ARTICLE.width, block) /
    ownZoom /
    Math.max(penCells ? 22.5 : 21, 4 * diagram.rows.length);
  const spacing = { ...USUAL, row: Math.max(penCells ? PEN_ROW : USUAL.row, row), extraRow: 0 };
  return {
    width,
    zoom: ownZoom,
    spacing,
    fill: { cells, width: block },
    isForPen: penCells !== undefined,
  };
}

/** A chain's table without its legend. */
interface ChainLayout extends Block, Pick<Table, 'rows'> {
  /** Its width is that of the sentences. */
  readonly grid: TableGrid;
}

/** Lays out a chain as rows of cells. Returns undefined if two cells do not fit side by side. */
function chainLayout(table: ChainTable, style: TableStyle): ChainLayout | undefined {
  const rows = rowsFor(table, tableGrid(table.rows, style).capacity);
  const cells = tableGrid(rows, style);
  if (cells.capacity < Math.min(2, columnCount(rows))) return undefined;
  const body = bodyBlock({ ...table, rows }, cells);
  const narrowest = Math.min(style.width, ARTICLE.width * style.zoom);
  const grid = { ...cells, width: Math.max(body.width, narrowest) };
  const blocks = [...openingBlocks(table, grid), body, ...closingBlocks(table, grid)];
  return { ...stack(blocks, USUAL.air * style.zoom, 'left'), rows, grid };
}

function pageHeights(width: number): readonly number[] {
  return (width < FULL_PAGE.width ? ARTICLE : FULL_PAGE).heights;
}

/** The first of these layouts that fits the lowest page on which any of them fits. */
function firstOnPage<T extends Block>(
  figures: readonly T[],
  heights: readonly number[],
): T | undefined {
  return heights.flatMap((height) => figures.filter((it) => it.height <= height))[0];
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
  const zoom = options.width === undefined ? SCREEN.zoom : 1;
  const width = options.width ?? naturalWidth(table);
  const fonts = zoom === 1 ? PROSE_FONTS : [undefined];
  const styles = fonts.flatMap((proseFont) => SPACINGS.map((spacing) => ({ proseFont, spacing })));
  const figures = styles.map(({ proseFont, spacing }): Figure => {
    const grid = tableGrid(table.rows, {
      width: zoom * (width - 2 * PRINT_MARGIN),
      zoom,
      spacing,
      proseFont,
    });
    const gap = spacing.air * zoom;
    const opening = [
      ...openingBlocks(table, grid),
      ...legendBlocks(table.rows, grid, options.legend),
    ];
    const above = opening.length > 0 ? [stack(asRows(opening), gap / 2, 'left')] : [];
    const blocks = [...asRows([...above, bodyBlock(table, grid)]), ...closingBlocks(table, grid)];
    return figureOf(table, padded(stack(blocks, gap, 'left'), zoom * PRINT_MARGIN), zoom);
  });
  const heights = pageHeights(width).map((it) => zoom * it);
  // On several pages, a tighter spacing only pays if fewer rows wrap.
  const fewest = rowsOf(figures.at(-1)!).length;
  return firstOnPage(figures, heights) ?? figures.find((it) => rowsOf(it).length === fewest)!;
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
      hasRoundNumbers:
        i === 0 ||
        (grid.spacing !== TIGHT &&
          (row.role !== 'stage' || row.cells.some((it) => it.differ?.length))),
    }),
  );
  return stack(asRows(lines), grid.spacing.air * grid.zoom, 'left');
}

function openingBlocks(table: Table, grid: TableGrid): readonly Block[] {
  return [
    ...paragraph(table.claim, grid, 'heading'),
    ...openingOf(table).flatMap((it) => paragraph(it, grid)),
  ];
}

function closingBlocks({ contradiction, caption }: Table, grid: TableGrid): readonly Block[] {
  return [...framedParagraph(contradiction, grid), ...paragraph(caption, grid)];
}

export function figureOf({ title, description }: Table, block: Block, zoom: number): Figure {
  return { ...block, title, description, stroke: 0.62 * zoom };
}
