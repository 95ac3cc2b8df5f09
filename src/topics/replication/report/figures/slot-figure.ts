import { flow, flowedRows, padded, row, stack } from '../../../../draw/layout/arrange.js';
import type { Block, Figure, Item, Point } from '../../../../draw/layout/figure.js';
import { FigureTooLarge } from '../../../../draw/layout/figure-too-large.js';
import { box, text } from '../../../../draw/layout/items.js';
import { asRows } from '../../../../draw/layout/pages.js';
import { lines, measure } from '../../../../draw/model/label.js';
import { grouped } from '../../../../support/text/count.js';
import {
  describeSlots,
  type SlotCell,
  type SlotTable,
  type SlotTables,
  slotLegend,
} from './slot-tables.js';

/**
 * Draws snapshots of a replicated log, each as a table with a row per server and a column per slot.
 * As many tables as fit are side by side, above one legend.
 */
export function slotFigure(tables: SlotTables, width = 960): Figure {
  const room = width - 2 * MARGIN;
  const rows = flowedRows(tableBlocks(tables, room), room, TABLE_GAP);
  return withLegend(tables, stack(asRows(rows), TABLE_GAP / 2, 'left'));
}

/**
 * A figure for each table. Nothing moves from one to the next. Tables that exceed `height` will be
 * scaled down, so they get the width at which they shrink least.
 */
export function slotFrames(tables: SlotTables, width: number, height: number): readonly Figure[] {
  const cells = tables.servers.length * tables.columns.length;
  if (cells > MAX_SLIDE_CELLS)
    throw new FigureTooLarge(
      `cannot fit a table of ${grouped(cells)} cells on a slide: the limit is ${MAX_SLIDE_CELLS}`,
      'use --format svg or --format pdf',
    );
  // The tables have similar widths, so it is enough to measure the last one.
  const sample = { ...tables, tables: tables.tables.slice(-1) };
  let best = { width, scale: 0 };
  // A wider layout wraps less, but one that fills its width is scaled by at most 1 / widthFactor.
  // The search stops when that can no longer beat the best scale.
  for (let widthFactor = 1; best.scale < 1 / widthFactor; widthFactor *= 1.15) {
    const figure = slotFigure(sample, widthFactor * width);
    const scale = Math.min(1, width / figure.width, height / figure.height);
    if (scale > best.scale) best = { width: widthFactor * width, scale };
  }
  return tableBlocks(tables, best.width - 2 * MARGIN).map((block) => withLegend(tables, block));
}

/** A larger table is unreadable on a slide, and close to what TeX can hold in memory. */
const MAX_SLIDE_CELLS = 600;

const [MARGIN, TABLE_GAP, GAP] = [4, 28, 8];
const [LARGE, SMALL, LINE] = [14, 12, 18];
const CELL = { width: 30, height: 36 } as const;

/** A caption above a narrow table may be this wide. */
const CAPTION = 360;

function withLegend(tables: SlotTables, body: Block): Figure {
  const keys = flowedRows(colourLegend(tables).map(legendKey), body.width, GAP);
  return {
    title: tables.title,
    get description() {
      return describeSlots(tables);
    },
    stroke: 1,
    ...padded(stack([body, ...keys], GAP, 'left'), MARGIN),
  };
}

/** The legend, with a key for each ballot's colour if the tables have several. */
function colourLegend(all: SlotTables): readonly (readonly [SlotCell, string])[] {
  const cells = all.tables.flatMap(({ rows }) => rows.flatMap((it) => it.cells));
  const accepted = cells.filter((it) => it.kind === 'accepted' && it.ballot !== undefined);
  const ballots = new Map(accepted.map(({ tint, ballot }) => [tint, ballot]));
  const keys = [...ballots].map(
    ([tint, ballot]) => [{ kind: 'accepted', tint }, `${all.words.accepted} @${ballot}`] as const,
  );
  const isFew = keys.length > 1 && keys.length <= TINTS.length;
  return slotLegend(all).flatMap<readonly [SlotCell, string]>((key) =>
    key[0].kind === 'accepted' && isFew ? keys : [key],
  );
}

function legendKey([cell, words]: readonly [SlotCell, string]): Block {
  const [x, y] = [cell.kind === 'omitted' ? 0 : 24, LINE / 2];
  const items = [
    ...shapes(cell, { x: 10, y }, cell.mark ? 10 : 16, cell.mark ? 10 : 16),
    text({ x, y }, 'start', words, SMALL, 'round'),
  ];
  return { width: x + measure(words, SMALL), height: LINE, items };
}

interface SizedColumn {
  readonly index: number;
  readonly width: number;
}

/**
 * One block per table, all of the same size and wrapped to the width `room`. Columns that do not
 * fit side by side continue in another panel below.
 */
function tableBlocks(all: SlotTables, room: number): readonly Block[] {
  const rows = all.tables.flatMap((table) => table.rows);
  const namesWidth = Math.max(
    maxWidth([all.words.slot, ...rows.flatMap((it) => standingLines(it.standing))], SMALL),
    maxWidth(all.servers, LARGE) + LINE,
  );
  const columns = all.columns.map((name, index) => {
    const labels = rows.flatMap(({ cells }) => labelsOf(cells[index]!));
    return { index, width: Math.max(CELL.width, maxWidth([name, ...labels], SMALL) + 6) };
  });
  const panels = columns.length === 0 ? [[]] : flow(columns, room - namesWidth - 2 * GAP, GAP);
  const bodies = all.tables.map((table) => panels.map((it) => panel(all, table, it, namesWidth)));
  const captionWidth = Math.max(Math.min(CAPTION, room), ...bodies[0]!.map((it) => it.width));
  const captions = all.tables.map(({ caption }) =>
    caption ? lines(caption, captionWidth, LARGE) : [],
  );
  const width = Math.max(captionWidth, maxWidth(captions.flat(), LARGE));
  const height = LINE * Math.max(...captions.map((it) => it.length));
  return captions.map((caption, i) => {
    const items = caption.map((it, line) =>
      text({ x: 0, y: height - (caption.length - line - 0.5) * LINE }, 'start', it, LARGE, 'name'),
    );
    return stack([{ width, height, items }, ...bodies[i]!], GAP / 2, 'left');
  });
}

