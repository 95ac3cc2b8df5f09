import { relationBlock, slotWidth } from '../layout/cells.js';
import type { Block, Item, Point } from '../layout/figure.js';
import { Geometry } from '../layout/geometry.js';
import { box, group, text } from '../layout/items.js';
import { drawnPart, type ItemCache, layOutPanel } from '../layout/layout.js';
import { equality } from '../layout/symbols.js';
import { type Diagram, rowName } from '../model/diagram.js';
import type { PictureCell } from '../model/picture.js';
import type { TableCell } from './chain-table.js';
import { proseWidth } from './prose-width.js';
import { leftOf, type TableGrid, titleBlock } from './table-grid.js';
import type { TableLine } from './wrap-rows.js';

/** Executions side by side, each in a frame below its name, with the links between them. */
export function lineBlock({ column, cells }: TableLine, grid: TableGrid, cache: ItemCache): Block {
  const { metrics, titleFont, titleWidth, cell: width, pitch } = grid;
  const titleOf = (cell: PictureCell): Block => titleBlock(cell, titleFont);
  const top = Math.max(...cells.map((it) => titleOf(it.solution ?? it).height)) - 0.2 * titleFont;
  const geometries = cells.map((it) => geometryOf(it.diagram, grid));
  const first = geometries[0]!;
  const { height } = first;
  const placed = (items: readonly Item[], i: number): Item =>
    group(items, { x: leftOf(grid, column + i), y: top });
  const middle = { x: (width - pitch) / 2, y: height / 2 };
  const opened = cells.flatMap(({ isOpened }, i) =>
    isOpened ? placed([box(middle, pitch + width + 2, height + 1, 4, 'decide')], i) : [],
  );
  const links = cells.map((it, i) =>
    placed([...viewItems(it, first, grid), ...signItems(it, height, grid)], i),
  );
  const framed = cells.map((cell, i): Item => {
    const title = titleOf(cell);
    const panel = layOutPanel(geometries[i]!, cell.diagram.hasOneSender ? cache : undefined);
    const items = [
      group(title.items, { x: (width - title.width) / 2, y: -title.height }),
      ...originItems(cell, grid),
      box({ x: width / 2, y: height / 2 }, width, height - 1, 3, 'edge'),
      group(panel.items, { x: grid.hasOwnNames ? width - panel.width : 0, y: 0 }),
    ];
    return placed(items, i);
  });
  const names = (grid.names > 0 ? first.diagram.rows : []).map((row, y) =>
    text(
      { x: leftOf(grid, column) - 3, y: top + first.y(y) },
      'end',
      rowName(row),
      metrics.font,
      'process',
    ),
  );
  return {
    width: leftOf(grid, column + cells.length - 1) + (width + Math.max(width, titleWidth)) / 2,
    height: top + height,
    items: [...opened, ...links, ...names, ...framed],
  };
}

/** The numbers below the rounds of a line's first cell. A single round needs none. */
export function roundsBlocks(
  { column, cells, isWordless }: TableLine,
  grid: TableGrid,
): readonly Block[] {
  const { diagram } = cells[0]!.solution ?? cells[0]!;
  if (!diagram.labels || diagram.columns.length < 2) return [];
  const { edges, width } = geometryOf(diagram, grid);
  const font = grid.metrics.small;
  const left = leftOf(grid, column) + (grid.hasOwnNames ? grid.cell - width : 0);
  const y = font / 2;
  const numbers = edges
    .slice(1)
    .map((end, i) =>
      text({ x: left + (edges[i]! + end) / 2, y }, 'middle', `${i + 1}`, font, 'round'),
    );
  const word = diagram.roundWord ?? 'round';
  const x = left + edges[0]!;
  const isNamed = !isWordless && proseWidth(word, font) < x;
  const items = isNamed ? [text({ x, y }, 'end', word, font, 'round'), ...numbers] : numbers;
  return [{ width: 0, height: font, items }];
}

/** A diagram without the names that belong to the whole line. */
function geometryOf(diagram: Diagram, { hasOwnNames, metrics }: TableGrid): Geometry {
  return new Geometry(drawnPart({ ...diagram, labels: diagram.labels && hasOwnNames }), metrics);
}

function originItems({ origin, name }: TableCell, { metrics, cell }: TableGrid): readonly Item[] {
  const font = metrics.small;
  if (name || !origin || proseWidth(origin, font) > cell) return [];
  return [text({ x: cell / 2, y: -0.65 * font }, 'middle', origin, font, 'note')];
}

/**
 * A link's sign goes between the names, and a ≈ between the frames. As in `viewItems`, the origin
 * is the upper left corner of the step's second execution.
 */
function signItems(cell: TableCell, height: number, grid: TableGrid): readonly Item[] {
  const { relation, isGap } = cell;
  const { signs, titleFont, zoom } = grid;
  if (relation === undefined) return [];
  const x = (grid.cell - grid.pitch) / 2;
  if (relation.kind === 'connected') {
    const at = { x, y: height / 2 };
    const frame = isGap ? [box(at, -2 * x, 18 * zoom, 3, 'lost')] : [];
    return [...frame, text(at, 'middle', '≈', signs.relation, 'relation')];
  }
  const width = slotWidth([cell], signs);
  const sign = relationBlock(relation, signs, width, 1.5 * titleFont);
  const frame = box({ x, y: -0.68 * titleFont }, width + 2, 1.3 * titleFont, 3, 'marker');
  const isAlone = relation.kind !== 'asked' && relation.witness === undefined;
  return [
    ...(relation.kind === 'different' ? [frame] : []),
    group(sign.items, { x: x - width / 2 + 1, y: (isAlone ? 3 : -1) * zoom - sign.height }),
  ];
}

/**
 * A band over the witness's whole line in both executions, with = between them, and a ≠ for each
 * process that can distinguish them.
 */
function viewItems(
  { band, differ = [] }: TableCell,
  geometry: Geometry,
  grid: TableGrid,
): readonly Item[] {
  const { metrics, cell, pitch } = grid;
  const between = (process: number): Point => ({ x: (cell - pitch) / 2, y: geometry.y(process) });
  const radius = 0.58 * metrics.pill;
  if (band === undefined) return differ.flatMap((it) => equality(between(it), '≠', radius));
  return [
    box(between(band), cell + pitch, 2 * metrics.pill, 0, 'witness'),
    ...equality(between(band), '=', radius),
  ];
}
