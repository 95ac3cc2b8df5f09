import { flow, padded, space, stack } from '../layout/arrange.js';
import type { Block, Figure } from '../layout/figure.js';
import type { Room } from '../layout/geometry.js';
import { centredOnSlide } from '../layout/slides.js';
import type { ProofTable, TableRow } from './chain-table.js';
import { closingBlocks, figureOf, openingBlocks } from './table-figure.js';
import { type TableSpacing, TIGHT, tableGrid, USUAL } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { rowBlocks } from './table-row.js';
import { wrapRows } from './wrap-rows.js';

/** These give text of 8.1 points next to diagrams, and of 9.5 on a slide of its own. */
const ZOOM = { rows: 1.15, words: 1.35 };

const MARGIN = 2;
const GAP = 8;

/** From the largest diagrams to the smallest. */
const SPACINGS: readonly TableSpacing[] = [
  ...[22, 18, 14].map((row) => ({ ...USUAL, row, extraRound: 50, extraRow: 6 })),
  { ...USUAL, extraRow: 0 },
  TIGHT,
];

/** One slide for each row, between those for the opening and the closing words. */
export function tableSlides(table: ProofTable, slide: Room, legend: boolean): readonly Figure[] {
  const room = { width: slide.width - 2 * MARGIN, height: slide.height - 2 * MARGIN };
  const grid = tableGrid(table.rows, { width: room.width, zoom: ZOOM.words, spacing: USUAL });
  const slides = [
    ...slidesOf(openingBlocks(table, grid), room),
    ...table.rows.flatMap((row) => rowSlides(row, room, legend)),
    ...slidesOf(closingBlocks(table, grid), room),
  ];
  return slides.map((it) => {
    const wide = stack([space(room.width), centredOnSlide(it, room)], 0, 'left');
    return figureOf(table, padded(wide, MARGIN), ZOOM.rows);
  });
}

/** The text keeps its size, so a row whose lines do not fit together takes several slides. */
function rowSlides(row: TableRow, { width, height }: Room, legend: boolean): readonly Block[] {
  const layouts = SPACINGS.map((spacing) => {
    const grid = tableGrid([row], { width, zoom: ZOOM.rows, spacing });
    const [wrapped] = wrapRows([{ ...row, role: 'step' }], Math.max(2, grid.capacity));
    const lines = rowBlocks(wrapped!, { grid, cache: new Map(), hasRoundNumbers: true });
    const below = legendBlocks([row], grid, legend);
    const free = below.reduce((rest, it) => rest - it.height - GAP, height);
    const slides = slidesOf(lines, { width, height: free }).map((it) =>
      stack([{ ...it, height: Math.max(free, it.height) }, ...below], GAP, 'left'),
    );
    return { slides, parts: slides.length + lines.length };
  });
  const tightest = layouts.at(-1)!;
  const fits = (it: Block): boolean => it.height <= height + 1 && it.width <= width + 1;
  const best = layouts.find((it) => it.parts <= tightest.parts && it.slides.every(fits));
  // The other slides have the legend too, so it gives way before the text shrinks.
  return best?.slides ?? (legend ? rowSlides(row, { width, height }, false) : tightest.slides);
}

/** Stacks as many blocks on each slide as fit. */
function slidesOf(blocks: readonly Block[], { height }: Room): readonly Block[] {
  const sideways = blocks.map((block) => ({ width: block.height, block }));
  return flow(sideways, height, GAP).map((slide) =>
    stack(
      slide.map((it) => it.block),
      GAP,
      'left',
    ),
  );
}
