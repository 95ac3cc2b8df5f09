import type { Figure } from '../layout/figure.js';
import { pagesOf, unbrokenParts } from '../layout/pages.js';
import { svg } from '../render/svg.js';
import type { PictureTheme } from '../render/svg-style.js';
import { tikz, tikzColumn, tikzPages, UNIT } from '../render/tikz.js';
import type { FigureKind } from './drawable.js';
import {
  type FigureRoom,
  type FittedFigure,
  fitFigure,
  fitted,
  isAtLeast,
  LEGIBLE_TEXT,
} from './fit.js';
import { shrinkNote, shrinkWarning } from './tex-notes.js';
import {
  A4_TEXT_HEIGHT,
  type PictureWidth,
  pixels,
  shareOf,
  TEXT_COLUMN,
  TEXT_HEIGHT,
} from './width.js';

/*
 * Scales a figure to the requested width, and writes it as SVG or TikZ. A figure is laid out in
 * figure units, which are pixels in SVG and `UNIT` points in TikZ.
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

/** Renders a figure as SVG, which is never cut into pages. */
export function scaledSvg(
  layOut: LayOut,
  { hasOwnScale }: FigureKind,
  { width, scale = 1, theme, note }: ScalingOptions,
): string {
  if (width === undefined || width.kind === 'tex') {
    return svg(layOut(), { scale, theme });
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
  return svg(fit.figure, { scale: fit.scale, theme });
}

/** Renders a figure as TikZ, on as many pages as it needs. */
export function scaledTikz(layOut: LayOut, kind: FigureKind, options: ScalingOptions): string {
  const { width, scale = 1, standalone, note } = options;
  const height = pageHeight(options) / UNIT;
  const room = { width: tikzWidth(width), height, scale, hasOwnScale: kind.hasOwnScale };
  const fit = fitFigure(layOut, room);
  if (!isLegible(fit)) {
    note?.(smallTextNote(fit, room, layOut));
  }

  const source = pagedTikz(fit, height / fit.scale, kind, options);
  if (width?.kind !== 'tex' || standalone) {
    return source;
  }

  // TeX shrinks the figure further if the expression turns out to be narrower than expected.
  const shrinking = shrinkNote(fit, width.length);
  if (shrinking) {
    note?.(shrinking);
  }
  return source + shrinkWarning(fit, width.length);
}

function isLegible({ textSize }: FittedFigure): boolean {
  return isAtLeast(textSize, LEGIBLE_TEXT);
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
function pageHeight({ width, height }: ScalingOptions): number {
  const proportional = width?.kind === 'length' ? PAGE_RATIO * width.points : 0;
  return height ?? Math.max(TEXT_HEIGHT, proportional);
}

/** The points that a caption of one line adds to a float. */
const CAPTION_HEIGHT = 25;

/**
 * Writes a figure so that LaTeX can end a page between its rows, and notes if it fits no float.
 * @param letter the height of the text on letter paper, in figure units before scaling
 */
function pagedTikz(
  fit: FittedFigure,
  letter: number,
  { shorter }: FigureKind,
  { width, height, standalone, theme, note }: ScalingOptions,
): string {
  const { figure, rows, scale } = fit;
  const within = width?.kind === 'tex' ? width.length : undefined;
  const style = { scale, standalone, within, theme };
  const remedy = `put it outside a figure environment${shorter ? `, or ${shorter}` : ''}`;

  const a4 = height === undefined ? Math.max(letter, A4_TEXT_HEIGHT / UNIT / scale) : letter;
  const parts = unbrokenParts(rows, letter);
  const pages = pagesOf(parts, figure.height <= a4 ? a4 : letter);
  if (pages.length !== 1) {
    note?.(pagesNote(pages.length, fit, standalone ? undefined : remedy));
    return standalone ? tikzPages(pages, style) : tikzColumn(parts, style);
  }
  if (standalone) {
    return tikz(figure, style);
  }

  const floatHeight = figure.height + CAPTION_HEIGHT / UNIT / scale;
  if (!isAtLeast(letter, floatHeight)) {
    const paper = floatHeight > a4 ? 'A4 or letter' : 'letter';
    note?.(`this figure is too tall for a float with a caption on ${paper} paper, so ${remedy}`);
  }
  return isAtLeast(letter, figure.height) ? tikz(figure, style) : tikzColumn(parts, style);
}

function pagesNote(pages: number, fit: FittedFigure, remedy: string | undefined): string {
  const problem = `this figure continues over ${pages} pages`;
  if (remedy === undefined) {
    return problem;
  }
  const alternative = isLegible(fit) ? '; a lower --scale gives smaller text instead' : '';
  return `${problem}, so ${remedy}${alternative}`;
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
