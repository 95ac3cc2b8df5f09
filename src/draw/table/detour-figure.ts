import { itemAt } from '../../support/collections/item-at.js';
import { padded, space, stack } from '../layout/arrange.js';
import type { Block, Figure, Room } from '../layout/figure.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { asChain, type Detour } from './detour.js';
import { type DetourView, detourBlock } from './detour-block.js';
import { linksWidth } from './detour-links.js';
import { FOR_PEN, FOR_READING } from './medium.js';
import { PRINT, SCREEN } from './page-sizes.js';
import { keyClosing, keyOpening, questionOpening } from './question-prose.js';
import { footnoteOf, type TableCell, type TableRow } from './table.js';
import { figureOf } from './table-figure.js';
import { type TableGrid, tableGrid, USUAL } from './table-grid.js';
import { legendBlocks } from './table-legend.js';
import { paragraph } from './table-prose.js';
import { overlaySlides } from './table-slides.js';

/* Chooses the sizes of a detour for a screen, a page or a slide, and puts its words around it. */

interface DetourSize {
  /** The factor by which everything is larger than with 7-point text. */
  readonly zoom: number;
  /** The distance between two processes before zooming. */
  readonly row: number;
  readonly proseFont: number;
}

const ON_SCREEN: DetourSize = { zoom: 1.6, row: 19, proseFont: 16 };
const IN_PRINT: DetourSize = { zoom: 1.14, row: 17, proseFont: 11.4 };

/** A question has 10-point text, and its lines are far enough apart to draw between them. */
const QUESTION_IN_PRINT: DetourSize = { zoom: 1.14, row: FOR_PEN.minRow, proseFont: 13.34 };

/** A worksheet sets its own sentences, so the figure has only the 8-point legend. */
const ON_WORKSHEET: DetourSize = { ...QUESTION_IN_PRINT, proseFont: 10.7 };

interface SlideChoice {
  readonly size: DetourSize;
  readonly footer: 'all' | 'notes' | 'none';
}

/**
 * The first of these that fits a slide is taken. The legend, and then the notes, give way before
 * the text shrinks below 8 points.
 */
const SLIDE_CHOICES: readonly SlideChoice[] = (['all', 'notes', 'none'] as const).flatMap(
  (footer) =>
    [20, 18, 16, 15, 14, 13, 12, 11].map((row) => ({
      footer,
      size: { zoom: 1.15, row, proseFont: 10.9 },
    })),
);

/** A round is at most this much wider than the distance between the first and the last process. */
const MAX_ROUND_SHAPE = 1.45;

/** The width of a frame apart from its rounds, with the process names, before zooming. */
const FRAME_EXTRA = 32;

/** The font size of the claim, relative to that of the sentences. */
const CLAIM_SIZE = 1.25;

/** Lays out a detour, a question about it, or that question's key. */
export function layOutDetour(detour: Detour, { width, legend }: SheetOptions): Figure {
  const table = asChain(detour);
  const size = width === undefined ? ON_SCREEN : sizeInPrint(detour);
  const { margin } = width === undefined ? SCREEN : PRINT;
  const grid = detourGrid(detour, (width ?? SCREEN.width) - 2 * margin, size);

  const captions = { ...detour.captions, goal: undefined };
  const body = centred(detourBlock({ ...viewOf(detour), captions }, grid), grid.width);
  const blocks = table.question
    ? [
        ...keyOpening(table, grid),
        ...questionOpening(table, [], grid, legend),
        body,
        ...keyClosing(table, grid),
      ]
    : [
        ...paragraph(table.claim, { ...grid, proseFont: CLAIM_SIZE * grid.proseFont }, 'heading'),
        ...paragraph(table.task ?? table.otherAnswers, grid),
        body,
        ...paragraph(table.caption, grid),
        ...footerBlocks(detour, grid, legend),
      ];
  return figureOf(table, padded(stack(blocks, 4 * size.zoom, 'left'), margin), size.zoom);
}

