import { proseBlock } from '../layout/arrange.js';
import { type SignSizes, slotWidth } from '../layout/cells.js';
import { Geometry, valueWidthOf } from '../layout/geometry.js';
import { METRICS, type Metrics } from '../layout/metrics.js';
import { type Diagram, rowName } from '../model/diagram.js';
import { measure } from '../model/label.js';
import type { PictureCell } from '../model/picture.js';
import { type ChainTable, columnCount, linesOfRow } from './chain-table.js';

/** The sizes that all cells of a table share. They never depend on what is blank. */
export interface TableGrid {
  readonly metrics: Metrics;
  /** The font size of an execution's name, and the width at which it wraps. */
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
  /** The number of cells that fit side by side. */
  readonly capacity: number;
}

/**
 * The smallest sizes, at which the text has 7 points and eight cells fit a column of 345 points.
 */
const MIN = { row: 14, pill: 5.7, gap: 12, round: 26 };

/** Spare width goes to the gaps and the rounds, whose rows grow with them, up to these amounts. */
const MAX_EXTRA = { gap: 12, round: 22, row: 3 };

/**
 * Chooses the sizes for a table of at most `width`, with everything enlarged by `zoom`. Returns
 * undefined if two cells do not fit side by side.
 */
export function tableGrid(table: ChainTable, width: number, zoom: number): TableGrid | undefined {
  const cells = table.rows.flatMap((row) => row.cells.map((it) => it.solution ?? it));
  const { rows } = cells[0]!.diagram;
  const hasOwnNames = cells.some((it) => it.diagram.rows.some((row) => row.omits?.kinds.length));
  const widest = (widthOf: (cell: PictureCell) => number): number =>
    cells.reduce((most, it) => Math.max(most, widthOf(it)), 0);
  const natural = smallestMetrics(cells[0]!.diagram, zoom);
  const smallest = { ...natural, valueMin: widest((it) => valueWidthOf(it.diagram, natural)) };
  const cell = widest(
    ({ diagram }) =>
      new Geometry({ ...diagram, labels: diagram.labels && hasOwnNames }, smallest).width,
  );
  const titleFont = 11 * zoom;
  const titleWidth = widest(
    ({ name = '' }) => proseBlock(name, 7 * titleFont, titleFont, 'name').width,
  );
  const signs = { relation: 12 * zoom, witness: 9.4 * zoom, slot: 24 * zoom };
  const sign = slotWidth(cells, signs);
  const pitch = Math.max(cell + MIN.gap * zoom, titleWidth + sign);
  const isNamed = cells[0]!.diagram.labels && !hasOwnNames;
  const names = isNamed ? Math.max(...rows.map((it) => measure(rowName(it), smallest.font))) : 0;
  const overhang = Math.max(0, titleWidth - cell) / 2;
  const fitting = (left: number): number =>
    Math.floor((width - left - cell - overhang) / pitch) + 1;
  const columns = columnCount(table);
  const flush = Math.max(names + 3, overhang);
  // A line that continues a row starts with a link.
  const left =
    fitting(flush) >= columns
      ? flush
      : Math.max(
          names + 3 + MIN.gap * zoom,
          (pitch - cell + sign) / 2 + (MAX_EXTRA.gap * zoom) / 2,
        );
  const capacity = fitting(left);
  if (capacity < 2) return undefined;
  const lines = table.rows.flatMap((row) => linesOfRow(row, capacity));
  const used = Math.max(...lines.map((it) => it.column + it.cells.length));
  const spare = Math.max(0, width - left - cell - overhang - (used - 1) * pitch) / used;
  const wider = Math.min(MAX_EXTRA.round * zoom, 0.6 * spare);
  const round = smallest.roundMin + wider;
  const row = smallest.row + Math.min(MAX_EXTRA.row * zoom, 0.3 * wider);
  return {
    metrics: { ...smallest, row, crowdedRow: row, roundMin: round, roundMax: round },
    titleFont,
    titleWidth,
    signs,
    hasOwnNames,
    names,
    left,
    cell: cell + wider,
    pitch: pitch + wider + Math.min(MAX_EXTRA.gap * zoom, 0.4 * spare),
    capacity,
  };
}

/** Arrows that cross need more room than those of one sender. */
function smallestMetrics({ rows, hasOneSender }: Diagram, zoom: number): Metrics {
  const { compact } = METRICS;
  // An ellipsis between two inputs needs as much room as an input.
  const row = rows.some((it) => it.dots) ? 4 * MIN.pill : hasOneSender ? MIN.row : compact.row;
  const height = (rows.length - 1) * row;
  const round = hasOneSender ? Math.max(MIN.round, 0.45 * height) : Math.max(40, 0.7 * height);
  return {
    ...compact,
    font: 10 * zoom,
    small: compact.small * zoom,
    row: row * zoom,
    crowdedRow: row * zoom,
    pill: MIN.pill * zoom,
    edge: 2.5 * zoom,
    pad: 0,
    dot: 0.6 * zoom,
    cross: 2.8 * zoom,
    roundMin: round * zoom,
    roundMax: round * zoom,
    ...(!hasOneSender && { pad: 4 * zoom }),
  };
}

export function leftOf({ left, pitch }: TableGrid, column: number): number {
  return left + column * pitch;
}
