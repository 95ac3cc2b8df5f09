import type { Block } from '../layout/figure.js';
import { box } from '../layout/items.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { CHAIN_WORDS, type LegendEntry, legendBlock, legendOf, MIDDLE } from '../layout/legend.js';
import { moved } from '../layout/plane.js';
import { equality, wavyArrow } from '../layout/symbols.js';
import type { TableRow } from './chain-table.js';
import { proseWidth } from './prose-width.js';
import type { TableGrid } from './table-grid.js';

const SAME_VIEW: LegendEntry = {
  items: [box(MIDDLE, 24, 12, 3, 'witness'), ...equality(MIDDLE, '=', 3.5)],
  words: 'same view',
};

const NEWS: LegendEntry = {
  items: wavyArrow(moved(MIDDLE, -11), moved(MIDDLE, 11), 1.2),
  words: 'tells',
};

/** The symbols that these rows use, or nothing if there is no legend. */
export function legendBlocks(
  rows: readonly TableRow[],
  { width, metrics }: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  if (legend === false) return [];
  const cells = rows.flatMap((it) => it.cells).filter((it) => it.diagram.labels);
  const diagrams = cells.map((it) => it.diagram);
  const entries = [
    ...legendOf(diagrams, { ...CHAIN_WORDS, ...(legend === true ? {} : legend) }),
    ...(diagrams.some((it) => it.isSparse && it.arrows.some(({ tells }) => tells)) ? [NEWS] : []),
    ...(cells.some((it) => it.band !== undefined) ? [SAME_VIEW] : []),
  ];
  const widthOf = (words: string, size: number): number => proseWidth(words, size) + size / 2;
  return entries.length > 0 ? [legendBlock(entries, width, metrics.small, widthOf)] : [];
}