function maxWidth(labels: readonly string[], size: number): number {
  return [...new Set(labels)].reduce((most, it) => Math.max(most, measure(it, size)), 0);
}

/** The server names and some columns. A band marks the slots that a new leader asks about. */
function panel(
  all: SlotTables,
  table: SlotTable,
  columns: readonly SizedColumn[],
  namesWidth: number,
): Block {
  const height = LINE + table.rows.length * (CELL.height + GAP);
  const blocks = columns.map(({ index, width }): Block => {
    const x = (width + GAP) / 2;
    const band = box({ x, y: height / 2 }, width + GAP - 2, height, 4, 'witness');
    const items = [
      ...(table.asked.includes(index) ? [band] : []),
      text({ x, y: LINE / 2 }, 'middle', all.columns[index]!, SMALL, 'round'),
      ...table.rows.flatMap(({ cells }, i) => cellItems(cells[index]!, { x, y: yOf(i) }, width)),
    ];
    return { width: width + GAP, height, items };
  });
  return row([{ width: namesWidth, height, items: nameItems(all, table) }, ...blocks], 0);
}

function yOf(server: number): number {
  return LINE + (server + 0.5) * (CELL.height + GAP);
}

/** Each server's name, with its status (`standing`) below, and a cross if it violates a rule. */
function nameItems({ servers, words }: SlotTables, { rows }: SlotTable): readonly Item[] {
  const names = rows.flatMap(({ standing, isBroken }, i) => {
    const below = standingLines(standing);
    const pitch = below.length > 1 ? 13 : 17;
    const y = yOf(i) - Math.ceil((below.length * pitch) / 2);
    return [
      text({ x: 0, y }, 'start', servers[i]!, LARGE, 'process'),
      ...below.map((it, k) => text({ x: 0, y: y + (k + 1) * pitch }, 'start', it, SMALL, 'round')),
      ...(isBroken ? cross({ x: measure(servers[i]!, LARGE) + LINE / 2, y }) : []),
    ];
  });
  return [text({ x: 0, y: LINE / 2 }, 'start', words.slot, SMALL, 'round'), ...names];
}

/** A status breaks after its first comma, to leave more of the width for the slots. */
function standingLines(standing: string): readonly string[] {
  return standing.replace(', ', ',\n').split('\n').filter(Boolean);
}

function labelsOf({ kind, value, ballot }: SlotCell): readonly string[] {
  if (kind === 'unknown') return [];
  return [value ?? '…', ...(ballot === undefined ? [] : [`@${ballot}`])].filter(Boolean);
}

function cellItems(cell: SlotCell, { x, y }: Point, width: number): readonly Item[] {
  const labels = labelsOf(cell).map((label, i, { length }) => {
    const at = { x, y: length === 1 ? y : y - 8 + 13 * i };
    return text(at, 'middle', label, SMALL, isSolid(cell) ? 'inverse' : 'value');
  });
  return [...shapes(cell, { x, y }, width, CELL.height), ...labels];
}

function isSolid({ kind, tint }: SlotCell): boolean {
  return kind === 'executed' && tint === undefined;
}

const TINTS = ['tint0', 'tint1', 'tint2', 'tint3', 'tint4', 'tint5'] as const;

/**
 * A chosen cell has a frame, so that no state is shown by colour alone. An executed cell is solid,
 * or has a solid bottom edge if its ballot's colour must stay visible. An `unknown` cell is empty,
 * and an `omitted` one stands for slots that are not shown. `mark` outlines a cell that has changed
 * or violates a rule (`broken`), and `tint` numbers its ballot's colour.
 */
function shapes(cell: SlotCell, at: Point, width: number, height: number): readonly Item[] {
  const { kind, tint, mark } = cell;
  const fill = tint === undefined ? 'witness' : TINTS[tint % TINTS.length]!;
  const items: Item[] = mark ? [box(at, width + 2, height + 2, 5, 'change')] : [];
  if (kind === 'unknown') items.push(box(at, width, height, 4, 'more'));
  else if (kind === 'accepted') items.push(box(at, width, height, 4, fill));
  else if (kind !== 'omitted') {
    // The frame is what remains visible of a solid box after a smaller one is drawn over it.
    const bottomEdge = kind === 'executed' ? 4 : 0;
    const inner = box(
      { x: at.x, y: at.y - bottomEdge / 2 },
      width - 3,
      height - 3 - bottomEdge,
      3,
      fill,
    );
    items.push(box(at, width - 1, height - 1, 4, 'one', 'lit'), ...(isSolid(cell) ? [] : [inner]));
  }
  if (mark === 'broken') items.push(...cross({ x: at.x + width / 2 - 1, y: at.y - height / 2 }));
  return items;
}

function cross(at: Point): readonly Item[] {
  return [
    box(at, 14, 14, 7, 'paper'),
    { kind: 'cross', at, radius: 4, role: 'crash', emphasis: 'changed' },
  ];
}
