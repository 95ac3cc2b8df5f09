import type { Figure, LineItem, Point, SimpleItem } from '../../src/draw/layout/figure.js';
import { lookOf } from '../../src/draw/layout/looks.js';
import { along, arrowHead, distance, flattened, moved } from '../../src/draw/layout/plane.js';
import { itemAt } from '../../src/support/collections/item-at.js';

/* Measures a laid-out figure in points, with the widths of its strokes. */

const POINTS_PER_UNIT = 0.75;

type Segment = readonly [from: Point, to: Point];

/** Returns the width of each round of each execution that has several. */
export function roundWidths(figure: Figure): readonly number[] {
  const items = flattened(figure.items);
  const boundaries = linesOf(items, ['boundary']);
  const processes = linesOf(items, ['process']);

  return boundaries.flatMap((boundary) => {
    const { x } = boundary.from;
    const crossing = processes.filter(
      ({ from, to }) => from.x < x && x < to.x && isBeside(from, boundary),
    );
    const edges = [
      Math.min(...crossing.map(({ from }) => from.x)),
      Math.max(...crossing.map(({ to }) => to.x)),
      ...boundaries.filter(({ from }) => from.y === boundary.from.y).map(({ from }) => from.x),
    ];
    const before = x - Math.max(...edges.filter((edge) => edge < x));
    const after = Math.min(...edges.filter((edge) => edge > x)) - x;
    return [before, after].map((width) => Number((POINTS_PER_UNIT * width).toFixed(6)));
  });
}

/** Returns the least space between the bar of a lost message and a line between two rounds. */
export function barClearance({ items, stroke }: Figure): number {
  const flat = flattened(items);
  const boundaries = linesOf(flat, ['boundary']);
  const spaces = linesOf(flat, ['stop']).flatMap((bar) =>
    boundaries
      .filter((boundary) => isBeside(along(bar.from, bar.to, 0.5), boundary))
      .map((boundary) => Math.abs(boundary.from.x - bar.from.x) - inkOf(bar, boundary, stroke)),
  );
  return POINTS_PER_UNIT * Math.min(...spaces);
}

/** Returns the least space between a cross and an arrow that no filled shape hides around it. */
export function crossClearance({ items, stroke }: Figure): number {
  const flat = flattened(items);
  const arrows = linesOf(flat, ['message', 'lost', 'crowded']);
  const spaces = flat.flatMap((cross, i) => {
    if (cross.kind !== 'cross' || ['paper', 'change'].includes(itemAt(flat, i - 1).role)) {
      return [];
    }
    const { at, radius } = cross;
    const arms = [radius, -radius].map(
      (down): Segment => [moved(at, -radius, -down), moved(at, radius, down)],
    );
    return arrows
      .filter(({ from, to }) => distanceTo(at, [from, to]) < 4 * radius)
      .flatMap((arrow) =>
        outlineOf(arrow, stroke).flatMap((part) =>
          arms.map((arm) => distanceBetween(arm, part) - inkOf(cross, arrow, stroke)),
        ),
      );
  });
  return POINTS_PER_UNIT * Math.min(...spaces);
}

function linesOf(items: readonly SimpleItem[], roles: readonly string[]): readonly LineItem[] {
  return items.flatMap((item) => (item.kind === 'line' && roles.includes(item.role) ? item : []));
}

function isBeside({ y }: Point, { from, to }: LineItem): boolean {
  return from.y <= y && y <= to.y;
}

/** Returns how much of the distance between two items their strokes cover. */
function inkOf(one: SimpleItem, other: SimpleItem, stroke: number): number {
  return (((lookOf(one).width ?? 1) + (lookOf(other).width ?? 1)) * stroke) / 2;
}

function outlineOf(arrow: LineItem, stroke: number): readonly Segment[] {
  if (!arrow.head) {
    return [[arrow.from, arrow.to]];
  }
  const corners = arrowHead(arrow, stroke);
  return [arrow.from, ...corners.slice(1)].map((from) => [from, itemAt(corners, 0)]);
}

/** The first segment is short, so a few of its points stand in for it. */
function distanceBetween([from, to]: Segment, other: Segment): number {
  const points = Array.from({ length: 21 }, (_, i) => along(from, to, i / 20));
  return Math.min(...points.map((point) => distanceTo(point, other)));
}

function distanceTo(point: Point, [from, to]: Segment): number {
  const product = (point.x - from.x) * (to.x - from.x) + (point.y - from.y) * (to.y - from.y);
  const share = product / distance(from, to) ** 2;
  return distance(point, along(from, to, Math.max(0, Math.min(1, share))));
}
