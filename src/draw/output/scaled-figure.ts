import type { Figure } from '../layout/figure.js';
import type { PictureTheme } from '../render/svg-style.js';
import { UNIT } from '../render/tikz.js';
import type { FigureKind } from './drawable.js';
import {
  type FigureRoom,
  type FittedFigure,
  fitFigure,
  fitted,
  isLegible,
  LEGIBLE_TEXT,
} from './fit.js';
import { type PictureWidth, pixels, shareOf, TEXT_COLUMN, TEXT_HEIGHT } from './width.js';

/*
 * Finds the layout and the scale at which a figure fits the requested width, for which it may try
 * several layouts. They are in figure units, which are pixels in SVG and `UNIT` points in TikZ.
 */

export interface ScalingOptions {
  /**
   * The maximum width after scaling: a `plain` number of text columns or pixels, a `length` in
   * points, or a `tex` expression such as `0.8\textwidth`. By default, TikZ fits a text column.
   */
  readonly width?: PictureWidth | undefined;
  /** The height of a page in points, for TikZ. Defaults to that of LaTeX's `article`. */
  readonly height?: number | undefined;
  readonly scale?: number | undefined;
  readonly standalone?: boolean | undefined;
  /** Defaults to light. In TeX, `auto` also means light. */
  readonly theme?: PictureTheme | undefined;
  /** Is told if the figure is hard to read, takes more than a page, or lacks a character. */
  readonly note?: ((message: string) => void) | undefined;
}

/** Lays out a figure within a width, or else at its natural width. */
type LayOut = (width?: number) => Figure;

/** Lays out a figure for SVG, which is never cut into pages. */
export function layOutForSvg(
  layOut: LayOut,
  { hasOwnScale }: FigureKind,
  { width, scale = 1, note }: ScalingOptions,
): Pick<FittedFigure, 'figure' | 'scale'> {
  if (width === undefined || width.kind === 'tex') {
    return { figure: layOut(), scale };
  }

  // A width in pixels is for a screen, on which a figure shrinks only if it is too wide.
  const isForScreen = width.kind === 'plain';
  const maxWidth = isForScreen ? width.value : pixels(width.points);
  const room = { width: maxWidth, height: undefined, scale, hasOwnScale };
  const fit = isForScreen ? fitted(layOut(maxWidth / scale), scale, room) : fitFigure(layOut, room);

  const isAsRequested = isForScreen && fit.scale >= scale;
  if (!isLegible(fit) && !isAsRequested) {
    note?.(smallTextNote(fit, room, layOut));
  }
  return fit;
}

/** Lays out a figure for TikZ, so that each of its rows fits on a page. */
export function layOutForTikz(
  layOut: LayOut,
  kind: FigureKind,
  options: ScalingOptions,
): FittedFigure {
  const { width, scale = 1, note } = options;
  const height = pageHeight(options) / UNIT;
  const room = { width: tikzWidth(width), height, scale, hasOwnScale: kind.hasOwnScale };
  const fit = fitFigure(layOut, room);
  if (!isLegible(fit)) {
    note?.(smallTextNote(fit, room, layOut));
  }
  return fit;
}

/** Returns the maximum width in figure units. */
function tikzWidth(width: PictureWidth | undefined): number {
  if (width?.kind === 'plain') {
    return width.value;
  }
  if (width?.kind === 'length') {
    return width.points / UNIT;
  }
  // Only TeX knows `0.8\textwidth`, but it is probably that share of the usual column.
  return (shareOf(width?.length ?? '') * TEXT_COLUMN) / UNIT;
}

/** The height of the text on an A4 page with margins of 2 cm, relative to its width. */
const PAGE_RATIO = 25.7 / 17;

/** Returns the height of a page in points. Wider text has smaller margins, so it is taller too. */
export function pageHeight({ width, height }: ScalingOptions): number {
  const proportional = width?.kind === 'length' ? PAGE_RATIO * width.points : 0;
  return height ?? Math.max(TEXT_HEIGHT, proportional);
}

/** The number of ever larger widths to try for a figure whose text is too small. */
const MAX_WIDENINGS = 4;

/** Says how small the text is, and suggests a scale or a width at which it has proved legible. */
function smallTextNote(fit: FittedFigure, room: FigureRoom, layOut: LayOut): string {
  const problem = `the smallest text in this figure has ${Math.floor(10 * fit.textSize) / 10} pt`;
  const isScaledDown = room.scale < 1;
  const refit = (points: number): FittedFigure =>
    fitFigure(layOut, { ...room, width: points / UNIT, scale: Math.max(1, room.scale) });

  let points = room.width * UNIT;
  let attempt = isScaledDown ? refit(points) : fit;
  if (isLegible(attempt)) {
    return `${problem}, because of --scale ${room.scale}; use --scale 1`;
  }

  for (let i = 0; i < MAX_WIDENINGS; i++) {
    points = Math.ceil((points * LEGIBLE_TEXT) / attempt.textSize);
    attempt = refit(points);
    if (isLegible(attempt)) {
      // A point in --width is TeX's, which is slightly smaller than that of SVG.
      const texPoints = Math.ceil(points / UNIT / pixels(1));
      const options = `--width ${texPoints}pt${isScaledDown ? ' --scale 1' : ''}`;
      return `${problem}; it needs ${options} for ${LEGIBLE_TEXT} pt, or a smaller model`;
    }
  }
  return `${problem}, because it is too tall for a page; use fewer processes, or --format svg`;
}
