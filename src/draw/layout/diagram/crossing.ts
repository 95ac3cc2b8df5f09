import type { Arrow } from '../../model/diagram.js';
import type { Spot } from '../../model/grid.js';
import type { CentredBox, Point } from '../figure.js';

/** The line of an arrow. */
export interface Segment {
  readonly from: Point;
  readonly to: Point;
}

/**
 * A segment misses a box if the box is entirely above, below, left or right of it, or entirely on
 * one side of the line through it.
 */
export function isCrossed({ at, width, height }: CentredBox, { from, to }: Segment): boolean {
  const [left, right] = [at.x - width / 2, at.x + width / 2];
  const [top, bottom] = [at.y - height / 2, at.y + height / 2];
  if (Math.max(from.x, to.x) < left || Math.min(from.x, to.x) > right) return false;
  if (Math.max(from.y, to.y) < top || Math.min(from.y, to.y) > bottom) return false;
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  // Both sides of the comparison are multiplied by the segment's length, which avoids a division.
  const distance = Math.abs((at.x - from.x) * dy - (at.y - from.y) * dx);
  return distance <= (Math.abs(dy) * width + Math.abs(dx) * height) / 2;
}

/** Whether an arrow crosses a spot's line, and is in transit in or next to the spot's column. */
export function passes({ from, to }: Arrow, { row, column, side }: Spot): boolean {
  const lastColumn = side === 'start' ? column : column + 1;
  return (from.row - row) * (to.row - row) < 0 && from.column <= lastColumn && column <= to.column;
}

export function overlap(a: CentredBox, b: CentredBox): boolean {
  return (
    Math.abs(a.at.x - b.at.x) < (a.width + b.width) / 2 &&
    Math.abs(a.at.y - b.at.y) < (a.height + b.height) / 2
  );
}
