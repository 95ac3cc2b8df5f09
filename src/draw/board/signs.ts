import { escapeXml } from '../../words/xml.js';

/* The signs of the board, its legend and the strip, as SVG. A style sheet knows their classes. */

export type BoardSpot = readonly [x: number, y: number];

export function tag(
  name: string,
  attributes: Readonly<Record<string, string | number>>,
  ...content: readonly string[]
): string {
  const pairs = Object.entries(attributes).map(([key, it]) => ` ${key}="${escapeXml(String(it))}"`);
  return `<${name}${pairs.join('')}>${content.join('')}</${name}>`;
}

export function stroke(kind: string, ...spots: readonly BoardSpot[]): string {
  const d = spots.map((spot) => spot.map((it) => it.toFixed(1))).join('L');
  return tag('path', { class: kind, d: `M${d}` });
}

/** A text whose middle is at the height of the spot. */
export function caption(kind: string, [x, y]: BoardSpot, words: string): string {
  return tag('text', { class: kind, x, y, dy: '.35em' }, escapeXml(words));
}

export function circle(kind: string, [cx, cy]: BoardSpot, r: number): string {
  return tag('circle', { class: kind, cx, cy, r });
}

/** A value: solid for 1, else hollow. */
export function disc(at: BoardSpot, value: string, radius = 14): string {
  const tone = value === '1' ? ' solid' : '';
  return circle(`disc${tone}`, at, radius) + caption(`digit mid${tone}`, at, value);
}

export function cross([x, y]: BoardSpot): string {
  return tag('path', { class: 'cross', d: `M${x - 6} ${y - 6}l12 12m0-12l-12 12` });
}

/** A message that arrives. */
export function arrow(from: BoardSpot, to: BoardSpot, size = 9): string {
  const base = along(to, from, size / distance(from, to));
  return stroke('sent', from, base) + stroke('point', to, ...across(from, base, size * 0.4));
}

/** A lost message: it ends at a bar. */
export function stub(from: BoardSpot, end: BoardSpot): string {
  return stroke('dashed', from, end) + stroke('stop', ...across(from, end, 7));
}

export function along([x, y]: BoardSpot, to: BoardSpot, share: number): BoardSpot {
  return [x + (to[0] - x) * share, y + (to[1] - y) * share];
}

export function distance(a: BoardSpot, b: BoardSpot): number {
  return Math.hypot(a[0] - b[0], a[1] - b[1]);
}

/** The two spots left and right of the end of a line. */
function across(from: BoardSpot, end: BoardSpot, half: number): readonly BoardSpot[] {
  const [x, y] = end;
  const scale = half / distance(from, end);
  return [scale, -scale].map((it) => [x + (from[1] - y) * it, y + (x - from[0]) * it]);
}
