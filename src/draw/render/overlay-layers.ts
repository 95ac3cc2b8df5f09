import { groupBy } from '../../support/collections/groups.js';
import { itemAt } from '../../support/collections/item-at.js';
import type { Figure, SimpleItem } from '../layout/figure.js';
import { flattened } from '../layout/plane.js';

/*
 * A slide that grows repeats most of its items in every overlay. Written as layers, each item
 * appears once, so that the slide fits the memory that TeX has for one frame.
 */

/** The items that are visible from the overlay `first` to the overlay `last`, counted from 0. */
export interface OverlayLayer {
  readonly first: number;
  readonly last: number;
  readonly items: readonly SimpleItem[];
}

/** Splits slides into series, each of which is one slide and those that build on it. */
export function growingSeries(slides: readonly Figure[]): readonly (readonly Figure[])[] {
  const starts = slides.flatMap(({ buildsOnPrevious }, i) => (buildsOnPrevious && i > 0 ? [] : i));
  return starts.map((start, i) => slides.slice(start, starts[i + 1]));
}

/** Returns the layers of a series. The first one has the items that all its slides share. */
export function layersOf(series: readonly Figure[]): readonly OverlayLayer[] {
  const spans: { readonly item: SimpleItem; readonly first: number; last: number }[] = [];
  const latestByItem = new Map<string, (typeof spans)[number]>();

  for (const [overlay, { items }] of series.entries()) {
    for (const item of flattened(items)) {
      // A single slide has nothing to share.
      const key = series.length > 1 ? JSON.stringify(item) : '';
      const earlier = latestByItem.get(key);
      if (earlier?.last === overlay - 1) {
        earlier.last = overlay;
      } else {
        const span = { item, first: overlay, last: overlay };
        spans.push(span);
        latestByItem.set(key, span);
      }
    }
  }

  const groups = [...groupBy(spans, ({ first, last }) => `${first} ${last}`).values()];
  const layers = groups.map((group) => {
    const { first, last } = itemAt(group, 0);
    return { first, last, items: group.map(({ item }) => item) };
  });

  const whole = { first: 0, last: series.length - 1, items: [] };
  const isShared = ({ first, last }: OverlayLayer): boolean => first === 0 && last === whole.last;
  return [layers.find(isShared) ?? whole, ...layers.filter((layer) => !isShared(layer))];
}
