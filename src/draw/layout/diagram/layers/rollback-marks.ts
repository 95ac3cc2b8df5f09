import type { LinePlace, RollbackArrow } from '../../../model/diagram.js';
import { measure } from '../../../model/label.js';
import type { CentredBox, Item, Point } from '../../figure.js';
import { box, line, text } from '../../items.js';
import { along, moved } from '../../plane.js';
import { arrow } from '../../symbols.js';
import type { Geometry } from '../geometry.js';

/** The recovery line, from above the first row to below the last, if it is in this panel. */
export function recoveryLine(geometry: Geometry): readonly Item[] {
  const { rowHeight, start, end, diagram, metrics } = geometry;
  const { cut = [] } = diagram;
  const half = Math.min(0.3 * rowHeight, 2 * metrics.labelFont);
  const xs = cut.map((spot) =>
    spot === 'before' ? start : spot === 'after' ? end : geometry.endOf(spot.column),
  );
  const onOneSide = (cut.length === 0 ? [] : diagram.arrows).flatMap((it) => {
    const [from, to] = [geometry.point(it.from), geometry.tip(it)];
    return (from.x - xs[it.from.row]!) * (to.x - xs[it.to.row]!) > 0 ? { from, to } : [];
  });
  const points = xs.flatMap((x, row) => {
    const y = geometry.y(row);
    const offsets = onOneSide
      .filter(({ from, to }) => from.x < x && x < to.x)
      .map(({ from, to }) => along(from, to, (x - from.x) / (to.x - from.x)).y - y);
    // The line turns halfway to the nearest message that it must not cross.
    return [-1, 1].map((side) => {
      const gaps = offsets.map((it) => (side * it) / 2).filter((it) => it > 0);
      return { x, y: y + side * Math.min(half, ...gaps) };
    });
  });
  return points.slice(1).map((point, i) => line(points[i]!, point, 'cut'));
}

/** The numbered arrows along which the processes roll back. */
export function rollbackArrows(geometry: Geometry): readonly Item[] {
  return (geometry.diagram.rollbacks ?? []).flatMap((it) => {
    const [tail, first, second, head] = arcOf(geometry, it);
    return [
      line(tail, first, 'process'),
      line(first, second, 'process'),
      arrow(second, head, 'plain', 'process'),
      ...stepNumber(numberPlace(geometry, it).at, `${it.step}`, geometry.metrics.labelFont),
    ];
  });
}

/** The places of the numbers, which labels must not cover. */
export function numberPlaces(geometry: Geometry): readonly CentredBox[] {
  return (geometry.diagram.rollbacks ?? []).map((it) => numberPlace(geometry, it));
}

/** A number is as close to the middle of its arrow as the messages allow. */
function numberPlace(geometry: Geometry, rollback: RollbackArrow): CentredBox {
  const [, first, second] = arcOf(geometry, rollback);
  const places = [0.5, 0.35, 0.65, 0.2, 0.8].map((fraction) =>
    badge(along(first, second, fraction), `${rollback.step}`, geometry.metrics.labelFont),
  );
  return places.find((it) => geometry.isClear(it)) ?? places[0]!;
}

/** An arrow arcs above the first row, and below the others, so that it avoids most messages. */
function arcOf(
  geometry: Geometry,
  { row, from, to }: RollbackArrow,
): readonly [Point, Point, Point, Point] {
  const { start, end, metrics, diagram } = geometry;
  const { discRadius } = metrics;
  const { crash } = diagram.rows[row]!;
  const xOf = (place: LinePlace): number => {
    if (typeof place === 'string') return place === 'before' ? start + 0.3 * discRadius : end;
    const isCrash = place === from && typeof crash === 'object' && crash.column === place.column;
    return isCrash ? geometry.crash(place).x : geometry.x(place);
  };
  const [left, right] = [xOf(to), xOf(from)];
  const side = row === 0 ? -1 : 1;
  const near = 0.9 * discRadius + (row === 0 ? geometry.namesAbove : 0);
  const [y, rise] = [geometry.y(row) + side * near, side * 1.2 * discRadius];
  const slant = Math.min(1.2 * discRadius, (right - left) / 3);
  const tail: Point = { x: right - 0.3 * slant, y };
  const head: Point = { x: left + 0.2 * slant, y };
  return [tail, moved(tail, -slant, rise), moved(head, slant, rise), head];
}

/** The number of a rollback, in a solid badge. */
export function stepNumber(at: Point, number: string, size: number): readonly Item[] {
  const { width, height } = badge(at, number, size);
  return [box(at, width, height, size / 4, 'one'), text(at, 'middle', number, size, 'inverse')];
}

function badge(at: Point, number: string, size: number): CentredBox {
  const height = 1.3 * size;
  return { at, width: Math.max(height, measure(number, size) + 0.3 * size), height };
}
