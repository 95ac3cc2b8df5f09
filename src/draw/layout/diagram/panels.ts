import { groupBy } from '../../../support/collections/groups.js';
import type { Arrow, Diagram, LinePlace, Row } from '../../model/diagram.js';
import type { Spot } from '../../model/grid.js';
import { lettersAt } from '../../model/label.js';
import { axisOf } from './axes/axis-of.js';

/* Splits a diagram that is too wide into panels: ranges of columns drawn below each other. */

/** The columns of a panel: up to, but not including, `to`. */
export type ColumnRange = readonly [from: number, to: number];

/**
 * Splits the columns into as few panels as possible, each fitting within `maxWidth` or consisting
 * of a single column. Given a choice, panels end where a break costs the least. `edges`
 * holds the start of each column and the end of the last one. `breakCosts` has the cost of
 * starting a panel at each column.
 */
export function panels(
  edges: readonly number[],
  breakCosts: readonly number[],
  maxWidth: number,
): readonly ColumnRange[] {
  const count = breakCosts.length;
  const ends = latestEnds(edges, maxWidth);
  const panelsNeededFrom = Array<number>(count + 1).fill(0);
  for (let column = count - 1; column >= 0; column--)
    panelsNeededFrom[column] = 1 + panelsNeededFrom[ends[column]!]!;
  const found: ColumnRange[] = [];
  for (let from = 0, to: number; from < count; from = to) {
    const latest = ends[from]!;
    // Starts from the widest panel, and tries each earlier end that needs no extra panel.
    to = latest;
    for (
      let end = latest - 1;
      end > from && panelsNeededFrom[end] === panelsNeededFrom[latest];
      end--
    )
      if (breakCosts[end]! < breakCosts[to]!) to = end;
    found.push([from, to]);
  }
  return found.length === 0 ? [[0, 0]] : found;
}

/** For each column, the latest possible end of a panel that starts there. */
function latestEnds(edges: readonly number[], maxWidth: number): readonly number[] {
  const count = edges.length - 1;
  let to = 0;
  return edges.slice(0, count).map((start, from) => {
    to = Math.max(to, from + 1);
    while (to < count && edges[to + 1]! - start <= maxWidth) to++;
    return to;
  });
}

/**
 * The columns from `from` (inclusive) to `to` (exclusive). Messages that cross one edge are
 * clipped, and those that cross both are omitted. Inputs appear only in the first panel.
 */
export function slice(diagram: Diagram, from: number, to: number): Diagram {
  const isWithin = (spot: Spot) => spot.column >= from && spot.column < to;
  const sent = diagram.arrows.filter((arrow) => isWithin(arrow.from));
  const received = diagram.arrows.filter((arrow) => isWithin(arrow.to));
  const entering = crossings(received, from, diagram);
  const leaving = crossings(sent, to, diagram);
  const slicePlace = (place: LinePlace): LinePlace =>
    typeof place === 'string' ? place : sliceSpot(place, from, to, 'before', 'after');
  const columnOf = (place: LinePlace): number =>
    place === 'before' ? 0 : place === 'after' ? diagram.columns.length - 1 : place.column;
  /** Whether a line through these places is partly in the panel. */
  const reaches = (places: readonly LinePlace[]): boolean =>
    places.some((it) => columnOf(it) >= from) && places.some((it) => columnOf(it) < to);
  return {
    ...diagram,
    columns: diagram.columns.slice(from, to),
    rows: diagram.rows.map((row) => ({
      ...sliceRow(row, from, to),
      sign: to === diagram.columns.length ? row.sign : undefined,
    })),
    arrows: diagram.arrows
      .filter((arrow) => isWithin(arrow.from) || isWithin(arrow.to))
      .map((arrow) => sliceArrow(arrow, from, to, entering.get(arrow), leaving.get(arrow))),
    cut: diagram.cut && reaches(diagram.cut) ? diagram.cut.map(slicePlace) : undefined,
    rollbacks: diagram.rollbacks
      ?.filter((it) => reaches([it.from, it.to]))
      .map((it) => ({ ...it, from: slicePlace(it.from), to: slicePlace(it.to) })),
    marks: diagram.marks
      .filter((mark) => isWithin(mark.at))
      .map((mark) => ({ ...mark, at: moved(mark.at, from) })),
  };
}

