import { escapeXml } from '../../words/xml.js';
import { disc as discItems } from '../signs.js';
import { elements } from '../svg.js';

/* SVG for what only the page shows: the strip, and handles. A style sheet knows their classes. */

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

export function disc([x, y]: BoardSpot, value: string, pill = 14): string {
  return elements(discItems({ x, y }, value, { pill, small: 1.3 * pill }));
}
