import { groupBy } from '../../collections/groups.js';
import { type Arrow, type Diagram, type Mark, rowName } from '../model/diagram.js';
import { measure } from '../model/label.js';
import type { CentredBox, Point } from './figure.js';
import type { Column, Spot } from './grid.js';
import type { Metrics } from './metrics.js';
import { type ColumnRange, panels } from './panels.js';
import { along, distance, moved } from './plane.js';

/** Diagrams with up to this many rows use the full row height. */
const ROOMY = 7;

/** The coordinates of a diagram's rows, columns and spots. */
export class Geometry {
  readonly rowHeight: number;
  /** The width of the inputs, or 0 if there are none. */
  readonly valueWidth: number;
  /** Where the process lines begin and end. */
  readonly start: number;
  readonly end: number;
  /** Where each column begins, and where the last one ends. */
  readonly edges: readonly number[];
  /** Whether round numbers are shown above the columns. */
  readonly isHeaded: boolean;
  readonly width: number;
  readonly height: number;
  readonly #top: number;
  /** For each event column, the rows in which lost messages end. */
  readonly #losses: readonly ReadonlySet<number>[];

  constructor(
    readonly diagram: Diagram,
    readonly metrics: Metrics,
  ) {
    const { rows } = diagram;
    const { edge, pad } = metrics;
    this.rowHeight = rows.length <= ROOMY ? metrics.row : metrics.crowdedRow;
    this.isHeaded = hasHeader(diagram, metrics);
    const half = Math.min(this.rowHeight / 2, 2 * metrics.small);
    this.#top = (this.isHeaded ? metrics.header : edge) + half;
    this.height = this.#top + (rows.length - 1) * this.rowHeight + half + edge;
    this.valueWidth = valueWidthOf(diagram, metrics);
    this.start = edge + nameWidthOf(diagram, metrics) + this.valueWidth;
    this.#losses = lossesOf(diagram);
    this.edges = this.#edgesFrom(this.start + pad / 2 + this.#roomAt('from'));
    this.end = this.edges.at(-1)! + this.#roomAt('to') + pad + this.#lastTextWidth();
    const signs = rows.some((row) => row.sign) ? 4 * metrics.cross : 0;
    this.width = this.end + Math.max(signs, metrics.tail) + edge;
  }

  /** The total width outside the columns. */
  get margin(): number {
    return this.width - this.edges.at(-1)! + this.edges[0]!;
  }

  /** A key that is equal for two diagrams that map the same spots to the same points. */
  get key(): string {
    const { font } = this.metrics;
    const rows = this.diagram.rows.length;
    const edges = this.edges.map((x, column) => `${x}+${this.#lead(column)}`);
    return [font, rows, this.rowHeight, this.#top, this.start, this.end, ...edges].join(' ');
  }

  /** Splits the columns into panels that each fit within `width`. */
  panels(width: number): readonly ColumnRange[] {
    const { event } = this.metrics;
    const underway = this.#underway();
    // A diagram that was stretched to this width must fit despite rounding errors.
    const free = width - this.margin + 0.01;
    const isCut = this.edges.at(-1)! - this.edges[0]! > free && underway.some((it) => it > 0);
    return panels(this.edges, underway, isCut ? free - event : free);
  }

  /** Space at a panel edge for the letters of the messages that are clipped there. */
  #roomAt(end: 'from' | 'to'): number {
    const isCut = this.diagram.arrows.some(({ cut }) => cut === end);
    return isCut ? this.metrics.event / 2 : 0;
  }

