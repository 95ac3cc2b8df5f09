import type { Item, LineItem, Point, SimpleItem } from './figure.js';
import { lookOf } from './looks.js';

export function moved({ x, y }: Point, right: number, down = 0): Point {
  return { x: x + right, y: y + down };
}

export function along(from: Point, to: Point, fraction: number): Point {
  return moved(from, (to.x - from.x) * fraction, (to.y - from.y) * fraction);
}

export function distance(a: Point, b: Point): number {
  return Math.hypot(a.x - b.x, a.y - b.y);
}

/** The two points on either side of a line's end, perpendicular to the line. */
function across(from: Point, end: Point, half: number): readonly [Point, Point] {
  const scale = half / (distance(from, end) || 1);
  const [x, y] = [(from.y - end.y) * scale, (end.x - from.x) * scale];
  return [moved(end, x, y), moved(end, -x, -y)];
}

/** The corners of an arrowhead, tip first. They are inset to allow for the stroke width. */
export function arrowHead(arrow: LineItem, stroke: number): readonly Point[] {
  const { from, to } = arrow;
  const back = (way: number): Point => along(to, from, way / (distance(from, to) || 1));
  const [inset, size] = [1.5 * lookOf(arrow).width! * stroke, 4.6 * Math.sqrt(stroke)];
  return [back(inset), ...across(from, back(inset + size), 0.37 * size)];
}

/** Formats a number with at most two decimals and no trailing zeros. */
export function decimal(value: number): string {
  return String(Math.round(value * 100) / 100 || 0);
}

/** The items in drawing order, with absolute coordinates. */
export function flattened(items: readonly Item[], origin = { x: 0, y: 0 }): readonly SimpleItem[] {
  const placed = (point: Point): Point => moved(point, origin.x, origin.y);
  return items.flatMap((item) => {
    if (item.kind === 'group') return flattened(item.items, placed(item.at));
    return item.kind === 'line'
      ? { ...item, from: placed(item.from), to: placed(item.to) }
      : { ...item, at: placed(item.at) };
  });
}
