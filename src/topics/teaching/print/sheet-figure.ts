import type { Figure } from '../../../draw/layout/figure.js';
import { layOutPicture, type SheetOptions } from '../../../draw/layout/lay-out-picture.js';
import { METRICS } from '../../../draw/layout/metrics.js';
import type { Picture } from '../../../draw/model/picture.js';
import { svg } from '../../../draw/render/svg.js';
import type { SheetTexts } from '../texts/en.js';
import { alternativeText } from './alternative-text.js';

/** The width of a worksheet's figures in pixels at 96 dpi. It fits both A4 and letter paper. */
export const TEXT_WIDTH = 650;

export interface ScaledFigure {
  readonly figure: Figure;
  readonly scale: number;
}

/** At scale 1, process names have 8 points. At this one, they are as large as the body text. */
const MAX_SCALE = 1.3;

/** How far a diagram shrinks before it is cut into panels. Process names then have 7 points. */
const MIN_SCALE = 0.9;

/** With more processes, widely spaced lines make the arrows steep, so only blanks get them. */
const MAX_SPREAD_PROCESSES = 5;

/** Wider than any diagram on a worksheet. */
const UNLIMITED = 100_000;

/**
 * The scale for all figures of a worksheet. Each row takes as many diagrams as are legible, and the
 * scale then makes the widest row fill the text width.
 */
export function commonScale(pictures: readonly Picture[]): number {
  const scales = pictures.map((picture) => {
    const uncut = fillingScale({ ...picture, cells: picture.cells.slice(-1) }, UNLIMITED);
    return uncut >= MIN_SCALE && uncut < 1 ? uncut : fillingScale(picture, TEXT_WIDTH);
  });
  return Math.min(MAX_SCALE, ...scales);
}

/** A picture at a worksheet's scale, wrapped to the text width. */
export function sheetFigure(picture: Picture, texts: SheetTexts, scale: number): ScaledFigure {
  const description = alternativeText(picture, texts);
  const natural = layOut({ ...picture, description }, TEXT_WIDTH / scale, texts.signs);
  return { figure: natural.figure, scale: natural.scale * scale };
}

/** A picture as SVG for a format without pages. */
export function unpagedSvg(picture: Picture, texts: SheetTexts): string {
  const { figure, scale } = sheetFigure(picture, texts, 1);
  return svg(figure, { scale: MAX_SCALE * scale });
}

/** The scale at which the diagrams fill the text width, after wrapping them at `width`. */
function fillingScale(picture: Picture, width: number): number {
  const { figure, scale } = layOut({ ...picture, caption: undefined, notes: [] }, width, false);
  return TEXT_WIDTH / (figure.width * scale + 1);
}

/**
 * A run without rounds needs the full size for its labels, so it is scaled to the font of the
 * other diagrams.
 */
function layOut(picture: Picture, width: number, legend: SheetOptions['legend']): ScaledFigure {
  const { rows, columns } = picture.cells[0]!.diagram;
  const size = columns.some(({ kind }) => kind === 'event') ? 'full' : 'compact';
  const scale = METRICS.compact.font / METRICS[size].font;
  const hasBlank = picture.cells.some(({ diagram }) => diagram.arrows.length === 0);
  const spread = { ...picture, hasRoomToDraw: hasBlank || rows.length <= MAX_SPREAD_PROCESSES };
  return { figure: layOutPicture(spread, { width: width / scale, size, legend }), scale };
}
