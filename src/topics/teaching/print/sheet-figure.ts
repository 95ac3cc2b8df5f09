import { forCopier } from '../../../draw/layout/copier.js';
import { METRICS } from '../../../draw/layout/diagram/metrics.js';
import type { Figure } from '../../../draw/layout/figure.js';
import { layOutPicture, type SheetOptions } from '../../../draw/layout/lay-out-picture.js';
import type { Picture } from '../../../draw/model/picture.js';
import { svg } from '../../../draw/render/svg.js';
import type { PictureTheme } from '../../../draw/render/svg-style.js';
import { layOutDetour } from '../../../draw/table/detour-figure.js';
import { layOutChain } from '../../../draw/table/table-figure.js';
import type { SheetPicture } from '../exercise.js';
import type { SheetTexts } from '../texts/en.js';
import { alternativeText } from './alternative-text.js';
import type { SheetStyle } from './sheet-style.js';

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

/** At this scale, process names are as large as those next to a table's cells. */
const CELL_SCALE = 11.4 / METRICS.compact.font;

/** Wider than any diagram on a worksheet. */
const UNLIMITED = 100_000;

/**
 * The scale for all figures of a worksheet. Each row takes as many diagrams as are legible, and the
 * scale then makes the widest row fill the text width.
 */
export function commonScale(pictures: readonly SheetPicture[], textWidth = TEXT_WIDTH): number {
  const scales = pictures.map((picture) => {
    if (picture.kind !== 'diagrams') return CELL_SCALE;
    const uncut = textWidth / naturalWidth(picture, UNLIMITED);
    return uncut >= MIN_SCALE && uncut < 1 ? uncut : textWidth / naturalWidth(picture, textWidth);
  });
  return Math.min(MAX_SCALE, ...scales);
}

/** A picture at a worksheet's scale, wrapped to the text width. Cells never shrink. */
export function sheetFigure(
  picture: SheetPicture,
  texts: SheetTexts,
  scale: number,
  { hasLegend = true, width = TEXT_WIDTH }: { hasLegend?: boolean; width?: number } = {},
): ScaledFigure {
  const description = alternativeText(picture, texts);
  if (picture.kind !== 'diagrams') {
    const options = { width, legend: hasLegend && texts.signs };
    const table = { ...picture, description };
    const figure =
      table.kind === 'detour' ? layOutDetour(table, options) : layOutChain(table, options);
    return { figure, scale: 1 };
  }
  const natural = layOut({ ...picture, description }, width / scale, texts.signs);
  return { figure: natural.figure, scale: natural.scale * scale };
}

/** A sheet that is answered on paper gets printed and copied, so its figures have no colours. */
export function themeOf({ answers }: SheetStyle): PictureTheme {
  return answers === 'paper' ? 'mono' : 'light';
}

/** A picture as SVG for a format without pages. */
export function unpagedSvg(picture: SheetPicture, texts: SheetTexts, theme?: PictureTheme): string {
  const { figure, scale } = sheetFigure(picture, texts, 1);
  return svg(theme === 'mono' ? forCopier(figure) : figure, { scale: MAX_SCALE * scale, theme });
}

/** The width of the diagrams at scale 1, after wrapping them at `width`. */
function naturalWidth(picture: Picture, width: number): number {
  const { figure, scale } = layOut({ ...picture, caption: undefined, notes: [] }, width, false);
  return figure.width * scale + 1;
}

/** Lays out a run at the full size that its labels need, scaled to the font of the cells. */
function layOut(picture: Picture, width: number, legend: SheetOptions['legend']): ScaledFigure {
  const scale = METRICS.compact.font / METRICS.full.font;
  return { figure: layOutPicture(picture, { width: width / scale, size: 'full', legend }), scale };
}
