import { itemAt } from '../../../../support/collections/item-at.js';
import { type Arrow, type Diagram, hasCrashAtStart } from '../../../model/diagram.js';
import type { Spot } from '../../../model/grid.js';
import { measure } from '../../../model/label.js';
import { CROSS_ROOM } from '../crash-place.js';
import { passes } from '../crossing.js';
import type { Metrics } from '../metrics.js';
import { type CellRound, earlyBars } from './cell-bars.js';
import { type BarPlace, barPlace } from './loss-bar.js';
import { decisionWidth, fullBarRadius, lastMarks, textOverhang } from './mark-widths.js';
import { axisWithoutBoxes, type LossBar, type PlacedColumns, type TimeAxis } from './time-axis.js';

/** All rounds are equally wide. Their messages leave at the left edge and arrive at the right. */
export const ROUND_AXIS: TimeAxis = axisWithoutBoxes((...layout) => new Rounds(...layout));

/** A table's cell has narrow rounds with few arrows, so it draws losses late. */
export const CELL_AXIS: TimeAxis = axisWithoutBoxes((...layout) => new CellRounds(...layout));

/** Returns how far inside the edges of a round its messages leave and arrive. */
export function roundInset({ dot }: Metrics): number {
  return 2 * dot;
}

/** How far a bar moves away from the line between two rounds, in radii of a cross. */
const BOUNDARY_OFFSET = 0.8;

/** The columns of both axes: rounds, and gaps for the rounds that are left out. */
class Rounds implements PlacedColumns {
  readonly edges: number[];

  constructor(
    readonly diagram: Diagram,
    readonly metrics: Metrics,
    left: number,
    readonly rowHeight: number,
  ) {
    const roundWidth = roundWidthOf(diagram, metrics, rowHeight);
    this.edges = [left];
    for (const { kind } of diagram.columns) {
      this.edges.push(itemAt(this.edges, -1) + (kind === 'gap' ? metrics.gap : roundWidth));
    }
  }

  get overhang(): number {
    return textOverhang(this.diagram, this.metrics);
  }

  /** Returns a column's width, which is 0 in a diagram without rounds. */
  widthOf(column: number): number {
    const left = itemAt(this.edges, column);
    return (this.edges[column + 1] ?? left) - left;
  }

  middleOf(column: number): number {
    return itemAt(this.edges, column) + this.widthOf(column) / 2;
  }

  /** Returns the x coordinates at which a round's messages leave and arrive. */
  messageEnds(column: number): { departure: number; arrival: number } {
    return {
      departure: itemAt(this.edges, column) + roundInset(this.metrics),
      arrival: itemAt(this.edges, column + 1) - roundInset(this.metrics),
    };
  }

  /** Returns how far after the departure of its round's messages a crash is drawn. */
  crashOffset(at: Spot): number {
    if (hasCrashAtStart(this.diagram, at)) {
      return this.#offsetAtStart(at);
    }

    // In a narrow round, the arrows need more than half of it to get clear of the cross.
    const width = this.widthOf(at.column);
    const middle = width / 2 - roundInset(this.metrics);
    return Math.max(middle, Math.min(0.65 * width, 5 * this.metrics.cross));
  }

  /** A cross at the start moves towards its round's edge to stay ahead of the passing arrows. */
  #offsetAtStart(at: Spot): number {
    const { diagram, metrics, rowHeight } = this;
    const { cross } = metrics;
    const { departure, arrival } = this.messageEnds(at.column);
    const bar = this.barAt(at.column, this.usualBarPlace(at.column)).x;

    // The latest offset at which the cross is clear of each arrow that passes its line.
    const room = 1.01 * CROSS_ROOM.usual * cross;
    const passing = diagram.arrows.filter((arrow) => passes(arrow, at));
    const limits = passing.map(({ from, to, fate }) => {
      const run = (fate === 'lost' ? bar : arrival) - departure;
      const rowsToCross = Math.abs(at.row - from.row) - room / rowHeight;
      return (run * rowsToCross) / Math.abs(to.row - from.row) - room;
    });

    const edge = -roundInset(metrics);
    const preferred = edge + Math.min(2.2 * cross, this.widthOf(at.column) / 3);
    const earliest = edge + 0.8 * cross;
    return Math.max(earliest, Math.min(preferred, ...limits));
  }

  /** Returns a bar in a gap between the arrows. */
  lossBar({ column }: Spot): LossBar {
    return this.barAt(column, this.usualBarPlace(column));
  }

  protected usualBarPlace(column: number): BarPlace {
    const { departure, arrival } = this.messageEnds(column);
    return barPlace(this.diagram.rows.length, this.rowHeight, arrival - departure);
  }

  /** A bar covers at most 62% of the way to the nearest arrow. */
  protected barAt(column: number, { offset, clearance }: BarPlace): LossBar {
    const radius = Math.min(fullBarRadius(this.metrics), 0.62 * clearance);
    return { x: this.messageEnds(column).arrival - offset, radius };
  }
}

class CellRounds extends Rounds {
  /** For each round, the bars that stop short of an arrowhead. */
  readonly #earlyBars = new Map<number, ReadonlyMap<number, BarPlace>>();

  override get overhang(): number {
    const { diagram, metrics } = this;
    const decisions = lastMarks(diagram).filter((mark) => mark.text);
    return Math.max(0, ...decisions.map((mark) => decisionWidth(diagram, mark, metrics)));
  }

  /** Returns a bar at the end of its round, or before the arrowheads if there are any. */
  override lossBar({ row, column }: Spot): LossBar {
    const bars = this.#earlyBars.get(column) ?? earlyBars(this.#cellRound(column));
    this.#earlyBars.set(column, bars);
    const atEnd = { offset: this.#lateOffset(column), clearance: Number.POSITIVE_INFINITY };
    return this.barAt(column, bars.get(row) ?? atEnd);
  }

  /** Returns how far a bar at the end of a round is from the point of arrival. */
  #lateOffset(column: number): number {
    const hasBoundary = column < this.diagram.columns.length - 1;
    return hasBoundary ? BOUNDARY_OFFSET * this.metrics.cross : 0;
  }

  #cellRound(column: number): CellRound {
    const { diagram, rowHeight } = this;
    const { departure, arrival } = this.messageEnds(column);
    const width = arrival - departure;
    const arrows = diagram.arrows.filter(({ hidden, to }) => !hidden && to.column === column);

    const crashes = diagram.rows.map((_, row): Spot => ({ row, column, side: 'start' }));
    const delays = crashes.map((at) => (hasCrashAtStart(diagram, at) ? this.crashOffset(at) : 0));
    const startOf = ({ from }: Arrow): number => width - itemAt(delays, from.row);
    const usual = this.usualBarPlace(column);
    return { arrows, width, rowHeight, usual, lateOffset: this.#lateOffset(column), startOf };
  }
}

function roundWidthOf({ rows, arrows }: Diagram, metrics: Metrics, rowHeight: number): number {
  const { roundSlope, roundMin, roundMax, labelFont: font } = metrics;
  const widestLabel = arrows.reduce(
    (max, { label = '' }) => Math.max(max, measure(label, font)),
    0,
  );

  const forSlope = roundSlope * (rows.length - 1) * rowHeight;
  // Arrows that cross need room for their labels on both sides of the crossing.
  const forLabels = 7 * widestLabel;
  return Math.min(roundMax, Math.max(roundMin, forSlope, forLabels));
}
