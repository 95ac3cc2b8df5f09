import { type DrawnRelation, type Picture, type PictureCell, signOf } from '../model/picture.js';
import { flow, flowedRows, padded, row, stack, textBlock } from './arrange.js';
import type { Block, Figure } from './figure.js';
import { line, text } from './items.js';
import { type ItemCache, layOut } from './layout.js';
import { type LegendWords, legendBlock, legendOf } from './legend.js';
import { METRICS, type Size } from './metrics.js';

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
const NARROWEST_TEXT = 520;
const FONTS = {
  full: { name: 17, relation: 24, witness: 14, text: 14, slot: 44, space: 18, stroke: 1 },
  compact: { name: 12, relation: 17, witness: 9.5, text: 12, slot: 26, space: 12, stroke: 0.62 },
} as const;

/**
 * Lays out a picture's diagrams in rows, with the relations between them and the caption and notes
 * below.
 */
export function layOutPicture(picture: Picture, options: SheetOptions = {}): Figure {
  const size = options.size ?? (isLarge(picture) ? 'compact' : 'full');
  const limit = (options.width ?? WIDTH) - 2 * MARGIN;
  const { space, stroke } = FONTS[size];
  const body = stack(linesOf(picture, size, limit), space, 'left');
  const textWidth = Math.max(body.width, Math.min(limit, NARROWEST_TEXT));
  const below = remarks(picture, textWidth, FONTS[size].text, options.legend);
  const whole = stack([body, ...below], space, 'centre');
  return {
    title: picture.title,
    description: picture.description,
    stroke,
    ...padded(whole, MARGIN),
  };
}

function isLarge({ cells }: Picture): boolean {
  return cells.length > 2 || cells.some((cell) => cell.diagram.rows.length > 24);
}

function linesOf({ cells }: Picture, size: Size, limit: number): readonly Block[] {
  const gap = FONTS[size].space / 2;
  const cache: ItemCache = new Map();
  const blocks = cells.map((cell) => cellBlock(cell, size, limit, cache));
  const inOneLine = flow(blocks, limit, gap).length === 1;
  const isRelated = cells.some((cell) => cell.relation !== undefined);
  const aligned = inOneLine || !isRelated ? blocks : indented(blocks, size);
  return flowedRows(aligned, limit, gap);
}

/** Later rows start with a relation symbol, so the first row is indented by the same amount. */
function indented([first, ...others]: readonly Block[], size: Size): readonly Block[] {
  if (first === undefined) return [];
  const room = { width: FONTS[size].slot, height: 0, items: [] };
  return [row([room, first], 0), ...others];
}

/** The legend, caption and notes below the diagrams. */
export function remarks(
  { cells, caption, notes }: Picture,
  width: number,
  font: number,
  legend: SheetOptions['legend'],
): readonly Block[] {
  const diagrams = cells.map(({ diagram }) => diagram).filter(({ labels }) => labels);
  const signs = legend === false ? [] : legendOf(diagrams, legend === true ? {} : legend);
  const blocks = notes.map((note) => textBlock(note, width, font - 1, 'note'));
  return [
    ...(signs.length === 0 ? [] : [legendBlock(signs, width, font - 1)]),
    ...(caption === undefined ? [] : [textBlock(caption, width, font, 'caption')]),
    ...(blocks.length === 0 ? [] : [stack(blocks, 2, 'centre')]),
  ];
}

/** A diagram below its name, with its relation to the previous diagram on the left. */
function cellBlock(
  { diagram, name, relation }: PictureCell,
  size: Size,
  limit: number,
  cache: ItemCache,
): Block {
  const { slot, space, name: font } = FONTS[size];
  const room = limit - (relation === undefined ? 0 : slot);
  const panels = stack(layOut(diagram, METRICS[size], room, cache), space, 'left');
  const width = Math.max(panels.width, 8 * font);
  const heading = name === undefined ? [] : [textBlock(name, width, font, 'name')];
  const named = stack([...heading, panels], 3, 'centre');
  return relation === undefined
    ? named
    : row([relationBlock(relation, size, panels.height), named], 0);
}

/** The relation symbol, above the witness or a blank line for filling in the witness. */
export function relationBlock(relation: DrawnRelation, size: Size, height: number): Block {
  const { slot, relation: font, witness } = FONTS[size];
  const [x, y] = [slot / 2, height / 2];
  const { sign, witness: name } = signOf(relation);
  const below = y + witness;
  const [start, end] = [x - slot * 0.32, x + slot * 0.32].map((it) => ({
    x: it,
    y: below + witness * 0.6,
  }));
  const items = [
    text({ x, y: y - 0.6 * font }, 'middle', sign.replace('~', '∼'), font, 'relation'),
    relation.kind === 'asked'
      ? line(start!, end!, 'blank')
      : text({ x, y: below }, 'middle', name, witness, 'relation'),
  ];
  return { width: slot, height, items };
}
