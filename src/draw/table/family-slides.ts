import { itemAt } from '../../support/collections/item-at.js';
import { space, stack } from '../layout/arrange.js';
import type { Block, Item, Room } from '../layout/figure.js';
import { group, text } from '../layout/items.js';
import { MIN_ROUND } from './page-sizes.js';
import { type ChainTable, openingOf, sentenceOf, type TableCell } from './table.js';
import { leftOf, type TableGrid, tableGrid, USUAL } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { geometryOf, lineBlock, roundsBlocks } from './table-line.js';
import { paragraph } from './table-prose.js';

/* Lays out the slide that defines a family: the definition, and the members side by side. */

/** This gives text of at least 8 points. */
export const FAMILY_ZOOM = 1.18;

/** The definition has 10 points, and the notes have 8. */
const FONT = { definition: 13.4, notes: 11 };

/** The distances between two processes to try, before zooming. */
const ROW_DISTANCES = [24, 22, 20, 18, 16, 15, 14, 13, 12, 11];

/** A round is wide enough to tell its arrows apart, but does not get flat to fill the slide. */
const ROUND_WIDTH = { min: 38, perProcess: 7.5, max: 110 };

/** Two members at each end show the pattern, and no slide is wide enough for more than `max`. */
const MEMBERS = { enough: 4, max: 12 };

const ELLIPSIS_WIDTH = 20;
const GAP = 5;

/** The members that are drawn, in their sizes. An ellipsis precedes the `tail`, if there is one. */
interface FamilyLayout {
  readonly head: readonly TableCell[];
  readonly tail: readonly TableCell[];
  readonly grid: TableGrid;
}

/** Lays out the overlays of a family's slide, each of which adds a member. */
export function familyOverlays(table: ChainTable, room: Room, legend: boolean): readonly Block[] {
  // A band would cover the member that the previous overlay has drawn.
  const row = itemAt(table.rows, 0);
  const members = row.cells.map((cell) => ({ ...cell, band: undefined, same: [], differ: [] }));

  const overlay = (layout: FamilyLayout, shown: number): Block => {
    const { head, tail, grid } = layout;
    const definition = [...openingOf(table), table.caption].flatMap((words) =>
      paragraph(words, { ...grid, proseFont: FONT.definition }),
    );
    const notes = table.notes.flatMap((note) => paragraph(sentenceOf(note), grid));
    const footer = [
      stack(notes, 0, 'left'),
      ...legendBlocks([{ ...row, cells: [...head, ...tail] }], grid, legend),
    ];
    const body = stack([space(room.width), membersBlock(layout, shown)], 0, 'centre');
    return stack([...definition, body, ...footer], GAP, 'left');
  };

  const layouts = ROW_DISTANCES.map((distance) => widestLayout(members, room.width, distance));
  const fitting = layouts.filter((layout) => overlay(layout, 1).height <= room.height);
  const best =
    fitting.find(({ tail }) => tail.length === 0) ??
    fitting.find((layout) => sizeOf(layout) >= MEMBERS.enough) ??
    fitting[0] ??
    itemAt(layouts, -1);
  return Array.from({ length: sizeOf(best) }, (_, i) => overlay(best, i + 1));
}

function sizeOf({ head, tail }: FamilyLayout): number {
  return head.length + tail.length;
}

/** Returns the layout with the most members that fit side by side, which are at least two. */
function widestLayout(members: readonly TableCell[], width: number, row: number): FamilyLayout {
  const { rows, columns } = itemAt(members, 0).diagram;
  const narrowest = columns.length > 1 ? MIN_ROUND : ROUND_WIDTH.min;
  const minRound = Math.max(narrowest, ROUND_WIDTH.perProcess * rows.length);
  for (let size = Math.min(members.length, MEMBERS.max); size > 2; size--) {
    const layout = layoutOf(members, size, width, row);
    const isLegible = layout.grid.metrics.roundMin >= minRound;
    if (isLegible && layout.grid.capacity >= size) {
      return layout;
    }
  }
  return layoutOf(members, 2, width, row);
}

/** Fills a width with `size` members, which are the first and the last ones. */
function layoutOf(
  members: readonly TableCell[],
  size: number,
  width: number,
  row: number,
): FamilyLayout {
  const tailSize = size < members.length ? Math.floor(size / 2) : 0;
  const head = members.slice(0, size - tailSize);
  const tail = members
    .slice(members.length - tailSize)
    .map((cell, i) => (i === 0 ? { ...cell, relation: undefined } : cell));

  const rounds = itemAt(members, 0).diagram.columns.length;
  const free = tailSize > 0 ? width - ELLIPSIS_WIDTH : width;
  const filled = Math.min(free, size * (rounds + 0.5) * ROUND_WIDTH.max);
  const grid = tableGrid([{ role: 'step', column: 0, cells: [...head, ...tail] }], {
    width: free,
    zoom: FAMILY_ZOOM,
    spacing: { ...USUAL, row, extraRow: 0, leading: 1.22 },
    proseFont: FONT.notes,
    fill: { cells: size, width: filled },
    gap: 8,
  });
  return { head, tail, grid: { ...grid, width } };
}

/** Draws the first `shown` members, in a block that has room for all of them. */
function membersBlock(layout: FamilyLayout, shown: number): Block {
  const { head, tail, grid } = layout;
  const tailColumn = head.length + ELLIPSIS_WIDTH / grid.pitch;
  const lineOf = (cells: readonly TableCell[], column: number) =>
    ({ role: 'step', column, cells, headings: [] }) as const;

  const whole = lineBlock(lineOf([...head, ...tail], 0), grid, new Map());
  const width = whole.width + (tail.length > 0 ? ELLIPSIS_WIDTH : 0);
  const aligned = ({ items, height }: Block): Item =>
    group(items, { x: 0, y: whole.height - height });

  const items = [aligned(lineBlock(lineOf(head.slice(0, shown), 0), grid, new Map()))];
  if (shown > head.length) {
    const line = lineOf(tail.slice(0, shown - head.length), tailColumn);
    const x = (leftOf(grid, head.length - 1) + grid.cell + leftOf(grid, tailColumn)) / 2;
    const y = whole.height - geometryOf(itemAt(head, 0).diagram, grid).height / 2;
    items.push(
      text({ x, y }, 'middle', '⋯', grid.signs.relation, 'relation'),
      aligned(lineBlock(line, { ...grid, names: 0 }, new Map())),
    );
  }

  const cells = { width, height: whole.height, items };
  const rounds = roundsBlocks(lineOf(head, 0), grid);
  return stack([cells, ...rounds, outcomesBlock(layout, shown, width)], 2, 'left');
}

/** Writes what the first and the last member decide, each below its own half of the row. */
function outcomesBlock(layout: FamilyLayout, shown: number, width: number): Block {
  const { head, tail, grid } = layout;
  const half = { ...grid, width: (width - grid.left) / 2 - GAP, proseFont: grid.metrics.font };
  const [first = space(0)] = paragraph(head[0]?.outcome, half, 'label');
  const [last = space(0)] = paragraph([...head, ...tail].at(-1)?.outcome, half, 'label');

  const items = [group(first.items, { x: grid.left, y: 0 })];
  if (shown === sizeOf(layout)) {
    const lines = last.items.map((item) =>
      item.kind === 'text' ? { ...item, anchor: 'end' as const } : item,
    );
    items.push(group(lines, { x: width, y: 0 }));
  }
  return { width, height: Math.max(first.height, last.height), items };
}
