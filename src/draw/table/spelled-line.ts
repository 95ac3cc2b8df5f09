import { itemAt } from '../../support/collections/item-at.js';
import { row, space, stack } from '../layout/arrange.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block } from '../layout/figure.js';
import { group } from '../layout/items.js';
import { relationBlock, slotWidth } from '../layout/picture-rows.js';
import { titleBlock } from './cell-title.js';
import { blankBlock } from './link-items.js';
import type { TableCell, TableLine } from './table.js';
import { leftOf, NAME_GAP, type TableGrid } from './table-grid.js';
import { framedDiagram, geometryOf, processNames, roundsBlocks } from './table-line.js';

/** The space between a name and a link before zooming, if the line has room for it. */
const LINK_GAP = 26;

/**
 * Lays out a line in which some link is not between two frames, because an execution is only a name
 * or is on the line above. The names and links are spelled out like a formula, above the frames.
 *
 * ```text
 * γ … ∼ [  ]   δ1   ∼ [  ]   δ2   ∼ [  ] γ …
 *         +----------+  +----------+
 *         +----------+  +----------+
 * ```
 */
export function spelledLineBlock(line: TableLine, grid: TableGrid, cache: ItemCache): Block {
  const blocks = line.cells.flatMap((cell) => [
    ...linkBlocks(cell, grid),
    titleBlock(cell.name, grid.titles),
  ]);
  const widestGap = (grid.width - row(blocks, 0).width) / blocks.length;
  const formula = row(blocks, Math.min(LINK_GAP * grid.zoom, widestGap));

  const framed = line.cells.filter((cell) => !cell.isNameOnly);
  const frames = framed.length > 0 ? [framesBlock({ ...line, cells: framed }, grid, cache)] : [];
  // A name without a frame is centred like the frames on the other lines.
  return stack([space(grid.left + grid.cell), formula, ...frames], grid.zoom, 'centre');
}

/** Lays out the link that leads to a cell, if there is one. */
function linkBlocks(cell: TableCell, grid: TableGrid): readonly Block[] {
  const { relation } = cell;
  if (relation === undefined) {
    return [];
  }
  if (relation.kind === 'asked') {
    return [blankBlock(relation, grid)];
  }
  const { signs, titles } = grid;
  return [relationBlock(relation, signs, slotWidth([cell], signs), 1.5 * titles.nameFont)];
}

function framesBlock(line: TableLine, grid: TableGrid, cache: ItemCache): Block {
  const geometry = geometryOf(itemAt(line.cells, 0).diagram, grid);
  const { height } = geometry;
  const names = processNames(geometry, { x: grid.left - NAME_GAP, y: 0 }, grid);
  const frames = line.cells.map(({ diagram, isAnswer }, i) => {
    const items = framedDiagram(diagram, isAnswer ? 'decide' : 'edge', height, grid, cache);
    return group(items, { x: leftOf(grid, i), y: 0 });
  });

  // The signs of a diagram are to the right of its frame.
  const diagramWidth = grid.start - geometry.start + geometry.width;
  const width = leftOf(grid, frames.length - 1) + Math.max(grid.cell, diagramWidth);
  const block = { width, height, items: [...names, ...frames] };
  return stack([block, ...roundsBlocks(line, grid)], 0, 'left');
}
