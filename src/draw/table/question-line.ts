import { itemAt } from '../../support/collections/item-at.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block, Item, Point, Role } from '../layout/figure.js';
import { box, group, text } from '../layout/items.js';
import { titleBlock } from './cell-title.js';
import { signItems } from './link-items.js';
import { proseLines } from './prose-width.js';
import type { TableCell } from './table.js';
import { gapCentre, leftOf, NAME_GAP, type TableGrid } from './table-grid.js';
import { framedDiagram, geometryOf, processNames } from './table-line.js';
import { BOLD_STRETCH } from './table-prose.js';
import type { TableLine } from './wrap-rows.js';

/** A box has 12 by 7 mm before zooming. Between the narrowest cells, it is still 10 mm wide. */
const BOX = { width: 47, minWidth: 38, height: 27 };

/** The space between two boxes, which is less only for the narrowest cells. */
const BOX_GAP = 10;

/** Lays out a line of a question: the frames, the names and signs, and a box below each ∼. */
export function questionLineBlock(line: TableLine, grid: TableGrid, cache: ItemCache): Block {
  const { column, cells } = line;
  const { zoom } = grid;
  const geometry = geometryOf(itemAt(cells, 0).diagram, grid);
  const namesTop = geometry.height;
  const titles = cells.map(({ name }) => titleBlock(name, grid.titles));
  const boxesTop = namesTop + Math.max(...titles.map(({ height }) => height));

  const executions = cells.map((cell, i) => {
    const title = itemAt(titles, i);
    const isRepeatedBlank = i === 0 && line.isContinued && cell.isAnswer;
    const frame = isRepeatedBlank
      ? placeholder(line, geometry.height, grid)
      : framedDiagram(cell.diagram, frameRole(cell), geometry.height, grid, cache);
    const items = [...frame, group(title.items, { x: (grid.cell - title.width) / 2, y: namesTop })];
    return group(items, { x: leftOf(grid, column + i), y: 0 });
  });
  const links = cells.flatMap((cell, i) => {
    const x = leftOf(grid, column + i) + gapCentre(grid);
    return [...linkSign(cell, { x, y: namesTop }, grid), ...penBox(cell, { x, y: boxesTop }, grid)];
  });
  const names = processNames(geometry, { x: leftOf(grid, column) - NAME_GAP, y: 0 }, grid);

  // The last title may be wider than its cell, on which it is centred.
  const lastWidth = (grid.cell + Math.max(grid.cell, grid.titleWidth)) / 2;
  const hasBoxes = cells.some(({ relation }) => relation?.kind === 'asked');
  return {
    width: leftOf(grid, column + cells.length - 1) + lastWidth,
    height: boxesTop + (hasBoxes ? BOX.height * zoom : 0),
    items: [...names, ...executions, ...links],
  };
}

/** Draws a dashed frame in place of a blank that students fill in at the end of the line above. */
function placeholder({ isWordless }: TableLine, height: number, grid: TableGrid): readonly Item[] {
  const centre = { x: grid.cell / 2, y: height / 2 };
  const frame = box(centre, grid.cell, height - 1, 3, 'lost');
  const words = text(centre, 'middle', 'as above', grid.metrics.labelFont, 'note');
  return isWordless ? [frame] : [frame, words];
}

function frameRole({ isAnswer, summary }: TableCell): Role {
  if (!isAnswer) {
    return 'edge';
  }
  return summary === undefined ? 'decide' : 'answer';
}

/** Draws the sign that leads to a cell, centred below a point and level with the names. */
function linkSign(cell: TableCell, { x, y }: Point, grid: TableGrid): readonly Item[] {
  const height = 1.5 * grid.titles.nameFont;
  if (cell.relation?.kind === 'asked') {
    return [text({ x, y: y + height / 2 }, 'middle', '∼', grid.signs.relation, 'relation')];
  }
  // These items expect to be above the corner of a frame, and a ≈ to be halfway down that frame.
  return [group(signItems(cell, -height, grid), { x: x - gapCentre(grid), y: y + height })];
}

/** Draws the box for a link's witness, centred below a point. A key's box is filled in. */
function penBox({ relation }: TableCell, { x, y }: Point, grid: TableGrid): readonly Item[] {
  if (relation?.kind !== 'asked') {
    return [];
  }
  const { answer } = relation;
  const [width, height] = [boxWidth(grid), BOX.height * grid.zoom];
  const centre = { x, y: y + height / 2 };

  const font = grid.signs.witness;
  const lines = answer ? proseLines(answer, width - 2, BOLD_STRETCH * font) : [];
  const words = lines.map((line, i) => {
    const offset = (i - (lines.length - 1) / 2) * 1.15 * font;
    return text({ x, y: centre.y + offset - 0.15 * font }, 'middle', line, font, 'answer');
  });
  return [box(centre, width, height, 1, answer ? 'answer' : 'value'), ...words];
}

function boxWidth({ zoom, pitch }: TableGrid): number {
  const betweenNeighbours = Math.max(BOX.minWidth * zoom, pitch - BOX_GAP * zoom);
  return Math.min(BOX.width * zoom, betweenNeighbours);
}
