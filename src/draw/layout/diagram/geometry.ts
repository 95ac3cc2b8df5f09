import { groupBy } from '../../../support/collections/groups.js';
import { itemAt } from '../../../support/collections/item-at.js';
import { hasRoundNumbers } from '../../model/axis-kind.js';
import {
  type Arrow,
  type Diagram,
  discOf,
  hasCrashAtStart,
  type Mark,
  rowName,
} from '../../model/diagram.js';
import type { Spot } from '../../model/grid.js';
import { measure } from '../../model/label.js';
import type { CentredBox, Point } from '../figure.js';
import { along, distance, moved } from '../plane.js';
import { axisOf, isBoxed } from './axes/axis-of.js';
import { decisionWidth } from './axes/mark-widths.js';
import { roundInset } from './axes/round-axes.js';
import type { LossBar, PlacedColumns, TimeAxis } from './axes/time-axis.js';
import { CROSS_ROOM, crashPlace, squareAround } from './crash-place.js';
import { isCrossed, passes, type Segment } from './crossing.js';
import { isInFramedColumn, showsChange } from './drawn-part.js';
import type { Metrics } from './metrics.js';
import { boxSize } from './step-box.js';

/**
 * The positions in one panel of a space-time diagram, in pixels. A row is a process, a column is a
 * round or an event, and a spot is a place in that grid. What differs between the kinds of columns
 * is left to a `TimeAxis`.
 *
 *           start  edges[0]      edges[1]      edges[2]  end
 *             :      :   round 1   :   round 2   :        :
 *     p0  (0) +-------------------------------------------+  =    y(0)
 *     p1  (1) +-------------------------------------------+  ≠    y(1)
 *   name  input                                             sign
 */
export class Geometry {
  readonly axis: TimeAxis;
  readonly width: number;
  readonly height: number;

  readonly rowHeight: number;
  /** Whether round numbers are shown above the columns. */
  readonly isHeaded: boolean;
  /** The height of the checkpoint names between the first row and its rollback arrows. */
  readonly namesAbove: number;
  readonly #firstLineY: number;
  /** The height of the highest box, or 0 if the diagram has none. */
  readonly #boxHeight: number;

  /** The width of the inputs, or 0 if there are none. */
  readonly valueWidth: number;
  /** Where the process lines begin and end. */
  readonly start: number;
  readonly end: number;
  readonly #columns: PlacedColumns;

  #boxesByY: ReadonlyMap<number, readonly CentredBox[]> | undefined;
  readonly #crashesByRow = new Map<number, Point>();