/** Gives a letter to every message that is sent in one panel and received in another. */
export function withLetters(diagram: Diagram, panels: readonly ColumnRange[]): Diagram {
  const panelOf = ({ column }: Spot) => panels.findIndex(([, to]) => column < to);
  const crossing = diagram.arrows
    .filter(({ from, to }) => panelOf(from) !== panelOf(to))
    .sort((a, b) => a.from.column - b.from.column);
  const letters = new Map(crossing.map((arrow, i) => [arrow, lettersAt(i).toLowerCase()]));
  const arrows = diagram.arrows.map((it) => ({ ...it, letter: letters.get(it) }));
  return { ...diagram, arrows };
}

/**
 * A process's line within a panel. `crash` and `notices` (a difference) apply from their spot
 * onwards, whereas `lit` highlights the line up to its spot.
 */
function sliceRow(row: Row, from: number, to: number): Row {
  const { crash, lit, value, changed, notices } = row;
  const isFirst = from === 0;
  const sliceOnset = (spot: Row['crash']): Row['crash'] =>
    typeof spot === 'object' ? sliceSpot(spot, from, to, 'before', undefined) : spot;
  return {
    ...row,
    value: isFirst ? value : undefined,
    changed: isFirst && changed,
    crash: sliceOnset(crash),
    notices: sliceOnset(notices),
    lit: lit === undefined || lit === 'end' ? lit : sliceSpot(lit, from, to, undefined, 'end'),
  };
}

/** The spot relative to the panel, or `before` or `after` if it is outside on that side. */
function sliceSpot<B, A>(spot: Spot, from: number, to: number, before: B, after: A): Spot | B | A {
  if (spot.column < from) return before;
  return spot.column < to ? moved(spot, from) : after;
}

/**
 * `entry` and `exit` are the rows in which the message crosses an edge, if it does. The result's
 * `cut` names the end that was clipped.
 */
function sliceArrow(
  arrow: Arrow,
  from: number,
  to: number,
  entry: number | undefined,
  exit: number | undefined,
): Arrow {
  const right = to - 1 - from;
  return {
    ...arrow,
    from: entry === undefined ? moved(arrow.from, from) : { row: entry, column: 0, side: 'left' },
    to: exit === undefined ? moved(arrow.to, from) : { row: exit, column: right, side: 'right' },
    cut: entry === undefined ? (exit === undefined ? undefined : 'to') : 'from',
  };
}

/**
 * The fractional rows at which messages cross the left edge of a column. Messages that cross
 * between the same two lines are evenly spaced.
 */
function crossings(
  arrows: readonly Arrow[],
  column: number,
  diagram: Diagram,
): ReadonlyMap<Arrow, number> {
  const { cutSegment } = axisOf(diagram);
  const crossing = arrows
    .filter(({ from, to }) => from.column < column && to.column >= column)
    .map((arrow) => ({ arrow, row: rowAt(cutSegment(arrow), column - 0.5) }))
    .sort((a, b) => a.row - b.row);
  return new Map(
    [...groupBy(crossing, ({ row }) => Math.floor(row))].flatMap(([line, between]) =>
      between.map(({ arrow }, i) => [arrow, line + (i + 1) / (between.length + 1)] as const),
    ),
  );
}

/** The fractional row at which a message crosses a column. */
function rowAt({ from, to }: Arrow, column: number): number {
  return from.row + ((to.row - from.row) * (column - from.column)) / (to.column - from.column);
}

function moved(spot: Spot, by: number): Spot {
  return { ...spot, column: spot.column - by };
}
