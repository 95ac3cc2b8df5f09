import type { Arrow } from '../model/diagram.js';
import type { CentredBox, Point } from './figure.js';
import type { Geometry } from './geometry.js';

/**
 * The points at which a message in a timed diagram bends, so that it passes behind no box. It
 * crosses other rows in its sender's column, which has no other box, and then stays between two
 * rows.
 */
export function bendsOf(geometry: Geometry, arrow: Arrow): readonly Point[] {
  const [from, tip] = [geometry.point(arrow.from), geometry.tip(arrow)];
  const [sender, receiver] = [arrow.from.row, arrow.to.row];
  const last = sender < receiver ? Math.ceil(receiver) - 1 : Math.floor(receiver) + 1;
  const crosses = (last - sender) * (receiver - sender) > 0;
  const { dot, small } = geometry.metrics;
  // A bend on a process's line would look as if that process relayed the message.
  const left = tip.y - geometry.y(last);
  const beyond = Math.sign(left) * Math.min(1.9 * small, Math.abs(left) / 2);
  const start = crosses ? { x: from.x + dot, y: geometry.y(last) + beyond } : from;
  const clearance = 1.5 * dot;
  const leaving = around(start, tip, geometry.boxesIn(crosses ? last : sender), clearance);
  const arriving = around(tip, leaving.at(-1) ?? start, geometry.boxesIn(receiver), clearance);
  return [...(crosses ? [start] : []), ...leaving, ...arriving.toReversed()];
}

/** The corners that a taut line touches on its way past the boxes in the row of `from`. */
function around(
  from: Point,
  to: Point,
  boxes: readonly CentredBox[],
  clearance: number,
): readonly Point[] {
  const [right, down] = [Math.sign(to.x - from.x), Math.sign(to.y - from.y)];
  const slopeOf = ({ x, y }: Point): number => (down * (y - from.y)) / (right * (x - from.x));
  const corners = boxes
    .map(({ at, width, height }) => ({
      x: at.x - right * (width / 2 + clearance / 2),
      y: at.y + down * (height / 2 + clearance),
    }))
    .filter(({ x }) => (x - from.x) * (to.x - x) > 0);
  const steepest = corners.reduce((best, it) => (slopeOf(it) > slopeOf(best) ? it : best), to);
  return steepest === to ? [] : [steepest, ...around(steepest, to, boxes, clearance)];
}
