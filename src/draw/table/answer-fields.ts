import type { Item, Point, Role } from '../layout/figure.js';
import { box, text } from '../layout/items.js';
import { proseLines } from './prose-width.js';
import type { TableCell } from './table.js';
import type { TableGrid } from './table-grid.js';
import { BOLD_STRETCH } from './table-prose.js';

/* The frames and boxes in which students answer with a pen. A key shades them. */

/** A box has 12 by 7 mm before zooming. Between the narrowest cells, it is still 10 mm wide. */
export const PEN_BOX = { width: 47, minWidth: 38, height: 27 };

/** Returns the look of a cell's frame, which is heavy if students draw in it. */
export function frameRole({ isAnswer, summary }: TableCell): Role {
  if (!isAnswer) {
    return 'edge';
  }
  return summary === undefined ? 'decide' : 'answer';
}

/** Draws the box for a link's witness around a point. A key's box has the answer in it. */
export function penBox(
  answer: string | undefined,
  centre: Point,
  width: number,
  grid: TableGrid,
): readonly Item[] {
  const font = grid.signs.witness;
  const lines = answer ? proseLines(answer, width - 2, BOLD_STRETCH * font) : [];
  const words = lines.map((line, i) => {
    const offset = (i - (lines.length - 1) / 2) * 1.15 * font;
    const at = { x: centre.x, y: centre.y + offset - 0.15 * font };
    return text(at, 'middle', line, font, 'answer');
  });
  return [box(centre, width, PEN_BOX.height * grid.zoom, 1, answer ? 'answer' : 'value'), ...words];
}
