import { pagesOf, unbrokenParts } from '../layout/pages.js';
import { tikz, tikzColumn, tikzPages, UNIT } from '../render/tikz.js';
import type { FigureKind } from './drawable.js';
import { type FittedFigure, isAtLeast, isLegible } from './fit.js';
import { pageHeight, type ScalingOptions } from './scaled-figure.js';
import { shrinkNote, shrinkWarning } from './tex-notes.js';
import { A4_TEXT_HEIGHT } from './width.js';

/** Exports a figure as TikZ, on as many pages as it needs. */
export function pagedTikz(fit: FittedFigure, kind: FigureKind, options: ScalingOptions): string {
  const { width, standalone, note } = options;
  const source = pagesInTikz(fit, kind, options);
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

/** The points that a caption of one line adds to a float. */
const CAPTION_HEIGHT = 25;

/** Writes a figure so that LaTeX can end a page between its rows, and notes if it fits no float. */
function pagesInTikz(fit: FittedFigure, { shorter }: FigureKind, options: ScalingOptions): string {
  const { width, height, standalone, theme, note } = options;
  const { figure, rows, scale } = fit;
  const within = width?.kind === 'tex' ? width.length : undefined;
  const style = { scale, standalone, within, theme };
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
