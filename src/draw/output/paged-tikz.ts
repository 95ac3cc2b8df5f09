import { pagesOf, unbrokenParts } from '../layout/pages.js';
import { tikz, tikzColumn, tikzPages, UNIT } from '../render/tikz.js';
import type { FigureKind } from './drawable.js';
import { type FittedFigure, isAtLeast, isLegible } from './fit.js';
import { pageHeight, type ScalingOptions } from './scaled-figure.js';
import { shrinkNote, shrinkWarning } from './tex-notes.js';
import { A4_TEXT_HEIGHT } from './width.js';

/** Exports a figure as TikZ, on as many pages as it needs. */
export function pagedTikz(fit: FittedFigure, kind: FigureKind, options: ScalingOptions): string {
  const { standalone, note } = options;
  const within = texLimit(options);
  const source = pagesInTikz(fit, kind, options);
  if (within === undefined || standalone) {
    return source;
  }

  // TeX shrinks the figure further if the expression turns out to be narrower than expected.
  const shrinking = shrinkNote(fit, within);
  if (shrinking) {
    note?.(shrinking);
  }
  const remedy =
    `Draw it with --width \\the\\dimexpr${within}\\relax, ` +
    'or with --scale 1 if you scale it yourself';
  return source + shrinkWarning(fit, within, remedy);
}

/**
 * Returns the length to which TeX shrinks a wider figure. There is none if the user has chosen a
 * size, or if the figure has a page of its own.
 */
function texLimit({ width, scale, standalone }: ScalingOptions): string | undefined {
  if (width?.kind === 'tex') {
    return width.length;
  }
  const hasDefaultSize = width === undefined && scale === undefined;
  return hasDefaultSize && !standalone ? '\\linewidth' : undefined;
}

/** The points that a caption of one line adds to a float. */
const CAPTION_HEIGHT = 25;

/** Writes a figure so that LaTeX can end a page between its rows, and notes if it fits no float. */
function pagesInTikz(fit: FittedFigure, { shorter }: FigureKind, options: ScalingOptions): string {
  const { height, standalone, theme, note } = options;
  const { figure, rows, scale } = fit;
  const style = { scale, standalone, within: texLimit(options), theme };
  const remedy = `put it outside a figure environment${shorter ? `, or ${shorter}` : ''}`;

  // The height of the text on each kind of paper, in figure units before scaling.
  const letter = pageHeight(options) / UNIT / scale;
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
