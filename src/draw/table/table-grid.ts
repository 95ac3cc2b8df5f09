import { type SignSizes, slotWidth } from '../layout/cells.js';
import { Geometry, valueWidthOf } from '../layout/geometry.js';
import { METRICS, type Metrics } from '../layout/metrics.js';
import { type Diagram, rowName } from '../model/diagram.js';
import { measure } from '../model/label.js';
import { type TitleStyle, titleBlock } from './cell-title.js';
import type { TableCell, TableRow } from './chain-table.js';
import { proseLines, proseWidth } from './prose-width.js';
import { columnCount, wrapRows } from './wrap-rows.js';

/** The sizes that all cells of a table share. They never depend on what is blank. */
export interface TableGrid extends TableStyle {
  readonly metrics: Metrics;
  readonly proseFont: number;
  readonly titles: TitleStyle;
  /** The width of the widest title. */
  readonly titleWidth: number;
  readonly signs: SignSizes;
  /** Whether each cell names its processes, because a name also marks a process's omissions. */
  readonly hasOwnNames: boolean;
  /** Where the process names end, and where the first column starts. */
  readonly names: number;
  readonly left: number;
  readonly cell: number;
  /** Where the lines of the processes start within a cell. */
  readonly start: number;
  /** The distance from one column to the next. */
  readonly pitch: number;
  /** The number of cells that fit side by side. If that is less than 2, the table is too wide. */
  readonly capacity: number;
}

/** The room that a table has, and how it uses that room. */
export interface TableStyle {
  readonly width: number;
  /** The factor by which everything is larger than with 7-point text. */
  readonly zoom: number;
  readonly spacing: TableSpacing;
  /** The minimum font size of sentences, headings and the legend. */
  readonly proseFont?: number | undefined;
  /** Whether the boxes for witnesses have room for handwriting. */
  readonly isForPen?: boolean;
  /** Makes the cells so large that this many fill this width, whatever they show. */
  readonly fill?: { readonly cells: number; readonly width: number } | undefined;
}

export interface TableSpacing {
  /** The minimum distance between two processes. */
  readonly row: number;
  /** Spare width goes to the rounds, whose rows grow with them, up to these amounts. */
  readonly extraRound: number;
  readonly extraRow: number;
  /** The space between two rows of the table. */
  readonly air: number;
  /** The height of a line of text, relative to its font size. */
  readonly leading: number;
}

export const USUAL: TableSpacing = { row: 14, extraRound: 22, extraRow: 3, air: 6, leading: 1.3 };

/** For a table that would otherwise not fit its page. */
export const TIGHT: TableSpacing = { row: 11, extraRound: 30, extraRow: 0, air: 4, leading: 1.14 };

/** With the smallest gap between cells, eight cells of one round fit a column of 345 points. */
const GAP = { min: 12, extra: 12, filled: 17 };

/** The room that is always kept for the process names next to cells of a fixed size. */
const NAMES = 16;

/** Chooses the sizes for these rows. */
export function tableGrid(rows: readonly TableRow[], style: TableStyle): TableGrid {
  const { width, zoom, spacing, fill } = style;
  const cells = rows.flatMap((row) => row.cells.map((it) => it.solution ?? it));
  const smallest = smallestCell(cells, style);
  const { metrics, names } = smallest;
  const gap = (fill ? GAP.filled : GAP.min) * zoom;
  const filled = fill ? (fill.width - Math.max(NAMES * zoom, names + 3) + gap) / fill.cells : 0;
  const cell = Math.max(smallest.cell, filled - gap);
  const proseFont = Math.max(metrics.small, style.proseFont ?? 0);
  const signs = { relation: 12 * zoom, witness: 9.4 * zoom, slot: 24 * zoom };
  const slot = slotWidth(cells, signs);
  const limit = Math.max(cell + gap - slot, (fill ? 50 : 80) * zoom);
  const nameFont = 11 * zoom;
  const isWordy = cells.some((it) => proseWidth(it.name ?? '', nameFont) > limit);
  const titles = { nameFont, wordsFont: isWordy ? metrics.small : nameFont, limit };
  const titleWidth = widest(cells, (it) => titleBlock(it.name, titles).width);
  const pitch = Math.max(cell + gap, titleWidth + slot, headingWidth(rows, proseFont));
  const overhang = Math.max(0, titleWidth - cell) / 2;
  const left = Math.max(names + 3, overhang);
  const afterFirst = width - left - cell - overhang;
  const capacity = Math.floor(afterFirst / pitch + 1e-6) + 1;
  const used = columnCount(wrapRows(rows, Math.max(2, capacity)).flatMap((it) => it.lines));
  const spare = fill ? 0 : Math.max(0, afterFirst - (used - 1) * pitch) / used;
  const rounds = cells[0]!.diagram.columns.filter((it) => it.kind === 'round').length;
  const wider = Math.min(rounds * spacing.extraRound * zoom, (rounds > 1 ? 0.9 : 0.6) * spare);
  const perRound = (cell - smallest.cell + wider) / Math.max(1, rounds);
  const round = metrics.roundMin + perRound;
  const row = metrics.row + Math.min(spacing.extraRow * zoom, 0.3 * perRound);
  return {
    ...style,
    ...smallest,
    metrics: { ...metrics, row, crowdedRow: row, roundMin: round, roundMax: round },
    proseFont,
    titles,
    titleWidth,
    signs,
    left,
    cell: cell + wider,
    pitch: pitch + Math.min(wider + GAP.extra * zoom, spare),
    capacity,
  };
}

