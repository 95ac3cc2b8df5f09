import type { Block } from '../layout/figure.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import {
  CHAIN_WORDS,
  type LegendEntry,
  type LegendWords,
  legendBlock,
  legendOf,
} from '../layout/legend.js';
import { disc } from '../layout/symbols.js';
import type { Diagram } from '../model/diagram.js';
import { proseWidth } from './prose-width.js';
import { signsBetween, type TableRow } from './table.js';
import type { TableGrid } from './table-grid.js';

/** The symbols that these rows use, or nothing if there is no legend. */
export function legendBlocks(
  rows: readonly TableRow[],
  { width, proseFont, medium }: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  if (legend === false) return [];
  const cells = rows.flatMap((it) => it.cells).filter((it) => it.diagram.labels);
  const diagrams = cells.map((it) => it.diagram);
  // In a view, every message is either seen or not seen.
  const isView = diagrams.some((it) => it.arrows.some(({ emphasis }) => emphasis === 'lit'));
  const words: LegendWords = {
    ...CHAIN_WORDS,
    ...(isView && { message: '' }),
    ...(legend === true ? {} : legend),
  };
  const inputs = medium.listsDigits ? digitEntries(diagrams, words['input'] ?? 'input') : [];
  const otherWords = inputs.length > 0 ? { ...words, input: '' } : words;
  const entries = [...inputs, ...legendOf(diagrams, otherWords, signsBetween(cells))];
  const widthOf = (words: string, size: number): number => proseWidth(words, size) + size / 4;
  return entries.length > 0
    ? [legendBlock(entries, width, proseFont, { widthOf, align: 'left' })]
    : [];
}

/** Shows the inputs 0 and 1 as the cells draw them, or nothing if the cells have no such inputs. */
function digitEntries(diagrams: readonly Diagram[], word: string): readonly LegendEntry[] {
  const values = diagrams.flatMap(({ rows }) => rows.map((row) => row.value));
  if (word === '' || !values.some((value) => value === '0' || value === '1')) {
    return [];
  }
  const size = { discRadius: 7, labelFont: 11 };
  const items = [...disc({ x: 8, y: 8 }, '0', size), ...disc({ x: 25, y: 8 }, '1', size)];
  return [{ items, words: word, width: 34 }];
}
