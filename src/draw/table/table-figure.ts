import { padded, stack } from '../layout/arrange.js';
import type { Block, Figure, Item, TextRole } from '../layout/figure.js';
import { box, group, line, text } from '../layout/items.js';
import { layOutPicture, type SheetOptions } from '../layout/lay-out-picture.js';
import type { ItemCache } from '../layout/layout.js';
import {
  CHAIN_WORDS,
  type LegendEntry,
  type LegendWords,
  legendBlock,
  legendOf,
  MIDDLE,
} from '../layout/legend.js';
import { asRows } from '../layout/pages.js';
import { equality } from '../layout/symbols.js';
import { lines, measure } from '../model/label.js';
import {
  type ChainTable,
  columnCount,
  linesOfRow,
  markedWitness,
  openingOf,
  type TableCell,
  type TableLine,
  type TableWords,
} from './chain-table.js';
import { leftOf, type TableGrid, tableGrid } from './table-grid.js';
import { lineBlock } from './table-line.js';

/** Without a width, a table is for a screen, where it is larger than in print. */
const SCREEN = { width: 900, zoom: 1.4, margin: 10 };
const PRINT = { zoom: 1, margin: 2 };

/** Lays out a chain's table between its supposition and its legend. */
export function tableFigure(table: ChainTable, { width, legend }: SheetOptions): Figure {
  const { zoom, margin } = width === undefined ? SCREEN : PRINT;
  const limit = (width ?? SCREEN.width) - 2 * margin;
  const grid = tableGrid(table, limit, zoom);
  if (grid === undefined) return layOutPicture(table.strip, { width, legend });
  const font = grid.metrics.small;
  const cache: ItemCache = new Map();
  const parts = table.rows.flatMap((row, i) =>
    linesOfRow(row, grid.capacity).map((it, line) => {
      const above = [
        ...(line === 0 ? [wordsBlock(row.label, limit, font, 'name')] : []),
        ...(i === 0 && columnCount(table) <= grid.capacity ? [headingsBlock(table, grid)] : []),
      ];
      const cells = lineBlock(it, grid, cache);
      return stack([...above, cells, outcomesBlock(it, grid, cells.width, limit)], zoom, 'left');
    }),
  );
  const body = stack(asRows(parts), 5 * zoom, 'left');
  const textWidth = Math.max(body.width, Math.min(limit, 456 * zoom));
  const prose = (words: string | undefined, role: TextRole): readonly Block[] =>
    words ? [wordsBlock({ solution: words, shown: words }, textWidth, font, role)] : [];
  const entries = legend === false ? [] : legendEntries(table, legend === true ? {} : legend);
  const blocks = [
    ...prose(openingOf(table), 'caption'),
    body,
    ...prose(table.caption, 'caption'),
    ...(entries.length > 0 ? [legendBlock(entries, textWidth, font)] : []),
  ];
  const { title, description } = table;
  return {
    title,
    description,
    stroke: 0.62 * zoom,
    ...padded(stack(blocks, 6 * zoom, 'left'), margin),
  };
}

function legendEntries(
  { rows }: ChainTable,
  words: LegendWords | undefined,
): readonly LegendEntry[] {
  const cells = rows.flatMap((it) => it.cells).filter((it) => it.diagram.labels);
  const entries = legendOf(
    cells.map((it) => it.diagram),
    { ...CHAIN_WORDS, ...words, witness: '' },
  );
  if (cells.every((it) => markedWitness(it) === undefined)) return entries;
  return [
    ...entries,
    {
      items: [box(MIDDLE, 24, 12, 3, 'witness'), ...equality(MIDDLE, '=', 3.5)],
      words: 'same view',
    },
  ];
}

const LEADING = 1.3;

/** Left-aligned text, in the room that its solution needs. */
function wordsBlock(
  { solution, shown }: TableWords,
  width: number,
  font: number,
  role: TextRole,
): Block {
  const whole = solution ? lines(solution, width, font) : [];
  return {
    width: Math.max(0, ...whole.map((it) => measure(it, font))),
    height: whole.length * LEADING * font,
    items: (shown ? lines(shown, width, font) : []).map((it, i) =>
      text({ x: 0, y: (i + 0.5) * LEADING * font }, 'start', it, font, role),
    ),
  };
}

/**
 * Each heading is above a bracket, which leads from the middle of one column to that of another.
 */
function headingsBlock({ headings }: ChainTable, grid: TableGrid): Block {
  const font = grid.metrics.small;
  const broken = headings.map((it) => lines(it.solution, (it.to - it.from) * grid.pitch, font));
  const y = Math.max(0, ...broken.map((it) => it.length)) * 1.15 * font + 2;
  const items = headings.flatMap(({ from, to, shown }, i): readonly Item[] => {
    if (shown === '') return [];
    const left = leftOf(grid, from) + grid.cell / 2 + 2;
    const right = leftOf(grid, to) + grid.cell / 2 - 2;
    return [
      ...broken[i]!.map((words, k, all) =>
        text(
          { x: (left + right) / 2, y: y - 2 - (all.length - k - 0.5) * 1.15 * font },
          'middle',
          words,
          font,
          'note',
        ),
      ),
      line({ x: left, y }, { x: right, y }, 'message'),
      ...[left, right].map((x) => line({ x, y }, { x, y: y + 3 }, 'message')),
    ];
  });
  return { width: 0, height: headings.length > 0 ? y + 3 : 0, items };
}

/** The decisions below a line. Each is below its cell, or further down if there is no room. */
function outcomesBlock(
  { column, cells }: TableLine,
  grid: TableGrid,
  width: number,
  limit: number,
): Block {
  const font = grid.metrics.small;
  const items: Item[] = [];
  let end = { x: 0, y: 0, height: 0 };
  let widest = width;
  for (const [i, { outcome }] of cells.entries()) {
    if (outcome === undefined) continue;
    const block = outcomeBlock(outcome, limit, font, i === 0 ? 'start' : 'end');
    const own = block.width;
    const start = leftOf(grid, column + i);
    const x = Math.max(0, Math.min(limit - own, i === 0 ? start : start + grid.cell - own));
    const y = x < end.x ? end.height : end.y;
    end = { x: x + own + font, y, height: Math.max(end.height, y + block.height) };
    widest = Math.max(widest, x + own);
    if (outcome.shown) items.push(group(block.items, { x, y }));
  }
  return { width: widest, height: Math.max(end.height, font / 2), items };
}

/**
 * A contradiction is centred in a frame. Any other decision is aligned with one side of its cell.
 */
function outcomeBlock(
  { solution, isContradiction }: NonNullable<TableCell['outcome']>,
  limit: number,
  font: number,
  side: 'start' | 'end',
): Block {
  const inset = isContradiction ? 3 : 0.5;
  const words = lines(solution, limit - 2 * inset, font);
  const width = Math.max(...words.map((it) => measure(it, font))) + 2 * inset;
  const height = words.length * LEADING * font + 2 * inset;
  const anchor = isContradiction ? 'middle' : side;
  const x = { start: 0, middle: width / 2, end: width }[anchor];
  const texts = words.map((it, i) =>
    text({ x, y: 2 * inset + (i + 0.5) * LEADING * font }, anchor, it, font, 'name'),
  );
  const frame = box({ x, y: inset + height / 2 }, width, height, 3, 'change');
  return { width, height: inset + height, items: isContradiction ? [frame, ...texts] : texts };
}
