import type { Item, Point, SimpleItem } from '../../src/draw/layout/figure.js';

/** The items that are not groups, each with the origin of its group. */
export function placed(
  items: readonly Item[],
  origin = { x: 0, y: 0 },
): (SimpleItem & { origin: Point })[] {
  return items.flatMap((it) =>
    it.kind === 'group'
      ? placed(it.items, { x: origin.x + it.at.x, y: origin.y + it.at.y })
      : { ...it, origin },
  );
}
