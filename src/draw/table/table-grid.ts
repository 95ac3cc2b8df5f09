import { proseBlock } from '../layout/arrange.js';
import { type SignSizes, slotWidth } from '../layout/cells.js';
import type { Block } from '../layout/figure.js';
import { Geometry, valueWidthOf } from '../layout/geometry.js';
import { METRICS, type Metrics } from '../layout/metrics.js';
import { type Diagram, rowName } from '../model/diagram.js';
import { measure } from '../model/label.js';
import type { PictureCell } from '../model/picture.js';
import type { TableRow } from './chain-table.js';
import { proseLines, proseWidth } from './prose-width.js';
import { columnCount, wrapRows } from './wrap-rows.js';

/** The sizes that all cells of a table share. They never depend on what is blank. */
export interface TableGrid extends TableStyle {
  readonly metrics: Metrics;
  /** The font size of an execution's name, and the width of the widest one. */
  readonly titleFont: number;
  readonly titleWidth: number;
  readonly signs: SignSizes;
  /** Whether each cell names its processes, because a name also marks a process's omissions. */
  readonly hasOwnNames: boolean;
  /** Where the process names end, and where the first column starts. */
  readonly names: number;
  readonly left: number;
  readonly cell: number;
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
export const TIGHT: TableSpacing = { row: 11, extraRound: 30, extraRow: 0, air: 5, leading: 1.16 };

/** With the smallest gap between cells, eight cells of one round fit a column of 345 points. */
const GAP = { min: 12, extra: 12 };

/** Chooses the sizes for these rows. */
export function tableGrid(tableRows: readonly TableRow[], style: TableStyle): TableGrid {
  const { width, zoom, spacing } = style;
  const cells = tableRows.flatMap((row) => row.cells.map((it) => it.solution ?? it));
  const { rows, columns, labels } = cells[0]!.diagram;
  const hasOwnNames = cells.some((it) => it.diagram.rows.some((row) => row.omits?.kinds.length));
  const widest = (widthOf: (cell: PictureCell) => number): number =>
    cells.reduce((most, it) => Math.max(most, widthOf(it)), 0);
  const busiest = cells.find((it) => !it.diagram.hasOneSender) ?? cells[0]!;
  const natural = smallestMetrics(busiest.diagram, style);
  const smallest = { ...natural, valueMin: widest((it) => valueWidthOf(it.diagram, natural)) };
  const cell = widest(
    ({ diagram }) => new Geometry({ ...diagram, labels: labels && hasOwnNames }, smallest).width,
  );
  const titleFont = 11 * zoom;
  const titleWidth = widest((it) => titleBlock(it, titleFont).width);
  const signs = { relation: 12 * zoom, witness: 9.4 * zoom, slot: 24 * zoom };
  const pitch = Math.max(
    cell + GAP.min * zoom,
    titleWidth + slotWidth(cells, signs),
    headingWidth(tableRows, smallest.small),
  );
  const isNamed = labels && !hasOwnNames;
  const names = isNamed ? Math.max(...rows.map((it) => measure(rowName(it), smallest.font))) : 0;
  const overhang = Math.max(0, titleWidth - cell) / 2;
  const left = Math.max(names + 3, overhang);
  const afterFirst = width - left - cell - overhang;
  const capacity = Math.floor(afterFirst / pitch) + 1;
  const used = columnCount(wrapRows(tableRows, Math.max(2, capacity)).flatMap((it) => it.lines));
  const spare = Math.max(0, afterFirst - (used - 1) * pitch) / used;
  const rounds = columns.length;
  const wider = Math.min(rounds * spacing.extraRound * zoom, (rounds > 1 ? 0.9 : 0.6) * spare);
  const perRound = wider / Math.max(1, rounds);
  const round = smallest.roundMin + perRound;
  const row = smallest.row + Math.min(spacing.extraRow * zoom, 0.3 * perRound);
  return {
    ...style,
    metrics: { ...smallest, row, crowdedRow: row, roundMin: round, roundMax: round },
    titleFont,
    titleWidth,
    signs,
    hasOwnNames,
    names,
    left,
    cell: cell + wider,
    pitch: pitch + Math.min(wider + GAP.extra * zoom, spare),
    capacity,
  };
}

/** The room for the longest word in a heading, which matters if the processes have long names. */
function headingWidth(rows: readonly TableRow[], font: number): number {
  const headings = new Set(
    rows.flatMap((row) => row.cells.flatMap((it) => it.step?.solution ?? [])),
  );
  const words = [...headings].flatMap((it) => proseLines(it, 0, font));
  return words.reduce((most, it) => Math.max(most, proseWidth(it, font) + font / 2), 0);
}

function smallestMetrics(diagram: Diagram, { zoom, spacing }: TableStyle): Metrics {
  const { rows, isSparse } = diagram;
  const { compact } = METRICS;
  const pill = Math.min(5.7, 0.46 * spacing.row);
  // An ellipsis between two inputs needs as much room as an input.
  const row = rows.some((it) => it.dots) ? 4 * pill : isSparse ? spacing.row : compact.row;
  const round = narrowestRound(diagram, (rows.length - 1) * row);
  return {
    ...compact,
    font: 10 * zoom,
    small: compact.small * zoom,
    row: row * zoom,
    crowdedRow: row * zoom,
    pill: pill * zoom,
    // The table numbers the rounds itself, below the cells.
    header: 0,
    edge: 2.5 * zoom,
    pad: isSparse ? 0 : 4 * zoom,
    dot: 0.6 * zoom,
    cross: 2.8 * zoom,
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

export function titleBlock({ name = '' }: PictureCell, font: number): Block {
  return proseBlock(name, 7 * font, font, 'name');
}

export function leftOf({ left, pitch }: TableGrid, column: number): number {
  return left + column * pitch;
}
