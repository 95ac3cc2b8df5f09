import { itemAt } from '../../support/collections/item-at.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block, Item, Point } from '../layout/figure.js';
import { box, group, text } from '../layout/items.js';
import { frameRole, PEN_BOX, penBox } from './answer-fields.js';
import { titleBlock } from './cell-title.js';
import { signItems } from './link-items.js';
import type { TableCell, TableLine } from './table.js';
import { gapCentre, leftOf, NAME_GAP, type TableGrid } from './table-grid.js';
import { framedDiagram, geometryOf, processNames } from './table-line.js';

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
    return [
      ...linkSign(cell, { x, y: namesTop }, grid),
      ...witnessBox(cell, { x, y: boxesTop }, grid),
    ];
  });
  const names = processNames(geometry, { x: leftOf(grid, column) - NAME_GAP, y: 0 }, grid);

  // The last title may be wider than its cell, on which it is centred.
  const lastWidth = (grid.cell + Math.max(grid.cell, grid.titleWidth)) / 2;
  const hasBoxes = cells.some(({ relation }) => relation?.kind === 'asked');
  return {
    width: leftOf(grid, column + cells.length - 1) + lastWidth,
    height: boxesTop + (hasBoxes ? PEN_BOX.height * zoom : 0),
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

/** Draws the sign that leads to a cell, centred below a point and level with the names. */
function linkSign(cell: TableCell, { x, y }: Point, grid: TableGrid): readonly Item[] {
  const height = 1.5 * grid.titles.nameFont;
  if (cell.relation?.kind === 'asked') {
    return [text({ x, y: y + height / 2 }, 'middle', '∼', grid.signs.relation, 'relation')];
  }
  // These items expect to be above the corner of a frame, and a ≈ to be halfway down that frame.
  return [group(signItems(cell, -height, grid), { x: x - gapCentre(grid), y: y + height })];
}

/** Draws the box for a link's witness, centred below a point. */
function witnessBox({ relation }: TableCell, { x, y }: Point, grid: TableGrid): readonly Item[] {
  const centre = { x, y: y + (PEN_BOX.height * grid.zoom) / 2 };
  return relation?.kind === 'asked' ? penBox(relation.answer, centre, boxWidth(grid), grid) : [];
}

function boxWidth({ zoom, pitch }: TableGrid): number {
  const betweenNeighbours = Math.max(PEN_BOX.minWidth * zoom, pitch - BOX_GAP * zoom);
  return Math.min(PEN_BOX.width * zoom, betweenNeighbours);
}
