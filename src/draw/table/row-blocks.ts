import { stack } from '../layout/arrange.js';
import type { ItemCache } from '../layout/diagram/layers/lay-out-panel.js';
import type { Block, Item } from '../layout/figure.js';
import { group, line, text } from '../layout/items.js';
import { proseLines, proseWidth } from './prose-width.js';
import { spelledLineBlock } from './spelled-line.js';
import type { TableLine, TableRow } from './table.js';
import { leftOf, type TableGrid, TIGHT } from './table-grid.js';
import { lineBlock, roundsBlocks } from './table-line.js';
import { framedParagraph, listItem, paragraph } from './table-prose.js';
import type { WrappedRow } from './wrap-rows.js';

export interface RowOptions {
  readonly grid: TableGrid;
  readonly cache: ItemCache;
  readonly hasRoundNumbers: boolean;
}

/** The words of an aside or a close-up go next to its cells only if they get this much room. */
const MIN_ASIDE_WIDTH = 170;

/** One block for each line of a row. The first and the last include the row's words. */
export function rowBlocks(
  row: WrappedRow,
  { grid, cache, hasRoundNumbers }: RowOptions,
): readonly Block[] {
  const { zoom } = grid;
  const lines = row.lines.map((it) => {
    if (it.isSpelled) {
      const steps = it.cells.flatMap(({ step }) => paragraph(step, grid, 'note'));
      const linked = stack([...steps, spelledLineBlock(it, grid, cache)], 0, 'centre');
      return stack([linked, outcomesBlock(it, grid)], 0, 'left');
    }
    const rounds = hasRoundNumbers ? roundsBlocks(it, grid) : [];
    const parts = [headingsBlock(it, grid), lineBlock(it, grid, cache), ...rounds];
    return stack([...parts, outcomesBlock(it, grid)], 0, 'left');
  });
  const first = lines[0]!;
  const x = first.width + 10 * zoom;
  const aside = { ...grid, width: grid.width - x };
  const hasRoom = aside.width >= MIN_ASIDE_WIDTH * zoom;
  if (hasRoom && row.role === 'close-up' && row.remark)
    return [beside(first, stack(paragraph(row.remark, aside), 0, 'left'), x)];
  const headed =
    hasRoom && row.role === 'aside'
      ? beside(first, stack(wordsAbove(row, aside), zoom, 'left'), x)
      : stack([...wordsAbove(row, grid), first], zoom, 'left');
  const all = lines.with(0, headed);
  return all.with(-1, stack([all.at(-1)!, ...paragraph(row.remark, grid)], 2 * zoom, 'left'));
}

/** Puts words at `x`, to the right of some cells and centred on them. */
export function beside(cells: Block, words: Block, x: number): Block {
  const height = Math.max(cells.height, words.height);
  const items = [group(cells.items), group(words.items, { x, y: (height - words.height) / 2 })];
  return { width: x + words.width, height, items };
}

/** The label, with the cost at its right if there is room, and the explanation. */
function wordsAbove(
  { role, label, cost, explanation, list = [] }: TableRow,
  grid: TableGrid,
): readonly Block[] {
  const { width, proseFont: font, spacing } = grid;
  const sentences = [...paragraph(explanation, grid), ...list.flatMap((it) => listItem(it, grid))];
  const look = role === 'segment' ? 'label' : 'heading';
  const room = width - proseWidth(cost?.solution ?? '', font) - font;
  const [heading] =
    cost && room > 0.4 * width ? paragraph(label, { ...grid, width: room }, look) : [];
  if (!cost || !heading)
    return [...paragraph(label, grid, look), ...paragraph(cost, grid), ...sentences];
  const corner = { x: width, y: (spacing.leading * font) / 2 };
  const items = [...heading.items, text(corner, 'end', cost.shown, font, 'name')];
  return [{ ...heading, width, items }, ...sentences];
}

/** Each heading is above a bracket that leads from the middle of one column to that of another. */
function headingsBlock({ headings, column, cells }: TableLine, grid: TableGrid): Block {
  const { zoom } = grid;
  const font = grid.proseFont;
  const leading = 1.15 * font;
  // A heading may reach to the edge of the first or last cell, where it has no neighbour.
  const edgeAt = (at: number): number => {
    const share = at === column ? 0 : at === column + cells.length - 1 ? 1 : 0.5;
    return leftOf(grid, at) + share * grid.cell;
  };
  const broken = headings.map((it) =>
    proseLines(it.solution, edgeAt(it.to) - edgeAt(it.from) - 4, font),
  );
  const y = Math.max(0, ...broken.map((it) => it.length)) * leading + zoom;
  const items = headings.flatMap(({ from, to, shown }, i): readonly Item[] => {
    if (shown === '') return [];
    const left = leftOf(grid, from) + grid.cell / 2 + 2;
    const right = leftOf(grid, to) + grid.cell / 2 - 2;
    return [
      ...broken[i]!.map((words, k, all) => {
        const half = proseWidth(words, font) / 2 + 2;
        const x = Math.max(edgeAt(from) + half, Math.min(edgeAt(to) - half, (left + right) / 2));
        const at = { x, y: y - 1.5 * zoom - (all.length - k - 0.5) * leading };
        return text(at, 'middle', words, font, 'note');
      }),
      line({ x: left, y }, { x: right, y }, 'message'),
      ...[left, right].map((x) => line({ x, y }, { x, y: y + 2 * zoom }, 'message')),
    ];
  });
  return {
    width: 0,
    height: headings.length > 0 ? y + (grid.spacing === TIGHT ? 3 : 5) * zoom : 2 * zoom,
    items,
  };
}

/** A decision wraps at the edge of a cell that is at least this wide. */
const MIN_OUTCOME_WIDTH = 140;

/** The decisions below a line. Each is below its cell, or further down if there is no room. */
function outcomesBlock({ column, cells }: TableLine, grid: TableGrid): Block {
  const items: Item[] = [];
  let end = { x: 0, y: 3 * grid.zoom, height: 0 };
  let width = 0;
  const room = grid.cell >= MIN_OUTCOME_WIDTH * grid.zoom ? { ...grid, width: grid.cell } : grid;
  for (const [i, { outcome }] of cells.entries()) {
    if (outcome === undefined) continue;
    const { solution, shown, isContradiction } = outcome;
    const block = (
      isContradiction ? framedParagraph(solution, room) : paragraph(solution, room, 'label')
    )[0]!;
    const own = block.width;
    const start = leftOf(grid, column + i);
    const spare = grid.cell - own;
    const aligned = start + (spare > 0 ? spare / 2 : i === 0 ? 0 : spare);
    const x = Math.max(0, Math.min(grid.width - own, Math.max(aligned, Math.min(start, end.x))));
    const y = x < end.x ? end.height : end.y;
    end = {
      x: x + own + grid.metrics.labelFont,
      y,
      height: Math.max(end.height, y + block.height),
    };
    width = Math.max(width, x + own);
    if (shown) items.push(group(block.items, { x, y }));
  }
  return { width, height: end.height, items };
}