/** The smallest cell that has room for each of these executions. */
function smallestCell(
  cells: readonly Pick<TableCell, 'diagram' | 'ahead'>[],
  style: TableStyle,
): Pick<TableGrid, 'metrics' | 'hasOwnNames' | 'names' | 'start' | 'cell'> {
  const diagrams = cells.flatMap((it) => [it.diagram, it.ahead ?? []].flat());
  const busiest = diagrams.find((it) => !it.hasOneSender) ?? diagrams[0]!;
  const { rows, labels } = busiest;
  const hasOwnNames = diagrams.some((it) => it.rows.some((row) => row.omits?.kinds.length));
  const natural = smallestMetrics(busiest, style);
  const metrics = { ...natural, valueMin: widest(diagrams, (it) => valueWidthOf(it, natural)) };
  const sizes = diagrams.map(
    (it) => new Geometry({ ...it, labels: labels && hasOwnNames }, metrics),
  );
  const start = widest(sizes, (it) => it.start);
  return {
    metrics,
    hasOwnNames,
    names: labels && !hasOwnNames ? widest(rows, (it) => measure(rowName(it), metrics.font)) : 0,
    start,
    cell: start + widest(sizes, (it) => it.width - it.start),
  };
}

function widest<T>(items: readonly T[], widthOf: (item: T) => number): number {
  return items.reduce((most, it) => Math.max(most, widthOf(it)), 0);
}

/** The room for the longest word in a heading, which matters if the processes have long names. */
function headingWidth(rows: readonly TableRow[], font: number): number {
  const headings = new Set(
    rows.flatMap((row) => row.cells.flatMap((it) => it.step?.solution ?? [])),
  );
  const words = [...headings].flatMap((it) => proseLines(it, 0, font));
  return widest(words, (it) => proseWidth(it, font) + font / 2);
}

function smallestMetrics(diagram: Diagram, { zoom, spacing, fill }: TableStyle): Metrics {
  const { rows, isSparse } = diagram;
  const { compact } = METRICS;
  const pill = Math.max(
    Math.min(5.7, 0.46 * spacing.row),
    fill ? Math.min(8.5, 0.34 * spacing.row) : 0,
  );
  // An ellipsis between two inputs needs as much room as an input.
  const row = rows.some((it) => it.dots) ? 4 * pill : isSparse || fill ? spacing.row : compact.row;
  const height = (rows.length - 1) * row;
  const round = fill
    ? Math.max(18, (isSparse ? 0.25 : 0.4) * height)
    : narrowestRound(diagram, height);
  return {
    ...compact,
    font: 10 * zoom,
    small: compact.small * zoom,
    row: row * zoom,
    crowdedRow: row * zoom,
    pill: pill * zoom,
    // The table numbers the rounds itself, below the cells.
    header: 0,
    edge: (fill ? 4 : 2.5) * zoom,
    pad: 0,
    barsAtEnd: diagram.hasOneSender === true && !fill,
    gap: 12 * zoom,
    dot: 0.6 * zoom,
    cross: Math.max(2.8, 0.45 * pill) * zoom,
    roundMin: round * zoom,
    roundMax: round * zoom,
  };
}

/** Arrows that cross need more room than those of one sender. */
function narrowestRound({ columns, isSparse, hasOneSender }: Diagram, height: number): number {
  if (!isSparse) return Math.max(40, 0.7 * height);
  if (!hasOneSender) return Math.max(columns.length > 1 ? 22 : 30, 0.5 * height);
  return columns.length > 1
    ? Math.max(13, Math.min(26, 0.29 * height))
    : Math.max(26, 0.45 * height);
}

export function leftOf({ left, pitch }: TableGrid, column: number): number {
  return left + column * pitch;
}