/** Lays out a detour's slide, whose title is the claim. A question's task comes first. */
export function detourSlides(detour: Detour, slide: Room, legend: boolean): readonly Figure[] {
  const bare = { ...detour, caption: undefined, notes: [] };
  return overlaySlides(asChain(detour), slide, (room, { isBare }) =>
    isBare ? detourOverlays(bare, room, false) : detourOverlays(detour, room, legend),
  );
}

/**
 * Lays out a detour as the overlays of one slide. The first has only the two ends, and each of the
 * others adds a link. A question is shown whole, because its blanks have no order.
 */
function detourOverlays(detour: Detour, room: Room, legend: boolean): readonly Block[] {
  const { captions } = detour;
  const view = { ...viewOf(detour), captions: { ...captions, ...captions.onSlides } };
  const overlay = ({ size, footer }: SlideChoice, shownLinks: number): Block => {
    const grid = detourGrid(detour, room.width, size);
    const body = centred(detourBlock({ ...view, shownLinks }, grid), room.width);
    const below = footer === 'none' ? [] : footerBlocks(detour, grid, legend && footer === 'all');
    return stack([body, ...paragraph(detour.caption, grid), ...below], 2, 'left');
  };

  const fitting = SLIDE_CHOICES.find(
    (choice) => overlay(choice, view.shownLinks).height <= room.height,
  );
  const stages = detour.question ? [view.shownLinks] : view.cells.keys();
  return [...stages].map((shownLinks) => overlay(fitting ?? itemAt(SLIDE_CHOICES, -1), shownLinks));
}

function sizeInPrint({ question, penCells }: Detour): DetourSize {
  if (penCells !== undefined) {
    return ON_WORKSHEET;
  }
  return question ? QUESTION_IN_PRINT : IN_PRINT;
}

function viewOf({ rows, captions }: Detour): DetourView {
  const { cells } = itemAt(rows, 0);
  return { cells, captions, shownLinks: cells.length - 1 };
}

/** Returns the sizes at which half of the cells fill a width, unless they would get too flat. */
function detourGrid(detour: Detour, width: number, size: DetourSize): TableGrid {
  const { zoom, row, proseFont } = size;
  const { cells } = itemAt(detour.rows, 0);
  const columns = cells.length / 2;
  const gap = linksWidth(cells.map(({ relation }) => relation));

  const widest = columns * (maxFrameWidth(itemAt(cells, 0), row) + gap) - gap;
  const fill = { cells: columns, width: Math.min(width, widest * zoom) };
  const spacing = { ...USUAL, row, extraRow: 0, leading: 1.2 };
  const listsDigits = detour.question !== undefined;
  const medium = detour.penCells === undefined ? { ...FOR_READING, listsDigits } : FOR_PEN;
  return tableGrid(detour.rows, { width, zoom, spacing, proseFont, medium, fill, gap });
}

function maxFrameWidth({ diagram }: TableCell, row: number): number {
  return FRAME_EXTRA + diagram.columns.length * MAX_ROUND_SHAPE * (diagram.rows.length - 1) * row;
}

function footerBlocks(
  detour: Detour,
  grid: TableGrid,
  legend: SheetOptions['legend'],
): readonly Block[] {
  const blocks = [
    ...legendBlocks(detour.rows.map(withoutBands), grid, legend),
    ...paragraph(footnoteOf(asChain(detour)), grid, 'note'),
  ];
  return blocks.length > 0 ? [stack(blocks, 0, 'left')] : [];
}

/** A band could not follow the link between the rows, so a detour only names its witnesses. */
export function withoutBands(row: TableRow): TableRow {
  const cells = row.cells.map((cell) => ({ ...cell, band: undefined, same: [], differ: [] }));
  return { ...row, cells };
}

function centred(block: Block, width: number): Block {
  return stack([space(width), block], 0, 'centre');
}