  /** The number of messages in transit at the start of each column. */
  #underway(): readonly number[] {
    const { columns, arrows } = this.diagram;
    const changes = columns.map(() => 0);
    for (const { from, to } of arrows) {
      if (from.column === to.column) continue;
      changes[from.column + 1]!++;
      if (to.column + 1 < changes.length) changes[to.column + 1]!--;
    }
    let count = 0;
    return changes.map((change) => (count += change));
  }

  y(row: number): number {
    return this.#top + row * this.rowHeight;
  }

  x({ column, side }: Spot): number {
    const [left, right] = [this.edges[column] ?? this.start, this.edges[column + 1] ?? this.end];
    const { pad, dot } = this.metrics;
    const places = {
      left: this.start + pad / 2,
      start: left + 2 * dot,
      middle: left + this.#lead(column) + this.metrics.event / 2,
      end: right - 2 * dot,
      right: this.end - pad,
    };
    return places[side];
  }

  /** Where a column ends. `column` is fractional while the recovery line moves between columns. */
  endOf(column: number): number {
    const before = Math.floor(column);
    const [left, right] = [before, before + 1].map(
      (it) => this.edges[Math.min(it + 1, this.edges.length - 1)]!,
    );
    return left! + (right! - left!) * (column - before);
  }

  point(spot: Spot): Point {
    return { x: this.x(spot), y: this.y(spot.row) };
  }

  /** Where an arrow ends. A lost message ends on its receiver's line, before the arrowheads. */
  tip(arrow: Arrow): Point {
    const { fate, cut } = arrow;
    const [from, to] = [this.point(arrow.from), this.point(arrow.to)];
    if (cut === 'to' || fate === 'unseen') return to;
    if (fate === 'lost') return { x: this.#lossX(arrow.to), y: to.y };
    return along(to, from, this.metrics.dot / 2 / distance(from, to));
  }

  /**
   * The messages that a process misses in one round share a bar. If the round is wide enough, even
   * an arrow from the next row passes clear of it.
   */
  #lossX(to: Spot): number {
    if (to.side === 'middle') return this.edges[to.column]! + 0.65 * this.#lead(to.column);
    const { cross } = this.metrics;
    const end = this.x(to);
    const width = end - this.x({ ...to, side: 'start' });
    const clear = Math.min(0.22, (1.8 * cross) / this.rowHeight) * width;
    return end - Math.max(2.8 * cross, clear);
  }

  /** The space before a column's events that is reserved for the ends of lost messages. */
  #lead(column: number): number {
    return this.#losses[column]?.size ? 4 * this.metrics.cross : 0;
  }

  /** A crash is drawn after the last messages that the process sends. */
  crash(at: Spot): Point {
    const width = this.endOf(at.column) - this.edges[at.column]!;
    return moved(this.point(at), this.metrics.pad + (at.side === 'start' ? width / 10 : 0));
  }

  /** The centre of a row's input. */
  value(row: number): Point {
    return { x: this.start - this.valueWidth / 2, y: this.y(row) };
  }

  /** The areas to the left and right of the process lines. */
  margins(): readonly CentredBox[] {
    const [width, height] = [this.start, 2 * this.height];
    return [this.start - width / 2, this.end + this.metrics.edge + width / 2].map((x) => {
      return { at: { x, y: 0 }, width, height };
    });
  }

  /** A decision's box starts at the point where the process decides. */
  decision(mark: Mark): CentredBox {
    const { dot, pill } = this.metrics;
    const { x, y } = this.point(mark.at);
    const width = this.#decisionWidth(mark);
    if (!this.#isFramed(mark))
      return { at: { x: x + width / 2 - dot, y }, width, height: 2 * pill };
    // A frame would hide the arrowheads, so it starts after them. Other decisions line up with it.
    const room = Math.max(dot, Math.min(pill, 0.9 * this.rowHeight - 2 * pill));
    const frame = mark.isWrong ? room : 0;
    const at = { x: x + (width + room + dot) / 2, y };
    return { at, width: width + frame, height: 2 * pill + frame };
  }

  /** Whether a wrong decision is in the same column as this mark. */
  #isFramed({ at }: Mark): boolean {
    const { violation, marks } = this.diagram;
    return !!violation && marks.some((other) => other.isWrong && other.at.column === at.column);
  }

  #decisionWidth({ text = '' }: Mark): number {
    const { pill, small } = this.metrics;
    return Math.max(2 * pill, measure(text, small) + pill);
  }

  /** In a run without rounds, a process's next event is drawn to the right of its last decision. */
  #edgesFrom(start: number): readonly number[] {
    const { columns, rows, arrows, marks } = this.diagram;
    const busy = columns.map((): Set<number> => new Set());
    const spots = [...arrows.flatMap(({ from, to }) => [from, to]), ...marks.map(({ at }) => at)];
    for (const { row, column, side } of spots) if (side === 'middle') busy[column]?.add(row);
    const decided = marks.filter(({ kind, at }) => kind === 'decide' && at.side === 'middle');
    const decisions = groupBy(decided, ({ at }) => at.column);
    const free = rows.map(() => Number.NEGATIVE_INFINITY);
    const edges = [start];
    for (const [i, column] of columns.entries()) {
      const overhang = (row: number) => (this.#losses[i]!.has(row) ? this.metrics.event / 2 : 0);
      const limits = [...busy[i]!].map((row) => free[row]! + overhang(row));
      edges[i] = Math.max(edges[i]!, ...limits);
      const left = edges[i] + this.#lead(i);
      for (const mark of decisions.get(i) ?? [])
        free[mark.at.row] = left + this.#decisionWidth(mark);
      edges.push(left + this.#widthOf(column));
    }
    return edges;
  }

  #widthOf(column: Column): number {
    const { gap, event, roundSlope, roundMin, roundMax } = this.metrics;
    if (column.kind === 'gap') return gap;
    if (column.kind === 'event') return event;
    const slope = roundSlope * (this.diagram.rows.length - 1) * this.rowHeight;
    // Arrows that cross need room for their labels on both sides of the crossing.
    const labels = this.diagram.arrows.map(({ label = '' }) => measure(label, this.metrics.small));
    const widest = labels.reduce((most, it) => Math.max(most, it), 0);
    return Math.min(roundMax, Math.max(roundMin, slope, 7 * widest));
  }

  /** Space for decisions and checkpoint names at the very end of the lines. */
  #lastTextWidth(): number {
    const last = this.diagram.columns.length - 1;
    const texts = this.diagram.marks.filter((mark) => mark.at.column === last);
    const { small, pill } = this.metrics;
    const widths = texts.map(
      (mark) => measure(mark.text ?? '', small) + (this.#isFramed(mark) ? 1.5 * pill : 0),
    );
    return Math.max(0, ...widths);
  }
}

