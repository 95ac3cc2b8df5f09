import type { Figure, Item } from './figure.js';

/** Prepares a figure for a black-and-white copier or scanner, which breaks greys into dots. */
export function forCopier(figure: Figure): Figure {
  return { ...figure, items: figure.items.map(markedItem), isForCopier: true };
}

function markedItem(item: Item): Item {
  return item.kind === 'group'
    ? { ...item, items: item.items.map(markedItem) }
    : { ...item, isForCopier: true };
}
