import { groupBy } from '../../../../support/collections/groups.js';
import type { Arrow } from '../../../model/diagram.js';
import { type BarPlace, isClearOfHeads } from './loss-bar.js';

/*
 * In a cell, a lost message runs straight to a bar on its receiver's line. The bar is at the end of
 * the round, unless an arrowhead is there. A line to an earlier bar is steeper than the message's
 * own course, so it could lie along another message of its sender. Such a bar moves along its line.
 */

/** One round of a cell. Horizontal positions are distances from the point of arrival. */
export interface CellRound {
  /** The messages that are drawn. */
  readonly arrows: readonly Arrow[];
  /** The distance from the departure of the messages to their arrival. */
  readonly width: number;
  readonly rowHeight: number;
  /** Where a bar before arrowheads is, if nothing is in its way. */
  readonly usual: BarPlace;
  /** Where a bar at the end of the round is. */
  readonly lateOffset: number;
  /** Returns how far before the point of arrival a message leaves. */
  startOf(arrow: Arrow): number;
}

/** A message as a straight line, which ends `offset` before the point of arrival. */
interface Course {
  readonly arrow: Arrow;
  readonly offset: number;
}

/** Two lines look like one if they diverge by fewer rows than this in a whole round. */
const MIN_DIVERGENCE = 0.42;

/** The offsets that a bar may move to, as shares of its round. */
const SHARES = Array.from({ length: 50 }, (_, i) => 0.1 + i / 100);

/** Places the bars that must stop short of an arrowhead. The keys are their rows. */
export function earlyBars(round: CellRound): ReadonlyMap<number, BarPlace> {
  const received = round.arrows.filter(({ fate }) => fate === 'received');
  const rowsWithHeads = new Set(received.map(({ to }) => to.row));
  const stopsEarly = ({ fate, to }: Arrow): boolean => fate === 'lost' && rowsWithHeads.has(to.row);

  const whole = round.arrows.filter((arrow) => !stopsEarly(arrow));
  const courses = whole.map(
    (arrow): Course => ({ arrow, offset: arrow.fate === 'lost' ? round.lateOffset : 0 }),
  );
  const bars = new Map<number, BarPlace>();
  for (const [row, lost] of groupBy(round.arrows.filter(stopsEarly), ({ to }) => to.row)) {
    const bar = barFor(lost, row, courses, round);
    bars.set(row, bar);
    courses.push(...lost.map((arrow) => ({ arrow, offset: bar.offset })));
  }
  return bars;
}

/** Returns the best place for the bar that stops these messages, given the other lines. */
function barFor(
  lost: readonly Arrow[],
  row: number,
  others: readonly Course[],
  round: CellRound,
): BarPlace {
  const { usual, width, rowHeight } = round;
  const siblings = groupBy(others, ({ arrow }) => arrow.from.row);
  const divergenceAt = (offset: number): number =>
    lost.reduce((least, arrow) => {
      const slope = slopeOf({ arrow, offset }, round);
      const slopes = siblings.get(arrow.from.row)?.map((other) => slopeOf(other, round)) ?? [];
      return Math.min(least, ...slopes.map((other) => Math.abs(other - slope) * width));
    }, MIN_DIVERGENCE);
  if (divergenceAt(usual.offset) === MIN_DIVERGENCE) {
    return usual;
  }

  // Visible lines matter most, then a bar that no arrow crosses, and then a short move.
  const enough = 0.7 * usual.clearance;
  const places = SHARES.map((share) => share * width)
    .filter((offset) => isClearOfHeads(offset, rowHeight, width))
    .map((offset) => ({
      offset,
      divergence: divergenceAt(offset),
      clearance: Math.min(enough, clearanceAt(offset, row, others, round)),
      move: Math.abs(offset - usual.offset),
    }));
  const [best = usual] = places.sort(
    (a, b) => b.divergence - a.divergence || b.clearance - a.clearance || a.move - b.move,
  );
  return { offset: best.offset, clearance: enough };
}

/** Returns the rows by which a line descends for each pixel. */
function slopeOf({ arrow, offset }: Course, round: CellRound): number {
  return (arrow.to.row - arrow.from.row) / (round.startOf(arrow) - offset);
}

/** Returns the vertical distance in pixels from a point on a row to the nearest of these lines. */
function clearanceAt(
  offset: number,
  row: number,
  courses: readonly Course[],
  round: CellRound,
): number {
  const passing = courses.filter((course) => course.offset <= offset);
  return passing.reduce((least, course) => {
    const descent = slopeOf(course, round) * (round.startOf(course.arrow) - offset);
    return Math.min(least, Math.abs(course.arrow.from.row + descent - row) * round.rowHeight);
  }, Number.POSITIVE_INFINITY);
}
