import type { Block, Figure, Item, Point } from './figure.js';
import { group } from './items.js';
import { moved } from './plane.js';

/* Cuts a tall figure into strips, between which a page can end. */

/** Marks a block as a further row of its figure, so that a page may end above it. */
function furtherRow(block: Block): Block {
  return { ...block, items: [{ ...group(block.items), startsRow: true }] };
}

/** The rows of a figure, which `stack` is then to put below each other. */
export function asRows(blocks: readonly Block[]): readonly Block[] {
  return blocks.map((it, i) => (i === 0 ? it : furtherRow(it)));
}

/** One figure for each row. A title stays with the first row, and a caption with the last. */
export function rowsOf(figure: Figure): readonly Figure[] {
  const rows: { readonly top: number; readonly items: Item[] }[] = [{ top: 0, items: [] }];
  const add = (item: Item, origin: Point): void => {
    if (item.kind === 'group' && startsAnyRow(item)) {
      const inner = moved(origin, item.at.x, item.at.y);
      if (item.startsRow) rows.push({ top: inner.y, items: [] });
      for (const part of item.items) add(part, inner);
    } else rows.at(-1)!.items.push(group([item], moved(origin, 0, -rows.at(-1)!.top)));
  };
  for (const item of figure.items) add(item, { x: 0, y: 0 });
  const { title, stroke, width } = figure;
  return rows.map(({ top, items }, i) => {
    const height = (rows[i + 1]?.top ?? figure.height) - top;
    return { title, description: '', stroke, width, height, items };
  });
}

function startsAnyRow(item: Item): boolean {
  return item.kind === 'group' && (item.startsRow === true || item.items.some(startsAnyRow));
}

/** Joins consecutive rows for as long as they fit in a page's height. */
export function pagesOf(rows: readonly Figure[], height: number): readonly Figure[] {
  const pages: Figure[] = [];
  for (const row of rows) {
    const page = pages.at(-1);
    if (page === undefined || page.height + row.height > height) pages.push(row);
    else {
      const items = [...page.items, group(row.items, { x: 0, y: page.height })];
      pages[pages.length - 1] = { ...page, height: page.height + row.height, items };
    }
  }
  return pages;
}
