import type { DiscContent, Emphasis } from '../model/diagram.js';
import type { Metrics } from './diagram/metrics.js';
import type { CentredBox, Item, Point, Role } from './figure.js';
import { box, line, text } from './items.js';
import { along, distance, moved } from './plane.js';

/* The symbols that make up every diagram and its legend. */

/** A message that arrives. */
export function arrow(from: Point, to: Point, emphasis?: Emphasis, role: Role = 'message'): Item {
  return { ...line(from, to, role, emphasis), head: true };
}

/** The purple pen, which a diagram with rounds uses for nothing else. */
const NEWS: Role = 'ballot2';

/** A message that passes on the news of a change. It swings by `amplitude` to either side. */
export function wavyArrow(from: Point, to: Point, amplitude: number): readonly Item[] {
  const length = distance(from, to);
  const step = (2.2 * amplitude) / length;
  // The last three steps are straight, to leave room for the head.
  const bends = Math.max(1, Math.floor(1 / step) - 3);
  const points = Array.from({ length: bends + 1 }, (_, i) => {
    const swing = i === 0 || i === bends ? 0 : ((-1) ** i * amplitude) / length;
    return moved(along(from, to, i * step), swing * (from.y - to.y), swing * (to.x - from.x));
  });
  return [
    ...points.slice(1).map((it, i) => line(points[i]!, it, NEWS)),
    arrow(points.at(-1)!, to, 'plain', NEWS),
  ];
}

/** The bar across a process's line at which a lost message stops. */
export function bar(at: Point, half: number, emphasis?: Emphasis): Item {
  return line(moved(at, 0, -half), moved(at, 0, half), 'stop', emphasis);
}

/** The × that marks a crash. */
export function cross(at: Point, radius: number): Item {
  return { kind: 'cross', at, radius, role: 'crash', emphasis: 'plain' };
}

/** The dot that marks a local step. */
export function dot(at: Point, radius: number, emphasis: Emphasis = 'plain'): Item {
  return { kind: 'dot', at, radius, role: 'compute', emphasis };
}

/** The fills of the values from 0. The first three also differ in greyscale. */
const FILLS = ['value', 'one', 'two', 'tint1', 'tint3', 'tint4', 'tint0', 'tint2'] as const;

/**
 * An input or a decision in a circle: hollow for 0, solid for 1, and shaded for 2 to 7. An empty
 * value is a blank to be filled in. `labelFont` is the minimum font size. A
 * larger `width` stretches the circle for a long value.
 */
export function disc(
  at: Point,
  value: string | DiscContent,
  { discRadius, labelFont }: Pick<Metrics, 'discRadius' | 'labelFont'>,
  emphasis?: Emphasis,
  width = 2 * discRadius,
): Item[] {
  const { label, digit } = typeof value === 'string' ? { label: value, digit: value } : value;
  const fill = FILLS.find((_, i) => `${i}` === digit) ?? 'value';
  // A tint has no outline of its own.
  const roles: readonly Role[] = fill.startsWith('tint') ? [fill, 'blank'] : [fill];
  const frame = roles.map((role) => box(at, width, 2 * discRadius, discRadius, role, emphasis));
  const size = Math.max(labelFont, 1.15 * discRadius);
  return label === ''
    ? frame
    : [...frame, text(at, 'middle', label, size, fill === 'one' ? 'inverse' : 'value')];
}

/** The ring that marks an item of this size as changed. It is filled, so draw it first. */
export function halo(at: Point, width: number, height: number): Item {
  return box(at, width + 0.44 * height, 1.44 * height, 0.72 * height, 'change', 'changed');
}

/** The frame around decisions that cannot be right. It is filled, so draw it first. */
export function contradiction({ at, width, height }: CentredBox): Item {
  return box(at, width, height, Math.min(width, height) / 6, 'change');
}

/**
 * The symbol for an equal or different view. It is drawn with lines, so that its weight does not
 * depend on the font.
 */
export function equality(at: Point, sign: '=' | '≠', radius: number): Item[] {
  const stroke = (x: number, y: number, down: number): Item =>
    line(moved(at, -x, down - y), moved(at, x, down + y), 'sign', sign === '=' ? 'lit' : 'changed');
  const bars = [-0.5, 0.5].map((it) => stroke(radius, 0, it * radius));
  return sign === '=' ? bars : [...bars, stroke(0.55 * radius, -1.25 * radius, 0)];
}

/** The double arrow ⇒, which has this length and cannot be mistaken for a message. */
export function implies(at: Point, length: number, radius: number): Item[] {
  const tip = moved(at, length / 2);
  const stroke = (from: Point, to: Point): Item => line(from, to, 'process', 'lit');
  return [-radius, radius].flatMap((side) => [
    stroke(moved(tip, -length, 0.45 * side), moved(tip, -0.45 * radius, 0.45 * side)),
    stroke(moved(tip, -radius, side), tip),
  ]);
}
