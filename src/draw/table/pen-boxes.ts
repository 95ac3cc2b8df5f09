import type { Item, Point } from '../layout/figure.js';
import { box, text } from '../layout/items.js';
import type { TableCell } from './table.js';
import { gapCentre, type TableGrid } from './table-grid.js';

/*
 * The box in which a student writes a link's witness with a pen. It is centred between the link's
 * two cells, and never takes room from them: if the titles are too close, it moves above them.
 */

/** A box has 12 by 7 mm before zooming. Between the narrowest cells, it is still 10 mm wide. */
const BOX = { width: 47, minWidth: 38, height: 27 };

/** The least space around a box. A title that is closer to it would seem to be its label. */
const SPACE = { below: 3, toBox: 12, toTitle: 18 };

/** The room before the first column that the box of a line's first link needs, before zooming. */
export const LINK_INDENT = 29;

/** Where a link is: in a line with titles and frames of these heights, and perhaps at its start. */
interface LinkPlace {
  readonly titlesHeight: number;
  readonly frameHeight: number;
  readonly startsLine: boolean;
}

/**
 * Draws the box of the link that leads to a cell, with the ∼ below it. The origin is the upper
 * left corner of the cell's frame.
 */
export function penBoxItems(
  { relation }: TableCell,
  place: LinkPlace,
  grid: TableGrid,
): readonly Item[] {
  const { signs, zoom } = grid;
  const sign = text(signPosition(place, grid), 'middle', '∼', signs.relation, 'relation');

  const height = BOX.height * zoom;
  const centre = { x: gapCentre(grid), y: height / 2 - penBoxTop(place.titlesHeight, grid) };
  const answer = relation?.kind === 'asked' ? relation.answer : undefined;
  const words = answer ? [text(centre, 'middle', answer, signs.witness, 'name', 'lit')] : [];
  return [sign, box(centre, boxWidth(grid), height, 1, 'value'), ...words];
}

/** Returns how far the boxes of a line reach above its frames. */
export function penBoxTop(titlesHeight: number, grid: TableGrid): number {
  const lift = isBetweenTitles(grid) ? 0 : titlesHeight;
  return lift + (SPACE.below + BOX.height) * grid.zoom;
}

function signPosition({ frameHeight, startsLine }: LinkPlace, grid: TableGrid): Point {
  if (!isBetweenTitles(grid)) {
    return { x: gapCentre(grid), y: -0.75 * grid.titles.nameFont };
  }
  // The process names are where the gap before the first cell would be.
  const x = startsLine ? grid.signs.relation / 2 - grid.left : gapCentre(grid);
  return { x, y: frameHeight / 2 };
}

function isBetweenTitles(grid: TableGrid): boolean {
  return grid.pitch - grid.titleWidth >= boxWidth(grid) + 2 * SPACE.toTitle * grid.zoom;
}

function boxWidth(grid: TableGrid): number {
  const { zoom, pitch, left, indent } = grid;
  const betweenNeighbours = Math.max(BOX.minWidth * zoom, pitch - SPACE.toBox * zoom);
  // At the start of a line, the box must not stick out of the figure.
  const atLineStart = indent ? 2 * (left + gapCentre(grid)) : Infinity;
  return Math.min(BOX.width * zoom, betweenNeighbours, atLineStart);
}
