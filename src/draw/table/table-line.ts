import { proseBlock } from '../layout/arrange.js';
import { relationBlock, slotWidth } from '../layout/cells.js';
import type { Block, Item } from '../layout/figure.js';
import { Geometry } from '../layout/geometry.js';
import { box, group, text } from '../layout/items.js';
import { drawnPart, type ItemCache, layOutPanel } from '../layout/layout.js';
import { equality } from '../layout/symbols.js';
import { type Diagram, rowName } from '../model/diagram.js';
import type { PictureCell } from '../model/picture.js';
import { markedWitness, type TableLine } from './chain-table.js';
import { leftOf, type TableGrid } from './table-grid.js';

/** Executions side by side, each in a frame below its name, with the links between them. */
export function lineBlock({ column, cells }: TableLine, grid: TableGrid, cache: ItemCache): Block {
  const { metrics, titleFont, titleWidth, cell: width, pitch } = grid;
  const titleOf = ({ name = '' }: PictureCell): Block =>
    proseBlock(name, titleWidth, titleFont, 'name');
  const top = Math.max(...cells.map((it) => titleOf(it.solution ?? it).height)) + 2;
  const geometries = cells.map((it) => new Geometry(bare(it.diagram, grid), metrics));
  const { height } = geometries[0]!;
  const yOf = (row: number): number => top + geometries[0]!.y(row);
  const links = cells.map((cell, i): Item => {
    const { relation } = cell;
    const witness = markedWitness(cell);
    const sign =
      relation &&
      relationBlock(relation, grid.signs, slotWidth([cell], grid.signs), 1.5 * titleFont);
    const items = [
      ...(sign
        ? [group(sign.items, { x: (width - pitch - sign.width) / 2 + 1, y: top - sign.height - 3 })]
        : []),
      ...(witness === undefined ? [] : sameView(yOf(witness), grid, { isContinued: i === 0 })),
    ];
    return group(items, { x: leftOf(grid, column + i), y: 0 });
  });
  const framed = cells.map((cell, i): Item => {
    const title = titleOf(cell);
    const panel = layOutPanel(geometries[i]!, cell.diagram.hasOneSender ? cache : undefined);
    const items = [
      group(title.items, { x: (width - title.width) / 2, y: top - title.height - 2 }),
      box({ x: width / 2, y: top + height / 2 }, width, height - 1, 3, 'edge'),
      group(panel.items, { x: grid.hasOwnNames ? width - panel.width : 0, y: top }),
    ];
    return group(items, { x: leftOf(grid, column + i), y: 0 });
  });
  const names = (grid.names > 0 ? cells[0]!.diagram.rows : []).map((row, y) =>
    text(
      { x: grid.names + column * pitch, y: yOf(y) },
      'end',
      rowName(row),
      metrics.font,
      'process',
    ),
  );
  return {
    width: leftOf(grid, column + cells.length - 1) + (width + Math.max(width, titleWidth)) / 2,
    height: top + height,
    items: [...links, ...names, ...framed],
  };
}

/** The diagram without the names and the bands, which belong to the whole line. */
function bare(diagram: Diagram, { hasOwnNames }: TableGrid): Diagram {
  const rows = diagram.rows.map((row) => ({ ...row, isWitness: undefined }));
  return drawnPart({ ...diagram, rows, labels: diagram.labels && hasOwnNames });
}

/**
 * A band over the witness's whole line in both executions, with = between them. The origin is the
 * left edge of the second execution.
 * @param isContinued whether the first execution is at the end of the line above
 */
function sameView(
  y: number,
  { metrics, cell, pitch, left, names }: TableGrid,
  { isContinued }: { readonly isContinued: boolean },
): readonly Item[] {
  const gap = Math.min(pitch - cell, isContinued ? left - names - 2 : pitch);
  const start = isContinued ? -gap : -pitch;
  return [
    box({ x: (start + cell) / 2, y }, cell - start, 2 * metrics.pill, 0, 'witness'),
    ...equality({ x: -gap / 2, y }, '=', 0.58 * metrics.pill),
  ];
}
