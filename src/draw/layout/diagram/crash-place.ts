import type { CentredBox, Point } from '../figure.js';
import { isCrossed, type Segment } from './crossing.js';

/** The part of a process's line on which its crash may be drawn. */
interface CrashRange {
  readonly preferred: Point;
  readonly left: number;
  readonly right: number;
}

/** An arrow must miss a square of this many radii, or its stroke would touch that of the cross. */
export const CROSS_ROOM = { usual: 1.4, thickArrow: 1.7 };

/** The room to keep around a cross, as multiples of its radius, from the best to the least. */
const CLEARANCES = [CROSS_ROOM.thickArrow, CROSS_ROOM.usual, 1];

/** The number of intervals between the places that are tried. */
const INTERVALS = 32;

/**
 * Returns the place closest to the preferred one at which no arrow touches a cross of this radius.
 * If the arrows leave no such gap, it returns the preferred place.
 */
export function crashPlace(
  { preferred, left, right }: CrashRange,
  radius: number,
  arrows: readonly Segment[],
): Point {
  const others = Array.from({ length: INTERVALS + 1 }, (_, i) => ({
    x: left + ((right - left) * i) / INTERVALS,
    y: preferred.y,
  }));
  const shift = ({ x }: Point): number => Math.abs(x - preferred.x);
  const places = [preferred, ...others.sort((a, b) => shift(a) - shift(b))];

  for (const clearance of CLEARANCES) {
    const free = places.find((place) => {
      const square = squareAround(place, clearance * radius);
      return !arrows.some((arrow) => isCrossed(square, arrow));
    });
    if (free) {
      return free;
    }
  }
  return preferred;
}

export function squareAround(at: Point, radius: number): CentredBox {
  return { at, width: 2 * radius, height: 2 * radius };
}
