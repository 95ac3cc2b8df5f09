import type { Figure, Item } from '../layout/figure.js';
import { type FigureRow, rowsOf } from '../layout/pages.js';
import { UNIT } from '../render/tikz.js';

/** The size in points below which printed text is hard to read. Indices may be smaller. */
export const LEGIBLE_TEXT = 7;

/** The room for a figure, in figure units. Without a height, it is not on a page. */
export interface FigureRoom {
  readonly width: number;
  readonly height: number | undefined;
  /** The factor by which the user wants everything to be larger than usual. */
  readonly scale: number;
  /** Whether to keep that scale, unless the figure would then be too wide or a row too tall. */
  readonly hasOwnScale?: boolean | undefined;
}

export interface FittedFigure {
  readonly figure: Figure;
  readonly scale: number;
  /** The parts between which a page can end. */
  readonly rows: readonly FigureRow[];
  /** The size in points of the smallest text, after scaling. */
  readonly textSize: number;
}

/** The number of scales to try between a figure's natural size and its smallest legible one. */
const STEPS = 4;

/**
 * Chooses among the layouts that a figure has at several scales, because a smaller scale leaves
 * room for more diagrams in a row. The text must be legible. After that, a single row is best, then
 * a figure that fits the page, and otherwise the one that takes the fewest pages.
 */
export function fitFigure(layOut: (width: number) => Figure, room: FigureRoom): FittedFigure {
  const at = (scale: number): FittedFigure => fitted(layOut(room.width / scale), scale, room);
  const natural = at(room.scale);
  if (room.hasOwnScale && isAtLeast(natural.scale, room.scale)) return natural;
  const wanted = LEGIBLE_TEXT * room.scale;
  const smallest = (natural.scale * wanted) / natural.textSize;
  const scales = Array.from(
    { length: STEPS },
    (_, i) => room.scale + ((smallest - room.scale) * (i + 1)) / STEPS,
  );
  // The text of a table is almost as small as it may be, which leaves no scales in between.
  const layouts = [natural, ...(smallest < 0.99 * room.scale ? scales : [smallest]).map(at)];
  const legible = layouts.filter((it) => isAtLeast(it.textSize, wanted));
  const heightOf = ({ figure, scale }: FittedFigure): number => figure.height * scale;
  return (
    legible.find((it) => it.rows.length === 1) ??
    legible.find((it) => heightOf(it) <= (room.height ?? Infinity)) ??
    legible.toSorted((a, b) => heightOf(a) - heightOf(b))[0] ??
    layouts.toSorted((a, b) => b.textSize - a.textSize)[0]!
  );
}

/** A figure at this scale, or at a smaller one if it would be too wide, or a row too tall. */
export function fitted(figure: Figure, maxScale: number, room: FigureRoom): FittedFigure {
  const rows = rowsOf(figure);
  const tallest = rows.reduce((most, it) => Math.max(most, it.height), 0);
  const scale = Math.min(maxScale, room.width / figure.width, (room.height ?? Infinity) / tallest);
  const font = Math.min(LARGEST_FONT, smallestFont(figure.items));
  return { figure, scale, rows, textSize: font * scale * UNIT };
}

/** A figure without small text does not shrink further than one with it. */
const LARGEST_FONT = 12;

export function isLegible({ textSize }: FittedFigure): boolean {
  return isAtLeast(textSize, LEGIBLE_TEXT);
}

/** Compares two sizes, apart from rounding errors. */
export function isAtLeast(size: number, wanted: number): boolean {
  return size >= wanted - 1e-6;
}

/** The witness of a relation is its index, and so does not count. */
function smallestFont(items: readonly Item[]): number {
  return items.reduce((least, item) => {
    if (item.kind === 'group') return Math.min(least, smallestFont(item.items));
    const counts = item.kind === 'text' && item.text !== '' && item.role !== 'relation';
    return counts ? Math.min(least, item.size) : least;
  }, Infinity);
}
