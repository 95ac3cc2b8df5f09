import type { Block, Figure, Item, Point } from './figure.js';
import { group } from './items.js';
import { moved } from './plane.js';

/* Cuts a tall figure into strips, between which a page can end. */

/**
 * The rows of a figure, which `stack` is then to put below each other. A page may end between them.
 * @param isTied whether arrows lead into the row with this index from the one above it
 */
export function asRows(
  blocks: readonly Block[],
  isTied: (index: number) => boolean = () => false,
): readonly Block[] {
  return blocks.map((block, i): Block => {
    if (i === 0) return block;
    const row: Item = {
      ...group(block.items),
      startsRow: true,
      ...(isTied(i) && { isTied: true }),
    };
    return { ...block, items: [row] };
  });
}

/** A strip of a figure. */
export interface FigureRow extends Figure {
  /** Whether arrows lead into it from the row above. */
  readonly isTied: boolean;
}

/** One figure for each row. A title stays with the first row, and a caption with the last. */
export function rowsOf(figure: Figure): readonly FigureRow[] {
  const rows = [{ top: 0, items: [] as Item[], isTied: false }];
  const add = (item: Item, origin: Point): void => {
    if (item.kind === 'group' && startsAnyRow(item)) {
      const inner = moved(origin, item.at.x, item.at.y);
      if (item.startsRow) rows.push({ top: inner.y, items: [], isTied: item.isTied === true });
      for (const part of item.items) add(part, inner);
    } else rows.at(-1)!.items.push(group([item], moved(origin, 0, -rows.at(-1)!.top)));
  };
  for (const item of figure.items) add(item, { x: 0, y: 0 });
  const { title, stroke, width } = figure;
  return rows.map(({ top, items, isTied }, i) => {
    const height = (rows[i + 1]?.top ?? figure.height) - top;
    return { title, description: '', stroke, width, height, items, isTied };
  });
}

function startsAnyRow(item: Item): boolean {
  return item.kind === 'group' && (item.startsRow === true || item.items.some(startsAnyRow));
}

/**
 * The parts between which a page may end. Rows that arrows tie together are one part, unless they
 * are taller than a page.
 */
export function unbrokenParts(rows: readonly FigureRow[], height: number): readonly Figure[] {
  const starts = rows.flatMap(({ isTied }, i) => (isTied ? [] : i));
  return starts.flatMap((start, i) => {
    const tied = rows.slice(start, starts[i + 1]);
    const joined = pagesOf(tied, height);
    return joined.length === 1 ? joined : tied;
  });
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
