import type { Block } from '../layout/figure.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { CHAIN_WORDS, legendBlock, legendOf } from '../layout/legend.js';
import { signsBetween, type TableRow } from './chain-table.js';
import { proseWidth } from './prose-width.js';
import type { TableGrid } from './table-grid.js';

/** The symbols that these rows use, or nothing if there is no legend. */
export function legendBlocks(
  rows: readonly TableRow[],
  { width, proseFont }: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  if (legend === false) return [];
  const cells = rows.flatMap((it) => it.cells).filter((it) => it.diagram.labels);
  const diagrams = cells.map((it) => it.diagram);
  // In a view, every message is either seen or not seen.
  const isView = diagrams.some((it) => it.arrows.some(({ emphasis }) => emphasis === 'lit'));
  // The legend's empty circle would look like an input that is left blank.
  const hasBlankInputs = rows.some((row) => row.isQuestion && row.cells.some((it) => it.isAnswer));
  const omitsInput = hasBlankInputs && !diagrams.some((it) => it.shortenedValues);
  const words = {
    ...CHAIN_WORDS,
    ...(isView && { message: '' }),
    ...(omitsInput && { input: '' }),
    ...(legend === true ? {} : legend),
  };
  const entries = legendOf(diagrams, words, signsBetween(cells));
  const widthOf = (words: string, size: number): number => proseWidth(words, size) + size / 4;
  return entries.length > 0
    ? [legendBlock(entries, width, proseFont, { widthOf, align: 'left' })]
    : [];
}
