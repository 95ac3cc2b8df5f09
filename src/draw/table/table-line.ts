import { relationBlock, slotWidth } from '../layout/cells.js';
import type { Block, Item } from '../layout/figure.js';
import { Geometry } from '../layout/geometry.js';
import { box, group, text } from '../layout/items.js';
import { drawnPart, type ItemCache, layOutPanel } from '../layout/layout.js';
import { equality } from '../layout/symbols.js';
import { type Diagram, rowName } from '../model/diagram.js';
import { lastRoundOf } from '../model/execution-diagram.js';
import type { PictureCell } from '../model/picture.js';
import { titleBlock } from './cell-title.js';
import type { TableCell } from './chain-table.js';
import { proseWidth } from './prose-width.js';
import { leftOf, type TableGrid } from './table-grid.js';
import type { TableLine } from './wrap-rows.js';

/** Executions side by side, each in a frame below its name, with the links between them. */
export function lineBlock(
  { role, column, cells }: TableLine,
  grid: TableGrid,
  cache: ItemCache,
): Block {
  const { metrics, titles, titleWidth, cell: width, pitch } = grid;
  const titleOf = (cell: PictureCell): Block => titleBlock(cell.name, titles);
  const titled =
    Math.max(...cells.map((it) => titleOf(it.solution ?? it).height)) +
    (grid.fill ? 0.3 : -0.2) * titles.nameFont;
  const hasPenBox = grid.isForPen && cells.some((it) => it.relation?.kind === 'asked');
  const top = Math.max(titled, hasPenBox ? (PEN_BOX.height - 2) * grid.zoom : 0);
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
  // Among several executions, a band always marks the witness.
  const viewer =
    role !== 'close-up' || cells.length > 1
      ? -1
      : first.diagram.rows.findIndex((it) => it.emphasis === 'lit');
  const view = viewer < 0 ? [] : [placed([band(0, width, first.y(viewer), grid)], 0)];
  const framed = cells.map((cell, i): Item => {
    const title = titleOf(cell);
    const panel = layOutPanel(geometries[i]!, cell.diagram.hasOneSender ? cache : undefined);
    const items = [
      group(title.items, { x: (width - title.width) / 2, y: -title.height }),
      ...originItems(cell, grid),
      box({ x: width / 2, y: height / 2 }, width, height - 1, 3, cell.isAnswer ? 'decide' : 'edge'),
      group(panel.items, { x: grid.start - geometries[i]!.start, y: 0 }),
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
      row.emphasis === 'lit' ? 'lit' : 'plain',
    ),
  );
  return {
    width: leftOf(grid, column + cells.length - 1) + (width + Math.max(width, titleWidth)) / 2,
    height: top + height,
    items: [...opened, ...view, ...links, ...names, ...framed],
  };
}

/** The numbers below the rounds of a line's first cell. A single round needs none. */
export function roundsBlocks(
  { column, cells, isWordless }: TableLine,
  grid: TableGrid,
): readonly Block[] {
  const { diagram } = cells[0]!.solution ?? cells[0]!;
  if (!diagram.labels || diagram.columns.length < 2) return [];
  const { edges, start } = geometryOf(diagram, grid);
  const font = grid.metrics.small;
  const left = leftOf(grid, column) + grid.start - start;
  const y = font / 2;
  const numbers = diagram.columns.map((roundColumn, i) => {
    const at = { x: left + (edges[i]! + edges[i + 1]!) / 2, y };
    return text(
      at,
      'middle',
      roundColumn.kind === 'round' ? `${roundColumn.round}` : '⋯',
      font,
      'round',
    );
  });
  const word = diagram.roundWord ?? 'round';
  const x = left + edges[0]!;
  // A worksheet supplies this word in its own language.
  const isNamed = (!isWordless || grid.isForPen) && proseWidth(word, font) < x;
  const items = isNamed ? [text({ x, y }, 'end', word, font, 'round'), ...numbers] : numbers;
  return [{ width: 0, height: font, items }];
}

/** A diagram without the names that belong to the whole line. */
function geometryOf(diagram: Diagram, { hasOwnNames, metrics }: TableGrid): Geometry {
  return new Geometry(drawnPart({ ...diagram, labels: diagram.labels && hasOwnNames }), metrics);
}

function originItems(
  { origin, name }: TableCell,
  { metrics, cell, pitch, signs }: TableGrid,
): readonly Item[] {
  const font = metrics.small;
  if (name || !origin || proseWidth(origin, font) > Math.min(cell, pitch - signs.slot)) return [];
  return [text({ x: cell / 2, y: -0.65 * font }, 'middle', origin, font, 'note')];
}

/** The width of a ∼ together with the box for its witness. */
const MAX_BLANK_WIDTH = 42;

/** The room for a ∼ of this font size and a box of 16 by 7 mm. */
const PEN_BOX = { width: 69, height: 30, relation: 17 };

/**
 * A link's sign goes between the names, and a ≈ between the frames. As in `viewItems`, the origin
 * is the upper left corner of the step's second execution.
 */
function signItems(cell: TableCell, height: number, grid: TableGrid): readonly Item[] {
  const { relation, isGap } = cell;
  const { signs, zoom } = grid;
  const titleFont = grid.titles.nameFont;
  if (relation === undefined) return [];
  const x = (grid.cell - grid.pitch) / 2;
  if (relation.kind === 'connected') {
    const at = { x, y: height / 2 };
    const frame = isGap ? [box(at, -2 * x, 18 * zoom, 3, 'lost')] : [];
    return [...frame, text(at, 'middle', '≈', signs.relation, 'relation')];
  }
  if (relation.kind === 'asked') {
    const widest = grid.isForPen ? PEN_BOX.width : MAX_BLANK_WIDTH;
    const width = Math.min(grid.pitch - grid.titleWidth - 2, widest * zoom);
    const blank = grid.isForPen
      ? relationBlock(
          relation,
          { ...signs, relation: PEN_BOX.relation * zoom },
          width,
          PEN_BOX.height * zoom,
        )
      : relationBlock(relation, signs, width, (grid.fill ? 1.8 : 1.4) * titleFont);
    return [group(blank.items, { x: x - width / 2, y: -zoom / 2 - blank.height })];
  }
  const width = slotWidth([cell], signs);
  const sign = relationBlock(relation, signs, width, 1.5 * titleFont);
  const frame = box({ x, y: -0.82 * titleFont }, width + 3, 1.4 * titleFont, 3, 'marker');
  const isAlone = relation.witness === undefined;
  return [
    ...(relation.kind === 'different' ? [frame] : []),
    group(sign.items, { x: x - width / 2 + 1, y: (isAlone ? 1.5 : -1) * zoom - sign.height }),
  ];
}

/** A band over the witness's line in both executions, and the = and ≠ between them. */
function viewItems(cell: TableCell, geometry: Geometry, grid: TableGrid): readonly Item[] {
  const { band: witness, bandUntil, differ = [], same = [] } = cell;
  const { metrics, cell: width, pitch } = grid;
  const sign = (line: number, symbol: '=' | '≠'): readonly Item[] =>
    equality({ x: (width - pitch) / 2, y: geometry.y(line) }, symbol, 0.58 * metrics.pill);
  const signs = [...differ.flatMap((it) => sign(it, '≠')), ...same.flatMap((it) => sign(it, '='))];
  if (witness === undefined) return signs;
  const y = geometry.y(witness);
  const covered = geometry.diagram.columns.filter((it) => lastRoundOf(it) <= (bandUntil ?? 0));
  const end = grid.start - geometry.start + geometry.edges[covered.length]!;
  const bands =
    bandUntil === undefined
      ? [band(-pitch, width, y, grid)]
      : [band(-pitch, end - pitch, y, grid), band(width - pitch, end, y, grid)];
  return [...bands, ...signs, ...sign(witness, '=')];
}

function band(left: number, right: number, y: number, { metrics }: TableGrid): Item {
  return box({ x: (left + right) / 2, y }, right - left, 2 * metrics.pill, 0, 'witness');
}
