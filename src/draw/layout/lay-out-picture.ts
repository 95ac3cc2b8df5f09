import { assertCall } from '../../support/input/wrong-call.js';
import type { Picture } from '../model/picture.js';
import { padded, proseBlock, stack, textBlock } from './arrange.js';
import type { Size } from './diagram/metrics.js';
import type { Block, Figure } from './figure.js';
import { CHAIN_WORDS, type LegendWords, legendBlock, legendOf } from './legend.js';
import { asRows } from './pages.js';
import { cellRows } from './picture-rows.js';

/** Layout options for `layOutPicture`. */
export interface SheetOptions {
  /**
   * The width in pixels at which diagrams wrap to the next row (default 900). A diagram is always
   * at least one column wide.
   */
  readonly width?: number | undefined;
  /** Defaults to compact for more than two diagrams or more than 24 processes. */
  readonly size?: Size | undefined;
  /** `false` omits the legend. An object overrides its labels, as in `{ lost: 'verloren' }`. */
  readonly legend?: LegendWords | boolean | undefined;
}

const WIDTH = 900;
const MARGIN = 10;
/**
 * The style of the text below the diagrams. It may always be `narrowest` wide if the figure's width
 * limit allows, `gap` scales the usual space between rows, and `block` wraps it.
 */
const TEXT = {
  usual: { narrowest: 520, gap: 1, block: textBlock },
  counterexample: { narrowest: 720, gap: 0.35, block: proseBlock },
} as const;
const FONTS = {
  full: { text: 14, space: 18, stroke: 1 },
  compact: { text: 11, space: 8, stroke: 0.62 },
} as const;

/**
 * Lays out a picture's diagrams in rows, with the relations between them and the caption and notes
 * below.
 */
export function layOutPicture(picture: Picture, options: SheetOptions = {}): Figure {
  assertCall('layOutPicture', picture?.cells);
  const size = options.size ?? (isLarge(picture) ? 'compact' : 'full');
  const limit = (options.width ?? WIDTH) - 2 * MARGIN;
  const { space, stroke } = FONTS[size];
  const body = stack(asRows(cellRows(picture, size, limit)), space, 'left');
  const { narrowest, gap } = textStyle(picture.cells);
  const textWidth = Math.max(body.width, Math.min(limit, narrowest));
  const below = footerBlocks(picture, textWidth, FONTS[size].text, options.legend);
  const whole = stack([body, ...below], gap * space, 'centre');
  return {
    title: picture.title,
    description: picture.description,
    stroke,
    ...padded(whole, MARGIN),
  };
}

function textStyle(cells: Picture['cells']) {
  return cells.some(({ diagram }) => diagram.violation) ? TEXT.counterexample : TEXT.usual;
}

function isLarge({ cells }: Picture): boolean {
  return cells.length > 2 || cells.some((cell) => cell.diagram.rows.length > 24);
}

/** The legend, caption and notes below the diagrams. */
export function footerBlocks(
  { cells, caption, notes, isChain }: Picture,
  width: number,
  font: number,
  legend: SheetOptions['legend'],
): readonly Block[] {
  const diagrams = cells.map(({ diagram }) => diagram).filter(({ labels }) => labels);
  // A chain's caption explains its signs, and a faded arrow is evidently a message.
  const words = { ...(isChain && CHAIN_WORDS), ...(legend === true ? {} : legend) };
  const legendEntries = legend === false ? [] : legendOf(diagrams, words);
  const { block } = textStyle(cells);
  const blocks = notes.map((note) => block(note, width, font - 1, 'note'));
  return [
    ...(legendEntries.length === 0 ? [] : [legendBlock(legendEntries, width, font - 1)]),
    ...(caption === undefined ? [] : [block(caption, width, font, 'caption')]),
    ...(blocks.length === 0 ? [] : [stack(blocks, 2, 'centre')]),
  ];
}
