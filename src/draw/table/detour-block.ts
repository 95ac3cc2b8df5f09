import { itemAt } from '../../support/collections/item-at.js';
import { space, stack } from '../layout/arrange.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block, Item, Point } from '../layout/figure.js';
import { group, text } from '../layout/items.js';
import { ROUND_SYMBOL, roundLabel, roundName } from '../model/round-label.js';
import { withoutChanges } from '../model/without-changes.js';
import { frameRole } from './answer-fields.js';
import { directionBlock, sidewaysLink, turnBlock } from './detour-links.js';
import { proseWidth } from './prose-width.js';
import type { DetourCaptions, TableCell } from './table.js';
import { gapCentre, leftOf, NAME_GAP, type TableGrid } from './table-grid.js';
import { framedDiagram, geometryOf, processNames } from './table-line.js';
import { paragraph } from './table-prose.js';

/**
 * The cells of a detour, in the order of the chain. The first half goes out along the top row, and
 * the second half comes back along the bottom row, so that the two ends are above each other.
 *
 * ```text
 * A ∼ B ∼ C
 * ≁       ∼
 * F ∼ E ∼ D
 * ```
 */
export interface DetourView {
  readonly cells: readonly TableCell[];
  readonly captions: DetourCaptions;
  /** The number of links that are drawn so far. The ends are always drawn, and nothing moves. */
  readonly shownLinks: number;
}

/** Lays out both rows of a detour, with the links and the captions around them. */
export function detourBlock(view: DetourView, grid: TableGrid): Block {
  const { cells, captions, shownLinks } = view;
  const columns = cells.length / 2;
  const cache: ItemCache = new Map();

  const outward = Array.from({ length: columns }, (_, column) => column);
  const backward = outward.map((column) => cells.length - 1 - column);
  const top = rowBlock(outward, view, grid, cache);
  const bottom = rowBlock(backward, view, grid, cache);

  const turn = { relation: itemAt(cells, columns).relation, isShown: shownLinks >= columns };
  // A slide has no height to spare, so the goal shares its line with the way out.
  const [goal = space(0)] = paragraph(captions.goal, grid, 'heading');
  const wayOut = shownIf(
    shownLinks > 0,
    directionBlock(captions.out, 'right', columns, grid, goal.width),
  );
  const wayBack = directionBlock(captions.back, 'left', columns, grid);
  const blocks = [
    { ...wayOut, items: [...goal.items, ...wayOut.items] },
    lettersBlock(outward, view, grid),
    top,
    turnBlock(turn, captions, columns, grid),
    bottom,
    lettersBlock(backward, view, grid),
    shownIf(shownLinks > columns, wayBack),
  ];
  return stack(blocks, 0, 'left');
}

/** Keeps a block's room even if it is not shown yet. */
function shownIf(isShown: boolean, block: Block): Block {
  return isShown ? block : { ...block, items: [] };
}

function isCellShown(position: number, { cells, shownLinks }: DetourView): boolean {
  return position <= shownLinks || position === cells.length - 1;
}

/** Lays out the frames at these positions of the chain from left to right, with their links. */
function rowBlock(
  positions: readonly number[],
  view: DetourView,
  grid: TableGrid,
  cache: ItemCache,
): Block {
  const { cells, shownLinks } = view;
  const geometry = geometryOf(itemAt(cells, 0).diagram, grid);
  const { height } = geometry;

  const frames = positions.flatMap((position, column) => {
    const cell = itemAt(cells, position);
    // The last execution is drawn before the link that leads to it, whose change it marks.
    const diagram = position > shownLinks ? withoutChanges(cell.diagram) : cell.diagram;
    const items = framedDiagram(diagram, frameRole(cell), height, grid, cache);
    return isCellShown(position, view) ? group(items, { x: leftOf(grid, column), y: 0 }) : [];
  });
  const links = positions.slice(1).flatMap((position, column) => {
    // A link belongs to the later of its two executions, which in the bottom row is on the left.
    const link = Math.max(position, itemAt(positions, column));
    const centre = { x: leftOf(grid, column + 1) + gapCentre(grid), y: height / 2 };
    return link <= shownLinks ? sidewaysLink(itemAt(cells, link).relation, centre, grid) : [];
  });
  const names = processNames(geometry, { x: grid.left - NAME_GAP, y: 0 }, grid);

  const width = leftOf(grid, positions.length - 1) + grid.cell;
  return { width, height, items: [...names, ...frames, ...links] };
}

/** Lays out the letters of a row's frames, and numbers the rounds of the first frame. */
function lettersBlock(positions: readonly number[], view: DetourView, grid: TableGrid): Block {
  const font = grid.titles.nameFont;
  const height = 1.3 * font;
  const y = height / 2;

  const letters = positions.flatMap((position, column) => {
    const at = { x: leftOf(grid, column) + grid.zoom, y };
    const { name = '' } = itemAt(view.cells, position);
    return name && isCellShown(position, view) ? text(at, 'start', name, font, 'bold') : [];
  });
  return { width: 0, height, items: [...letters, ...roundLabels(view, { x: grid.left, y }, grid)] };
}

/** Labels each round of the frame that starts at a point, as fully as the round has room for. */
function roundLabels({ cells }: DetourView, start: Point, grid: TableGrid): readonly Item[] {
  const { diagram } = itemAt(cells, 0);
  if (!diagram.labels) {
    return [];
  }

  const geometry = geometryOf(diagram, grid);
  const font = grid.metrics.labelFont;
  // A figure for any f has longer names for its frames and its rounds, so its labels are shorter.
  const words = diagram.hasRanges ? [] : [diagram.roundWord, ROUND_SYMBOL];
  const labelsOf = (round: string): readonly string[] => [
    ...words.map((word) => roundLabel(round, word)),
    round,
  ];

  return diagram.columns.flatMap((column, i) => {
    if (diagram.hasRanges && i === 0) {
      return [];
    }
    const left = itemAt(geometry.edges, i);
    const right = itemAt(geometry.edges, i + 1);
    const at = { x: start.x + grid.start - geometry.start + (left + right) / 2, y: start.y };
    const labels = column.kind === 'round' ? labelsOf(roundName(column)) : ['⋯'];
    const fitting = labels.find((label) => proseWidth(label, font) + font / 3 <= right - left);
    return text(at, 'middle', fitting ?? itemAt(labels, -1), font, 'round');
  });
}
