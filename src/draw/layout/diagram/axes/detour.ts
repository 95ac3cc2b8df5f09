import type { Arrow } from '../../../model/diagram.js';
import type { CentredBox, Point } from '../../figure.js';
import { along } from '../../plane.js';
import type { PanelPositions } from './time-axis.js';

/**
 * The points at which a message bends so that it passes behind no box. This applies to timed
 * diagrams, which order all events by time and draw steps as labelled boxes. The message crosses
 * other rows in its sender's column, which has no other box, and then stays between two rows.
 */
export function bendsOf(geometry: PanelPositions, arrow: Arrow): readonly Point[] {
  const [from, tip] = [geometry.point(arrow.from), geometry.tip(arrow)];
  const [sender, receiver] = [arrow.from.row, arrow.to.row];
  const last = sender < receiver ? Math.ceil(receiver) - 1 : Math.floor(receiver) + 1;
  const crosses = (last - sender) * (receiver - sender) > 0;
  const { dot, labelFont } = geometry.metrics;
  // A bend on a process's line would look as if that process relayed the message.
  const left = tip.y - geometry.y(last);
  const beyond = Math.sign(left) * Math.min(1.9 * labelFont, Math.abs(left) / 2);
  const start = crosses ? { x: from.x + dot, y: geometry.y(last) + beyond } : from;
  const corners = [
    ...cornersOf(geometry.boxesIn(crosses ? last : sender), start, tip, 1.5 * dot),
    ...cornersOf(geometry.boxesIn(receiver), tip, start, 1.5 * dot),
  ];
  return [...(crosses ? [start] : []), ...taut(start, tip, corners)];
}

/** A point that a line must pass below (`side` is 1) or above (−1). */
interface Corner extends Point {
  readonly side: number;
}

/** The corners that a line must pass on its way out of the row of `from`. */
function cornersOf(
  boxes: readonly CentredBox[],
  from: Point,
  to: Point,
  clearance: number,
): readonly Corner[] {
  const [right, side] = [Math.sign(to.x - from.x), Math.sign(to.y - from.y)];
  return boxes.map(({ at, width, height }) => ({
    x: at.x - right * (width / 2 + clearance / 2),
    y: at.y + side * (height / 2 + clearance),
    side,
  }));
}

/**
 * The corners that a taut line touches. A bend at one row's corner moves the line towards the other
 * row, so both parts are checked against all corners again.
 */
function taut(from: Point, to: Point, corners: readonly Corner[]): readonly Point[] {
  const depthOf = ({ x, y, side }: Corner): number =>
    side * (y - along(from, to, (x - from.x) / (to.x - from.x)).y);
  const between = corners.filter(({ x }) => (x - from.x) * (to.x - x) > 0);
  const [deepest] = between.filter((it) => depthOf(it) > 0).sort((a, b) => depthOf(b) - depthOf(a));
  if (deepest === undefined) return [];
  return [...taut(from, deepest, between), deepest, ...taut(deepest, to, between)];
}
