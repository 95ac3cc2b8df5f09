import { itemAt } from '../../support/collections/item-at.js';
import { padded, space, stack } from '../layout/arrange.js';
import type { Block, Figure, Room } from '../layout/figure.js';
import { FAMILY_ZOOM } from './family-slides.js';
import { beside, rowBlocks } from './row-blocks.js';
import { type ProofTable, sentenceOf, type TableRow } from './table.js';
import { figureOf } from './table-figure.js';
import { type TableGrid, tableGrid, USUAL } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { paragraph } from './table-prose.js';
import { wrapRows } from './wrap-rows.js';

/** Sentences have 9 points, and the legend has 8. */
const FONT = { sentences: 12, legend: 11 };

/** The distances between two processes to try, before zooming. */
const ROW_DISTANCES = Array.from({ length: 33 }, (_, i) => 50 - i);

/** The share of a slide's width that the cells get if the words are next to them. */
const CELLS_SHARE = 0.63;

const GAP = 4;
const MARGIN = 2;

/** Lays out each row as a frame of its own, whose diagrams take the height that its words leave. */
export function stepSlides(table: ProofTable, slide: Room, legend: boolean): readonly Figure[] {
  const room = { width: slide.width - 2 * MARGIN, height: slide.height - 2 * MARGIN };
  // The legend gives way before the text shrinks, unless it explains the initials of the values.
  const hasInitials = table.rows[0]?.cells[0]?.diagram.shortenedValues !== undefined;
  const styles = [legend, legend && hasInitials].flatMap((legend) =>
    ROW_DISTANCES.map((distance) => ({ width: room.width, distance, legend })),
  );

  return table.rows.map((row) => {
    const fitting = styles.find((style) => slideBlock(table, row, style).height <= room.height);
    const block = slideBlock(table, row, fitting ?? itemAt(styles, -1));
    const frameTitle = row.label?.shown ?? '';
    return { ...figureOf(table, padded(block, MARGIN), FAMILY_ZOOM), frameTitle };
  });
}

interface SlideStyle {
  readonly width: number;
  readonly distance: number;
  readonly legend: boolean;
}

function slideBlock(table: ProofTable, row: TableRow, style: SlideStyle): Block {
  const { width, distance, legend } = style;
  const { role, explanation, remark } = row;
  const hasWordsBeside = role === 'aside' && explanation !== undefined;
  const cellsWidth = hasWordsBeside ? CELLS_SHARE * width : width;
  const grid = tableGrid([row], {
    width: cellsWidth,
    zoom: FAMILY_ZOOM,
    spacing: { ...USUAL, row: distance, extraRow: 0, leading: 1.22 },
    proseFont: FONT.sentences,
    fill: { cells: row.cells.length, width: cellsWidth },
  });

  const cells = cellsBlock(row, grid);
  const left = hasWordsBeside ? cells.width + 3 * GAP : 0;
  const [above = [], below = []] = [explanation, remark].map((words) =>
    paragraph(words, { ...grid, width: width - left }),
  );
  const body = hasWordsBeside
    ? [beside(cells, stack([...above, ...below], GAP, 'left'), left)]
    : [...above, cells, ...below];

  const small = { ...grid, width, proseFont: FONT.legend };
  const notes = paragraph(table.notes.map(sentenceOf).join(' '), small, 'note');
  const footer = stack([...legendBlocks([row], small, legend), ...notes, space(width)], 0, 'left');
  return stack([...body, footer], GAP, 'left');
}

/** Lays out a row's cells with their headings and decisions, but without its other words. */
function cellsBlock({ cells, isWordless = false }: TableRow, grid: TableGrid): Block {
  const rows = wrapRows([{ role: 'step', column: 0, cells, isWordless }], cells.length);
  const lines = rowBlocks(itemAt(rows, 0), { grid, cache: new Map(), hasRoundNumbers: false });
  return itemAt(lines, 0);
}