  constructor(
    readonly diagram: Diagram,
    readonly metrics: Metrics,
  ) {
    const { rows } = diagram;
    const { edge, header, pad } = metrics;
    this.axis = axisOf(diagram);
    this.rowHeight = rows.length <= 7 ? metrics.row : metrics.crowdedRow;
    this.isHeaded = hasHeader(diagram, metrics);
    this.namesAbove = namesAboveOf(diagram, metrics);
    this.valueWidth = valueWidthOf(diagram, metrics);
    this.#boxHeight = this.axis.boxHeight(diagram, metrics);

    // From top to bottom.
    const outerRoom = Math.max(outerRoomOf(diagram, metrics, this.rowHeight), this.#boxHeight / 2);
    this.#firstLineY = (this.isHeaded ? header : edge) + outerRoom + this.namesAbove;
    this.height = this.y(rows.length - 1) + outerRoom + edge;

    // From left to right.
    this.start = edge + nameWidthOf(diagram, metrics) + this.valueWidth;
    const firstEdge = this.start + pad / 2 + letterRoomOf(diagram, metrics, 'from');
    this.#columns = this.axis.placeColumns(diagram, metrics, firstEdge, this.rowHeight);
    const lastEdge = itemAt(this.edges, -1);
    this.end = lastEdge + letterRoomOf(diagram, metrics, 'to') + pad + this.#columns.overhang;
    this.width = this.end + signRoomOf(diagram, metrics) + edge;
  }

  /** Where each column begins, and where the last one ends. */
  get edges(): readonly number[] {
    return this.#columns.edges;
  }

  /** The total width outside the columns. */
  get margin(): number {
    return this.width - itemAt(this.edges, -1) + itemAt(this.edges, 0);
  }

  /** A key that is equal for two diagrams that map the same spots to the same points. */
  get key(): string {
    const { rows, columns } = this.diagram;
    const middles = columns.map((_, column) => this.#columns.middleOf(column));
    const vertical = [rows.length, this.rowHeight, this.#firstLineY];
    const horizontal = [this.start, this.end, ...this.edges, ...middles];
    return [this.metrics.font, ...vertical, ...horizontal].join(' ');
  }

  y(row: number): number {
    return this.#firstLineY + row * this.rowHeight;
  }

  /**
   * Returns a spot's x coordinate. A round's messages leave at its `start` and arrive at its `end`,
   * an event is in the `middle` of its column, and a cut message ends at the panel's `left` or
   * `right`. In a diagram without columns, the whole line stands in for one.
   */
  x({ column, side }: Spot): number {
    const { start, end, edges, metrics } = this;
    switch (side) {
      case 'left':
        return start + metrics.pad / 2;
      case 'start':
        return (edges[column] ?? start) + roundInset(metrics);
      case 'middle':
        return this.#columns.middleOf(column);
      case 'end':
        return (edges[column + 1] ?? end) - roundInset(metrics);
      case 'right':
        return end - metrics.pad;
    }
  }

  /** Returns a spot's position. A cut message has a fractional row, between two rows' boxes. */
  point(spot: Spot): Point {
    const point = { x: this.x(spot), y: this.y(spot.row) };
    const fraction = spot.row % 1;
    if (fraction === 0) {
      return point;
    }
    return moved(point, 0, (1 - 2 * fraction) * (this.#boxHeight / 2));
  }

  /** Returns where a column ends. It is fractional while the recovery line moves between two. */
  endOf(column: number): number {
    const endOfWhole = (index: number) => this.edges[index + 1] ?? itemAt(this.edges, -1);
    const whole = Math.floor(column);
    const left = endOfWhole(whole);
    const right = endOfWhole(whole + 1);
    return left + (right - left) * (column - whole);
  }

  /** Returns where an arrow begins. After a crash at the start of a round, that is at the cross. */
  tail(arrow: Arrow): Point {
    if (!hasCrashAtStart(this.diagram, arrow.from)) {
      return this.point(arrow.from);
    }

    // It points away from the centre of the cross, and leaves a gap after the end of an arm.
    const centre = this.crash(arrow.from);
    const tip = this.tip(arrow);
    const extent = Math.max(Math.abs(tip.x - centre.x), Math.abs(tip.y - centre.y));
    return along(centre, tip, (1.9 * this.metrics.cross) / extent);
  }

  /** Returns where an arrow ends: at its bar if it is lost, and just short of a receiver's dot. */
  tip(arrow: Arrow): Point {
    const to = this.point(arrow.to);
    if (arrow.cut === 'to' || arrow.fate === 'unseen') {
      return to;
    }

    const from = this.point(arrow.from);
    if (arrow.fate === 'lost') {
      const { reach } = arrow;
      return reach ? along(from, to, reach) : { x: this.lossBar(arrow.to).x, y: to.y };
    }

    const gap = this.metrics.dot / 2;
    return along(to, from, gap / distance(from, to));
  }

  /** Returns the bar that stops all the messages that are lost on their way to a spot. */
  lossBar(to: Spot): LossBar {
    return this.#columns.lossBar(to);
  }

  /** Returns the centre of a crash. */
  crash(at: Spot): Point {
    const place = this.#crashesByRow.get(at.row) ?? this.#placeCrash(at);
    this.#crashesByRow.set(at.row, place);
    return place;
  }

  /** A crash that follows its arrows moves to a gap between them, but not near the start. */
  #placeCrash(at: Spot): Point {
    const preferred = moved(this.point(at), this.#columns.crashOffset(at));
    if (at.side !== 'start' || hasCrashAtStart(this.diagram, at)) {
      return preferred;
    }

    const { cross } = this.metrics;
    const left = Math.max(this.x(at) + 2 * cross, this.endOf(at.column - 2 / 3));
    const range = { preferred, left, right: this.endOf(at.column) - cross };
    const nearby = this.diagram.arrows.filter(
      (arrow) =>
        arrow.from.column === at.column && (arrow.from.row === at.row || passes(arrow, at)),
    );
    const segments = nearby.map((arrow) => this.#segment(arrow));
    return crashPlace(range, cross, segments);
  }

  /** Whether a message between two other processes has to pass behind this crash. */
  isCrashInTheWay(at: Spot): boolean {
    // Messages that bend around boxes also avoid everything else on a line.
    if (this.axis.hasBoxes) {
      return false;
    }
    const passing = this.diagram.arrows.filter((arrow) => !arrow.hidden && passes(arrow, at));
    return passing.some((arrow) => {
      const room = showsChange(arrow) ? CROSS_ROOM.thickArrow : CROSS_ROOM.usual;
      return !this.isClear(squareAround(this.crash(at), room * this.metrics.cross), [arrow]);
    });
  }

  /** Whether none of these messages passes through a box. */
  isClear(place: CentredBox, arrows = this.diagram.arrows): boolean {
    return !arrows.some((arrow) => isCrossed(place, this.#segment(arrow)));
  }

  #segment(arrow: Arrow): Segment {
    return { from: this.tail(arrow), to: this.tip(arrow) };
  }

  /** Returns the centre of a row's input. */
  value(row: number): Point {
    return { x: this.start - this.valueWidth / 2, y: this.y(row) };
  }

  /** Returns the place of a decision, with its frame if it is wrong. It starts at its spot. */
  decision(mark: Mark): CentredBox {
    const { dot, discRadius } = this.metrics;
    const spot = this.point(mark.at);
    const width = decisionWidth(this.diagram, mark, this.metrics);
    const height = 2 * discRadius;
    if (!isInFramedColumn(this.diagram, mark)) {
      return { at: { x: spot.x + width / 2 - dot, y: spot.y }, width, height };
    }

    // A frame would hide the arrowheads, so the column's decisions all line up after them.
    const spareHeight = 0.9 * this.rowHeight - height;
    const frame = Math.max(dot, Math.min(discRadius, spareHeight));
    const at = moved(spot, (width + frame + dot) / 2);
    if (mark.isWrong) {
      return { at, width: width + frame, height: height + frame };
    }
    return { at, width, height };
  }

  /** Returns the box of a step in a timed diagram. It ends where the step's messages leave. */
  box(mark: Mark): CentredBox {
    const size = boxSize(mark, this.metrics);
    return { at: moved(this.point(mark.at), -(size.width + this.metrics.dot) / 2), ...size };
  }

  /** Returns the boxes of a process's steps. */
  boxesIn(row: number): readonly CentredBox[] {
    if (!this.#boxesByY) {
      const steps = this.diagram.marks.filter((mark) => isBoxed(this.diagram, mark));
      const boxes = steps.map((step) => this.box(step));
      this.#boxesByY = groupBy(boxes, ({ at }) => at.y);
    }
    return this.#boxesByY.get(this.y(row)) ?? [];
  }

  /** Returns the areas to the left and right of the process lines, which labels must avoid. */
  sideAreas(): readonly CentredBox[] {
    const size = { width: this.start, height: 2 * this.height };
    const left = this.start - size.width / 2;
    const right = this.end + this.metrics.edge + size.width / 2;
    return [left, right].map((x) => ({ at: { x, y: 0 }, ...size }));
  }
}

/** Whether rounds are numbered. A small diagram with a single round needs no number. */
function hasHeader(diagram: Diagram, { isRoomy, header }: Metrics): boolean {
  return hasRoundNumbers(diagram) && header > 0 && (diagram.columns.length > 1 || isRoomy);
}

/** Returns the height of the first row's checkpoint names, if rollback arrows go above them. */
function namesAboveOf({ marks, rollbacks }: Diagram, { labelFont }: Metrics): number {
  const hasNames = marks.some(
    ({ kind, at, text }) => kind === 'checkpoint' && at.row === 0 && text,
  );
  const lineHeight = 1.2 * labelFont;
  return rollbacks && hasNames ? lineHeight : 0;
}

/** Returns the room above the first line and below the last, which also holds rollbacks. */
function outerRoomOf(diagram: Diagram, metrics: Metrics, rowHeight: number): number {
  const { discRadius, labelFont, edge } = metrics;
  const usual = Math.min(rowHeight / 2, 2 * labelFont);

  // A rollback is an arc with a number on it (`rollback-marks.ts`), and may reach into the padding.
  const arcHeight = 2.1 * discRadius;
  const halfOfNumber = 0.65 * labelFont;
  const forRollbacks = diagram.rollbacks ? arcHeight + halfOfNumber - edge : 0;

  return Math.max(usual, forRollbacks);
}

/** Returns the width of the longest process name, with the gap after it. */
function nameWidthOf({ rows, labels }: Diagram, metrics: Metrics): number {
  if (!labels) {
    return 0;
  }
  return Math.max(...rows.map((row) => measure(rowName(row), metrics.font))) + nameGap(metrics);
}

/** Returns the gap between a process's name and its input. */
export function nameGap({ discRadius }: Metrics): number {
  return 0.7 * discRadius;
}

/** Returns the width of the discs around the inputs, or 0 if there are none. */
export function valueWidthOf(diagram: Diagram, metrics: Metrics): number {
  const { labelFont, discRadius, valueMin = 2 * discRadius } = metrics;
  const inputs = diagram.rows.flatMap(({ value }) => value ?? []);
  if (inputs.length === 0) {
    return 0;
  }

  const widths = inputs.map(
    (input) => measure(discOf(diagram, input).label, labelFont) + discRadius,
  );
  return Math.max(valueMin, ...widths);
}

/** Returns the room at a panel's edge for the letters of the messages that are cut at this end. */
function letterRoomOf({ arrows }: Diagram, { event }: Metrics, end: 'from' | 'to'): number {
  return arrows.some(({ cut }) => cut === end) ? event / 2 : 0;
}

/** Returns the room after the lines: for = and ≠, or the `tail` that the caller fills itself. */
function signRoomOf({ rows }: Diagram, { cross, tail }: Metrics): number {
  const signWidth = rows.some((row) => row.sign) ? 4 * cross : 0;
  return Math.max(signWidth, tail);
}