function lossesOf({ columns, arrows }: Diagram): readonly ReadonlySet<number>[] {
  const losses = columns.map((): Set<number> => new Set());
  for (const { fate, to } of arrows)
    if (fate === 'lost' && to.side === 'middle') losses[to.column]?.add(to.row);
  return losses;
}

/** A small diagram with a single round needs no round number. */
function hasHeader({ columns, labels }: Diagram, { isRoomy }: Metrics): boolean {
  const isInRounds = columns.some((column) => column.kind !== 'event');
  return labels && isInRounds && (columns.length > 1 || isRoomy);
}

function nameWidthOf({ rows, labels }: Diagram, { font, pill }: Metrics): number {
  return labels ? Math.max(...rows.map((row) => measure(rowName(row), font))) + 0.7 * pill : 0;
}

function valueWidthOf({ rows }: Diagram, { small, pill }: Metrics): number {
  const values = rows.flatMap(({ value }) => (value === undefined ? [] : [value]));
  if (values.length === 0) return 0;
  return Math.max(2 * pill, Math.max(...values.map((value) => measure(value, small))) + pill);
}

/** The space that a diagram may take, in units. */
export interface Room {
  readonly width: number;
  readonly height: number;
}

/** The minimum and maximum row height, and width of a round or an event. */
export type StretchLimits = Readonly<Record<'row' | 'column', readonly [number, number]>>;

/** The metrics that make a diagram fill the available space, as far as the limits allow. */
export function stretched(
  diagram: Diagram,
  base: Metrics,
  room: Room,
  limits: StretchLimits,
): Metrics {
  const { rows, columns } = diagram;
  const { margin, isHeaded } = new Geometry(diagram, base);
  const gaps = columns.filter(({ kind }) => kind === 'gap').length;
  const width = (room.width - margin - gaps * base.gap) / Math.max(1, columns.length - gaps);
  const height = room.height - (isHeaded ? base.header : base.edge) - base.edge;
  // Tall rows need less than half their height above the first line and below the last.
  const high = (height - 4 * base.small) / Math.max(1, rows.length - 1);
  const row = within(Math.max(height / rows.length, high), limits.row);
  const column = within(width, limits.column);
  return {
    ...base,
    row,
    crowdedRow: row,
    flat: 1,
    roundMin: column,
    roundMax: column,
    event: column,
    font: within(0.6 * row, [base.small, base.font]),
    pill: Math.min(base.pill, 0.42 * row),
  };
}

function within(value: number, [least, most]: readonly [number, number]): number {
  return Math.min(most, Math.max(least, value));
}
