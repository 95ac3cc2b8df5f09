import type { Emphasis } from '../model/diagram.js';
import type {
  BoxItem,
  Item,
  ItemGroup,
  LineItem,
  Point,
  Role,
  TextItem,
  TextRole,
} from './figure.js';

/* Constructors for the items that a figure consists of. An item's role determines its style. */

export function group(items: readonly Item[], at = { x: 0, y: 0 }): ItemGroup {
  return { kind: 'group', at, items };
}

/** A line without an arrow head. */
export function line(from: Point, to: Point, role: Role, emphasis: Emphasis = 'plain'): LineItem {
  return { kind: 'line', from, to, role, emphasis, head: false };
}

export function box(
  at: Point,
  width: number,
  height: number,
  corner: number,
  role: Role,
  emphasis: Emphasis = 'plain',
): BoxItem {
  return { kind: 'box', at, width, height, corner, role, emphasis };
}

export function text(
  at: Point,
  anchor: TextItem['anchor'],
  content: string,
  size: number,
  role: TextRole,
  emphasis: Emphasis = 'plain',
): TextItem {
  return { kind: 'text', at, anchor, text: content, size, role, emphasis };
}
