import { captioned, captionedSlides } from '../../draw/layout/caption.js';
import type { Figure } from '../../draw/layout/figure.js';
import type { Room } from '../../draw/layout/geometry.js';
import type { SheetOptions } from '../../draw/layout/lay-out-picture.js';
import { pagesOf, unbrokenParts } from '../../draw/layout/pages.js';
import { titled } from '../../draw/layout/title.js';
import { beamer } from '../../draw/render/beamer.js';
import { flowchartCaption, mermaidTitle } from '../../draw/render/mermaid.js';
import { svg } from '../../draw/render/svg.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { type TextOptions, textTitle } from '../../draw/render/text.js';
import { tikz, tikzColumn, tikzPages, UNIT } from '../../draw/render/tikz.js';
import { type Drawable, type FigureKind, kindOf, type RenderStyle } from './drawable.js';
import {
  type FigureRoom,
  type FittedFigure,
  fitFigure,
  fitted,
  isAtLeast,
  LEGIBLE_TEXT,
} from './fit.js';
import type { PictureFormat } from './formats.js';
import { characterNotes, shrinkNote, shrinkWarning } from './tex-notes.js';
import {
  A4_TEXT_HEIGHT,
  type PictureWidth,
  pixels,
  shareOf,
  TEXT_COLUMN,
  TEXT_HEIGHT,
} from './width.js';

/**
 * Rendering options. PNG and PDF are rendered as SVG here and converted later. `width` is the
 * maximum width after scaling; by default TikZ fits a text column.
 */
export interface Rendering {
  readonly format: PictureFormat;
  /**
   * A `plain` number of text columns or pixels, a `length` in points, or a `tex` expression such as
   * `0.8\textwidth`, which only TeX can evaluate.
   */
  readonly width?: PictureWidth | undefined;
  readonly scale?: number | undefined;
  readonly standalone?: boolean | undefined;
  /** Defaults to light. In TeX, `auto` also means light. */
  readonly theme?: PictureTheme | undefined;
  readonly legend?: SheetOptions['legend'];
  /** Replaces the title, and shows it above the figure. An empty title shows none. */
  readonly title?: string | undefined;
  /** Replaces the caption. `false` omits the caption and the notes. */
  readonly caption?: string | false | undefined;
  /** The height of a page in points, for TikZ. Defaults to that of LaTeX's `article`. */
  readonly height?: number | undefined;
  /** Is told if the figure is hard to read, takes more than a page, or lacks a character. */
  readonly note?: ((message: string) => void) | undefined;
}

export type { Drawable };

/** Renders a figure in any format for which its kind has a renderer (see `drawable.ts`). */
export function render(drawn: Drawable, rendering: Rendering): string {
  const isText = rendering.format === 'text' || rendering.format === 'ascii';
  const inText = isText && drawn.kind === 'chain-table' ? drawn.inText?.() : undefined;
  const output = renderWithWords(inText ?? drawn, rendering);
  const isTex = rendering.format === 'tikz' || rendering.format === 'beamer';
  for (const note of isTex ? characterNotes(output) : []) rendering.note?.(note);
  return output;
}

/** Decides whether the title and the caption are the figure's own, or the user's. */
function renderWithWords(original: Drawable, given: Rendering): string {
  const kind = kindOf(original);
  const { caption } = given;
  const drawn = given.title === undefined ? original : (kind.withoutTitle?.(original) ?? original);
  const title = given.title ?? (kind.showsTitle?.(drawn) ? drawn.title : undefined);
  if (caption && kind.withCaption)
    return renderFramed(kind.withCaption(drawn, caption), { ...given, title, caption: undefined });
  const bare = caption === undefined ? drawn : (kind.withoutCaption?.(drawn) ?? drawn);
  return renderFramed(bare, { ...given, title });
}

/** Renders a figure between the title and the caption of `rendering`. */
function renderFramed(drawn: Drawable, rendering: Rendering): string {
  const kind = kindOf(drawn);
  const { format, title, caption, legend } = rendering;
  const style: RenderStyle = {
    ascii: format === 'ascii',
    legend: legend !== false,
    legendWords: legend,
  };
  switch (format) {
    case 'text':
    case 'ascii': {
      const options = { ...style, width: charactersOf(rendering) };
      return framedText(kind.text!(drawn, options), rendering, options);
    }
    case 'mermaid': {
      const below = caption ? flowchartCaption(caption) : '';
      return (title ? mermaidTitle(title) : '') + kind.mermaid!(drawn) + below;
    }
    case 'beamer': {
      const layOut = (room: Room) => kind.slides(drawn, room, style);
      return slides(
        drawn.title,
        caption ? (room) => captionedSlides(layOut, caption, room) : layOut,
        rendering,
      );
    }
    default:
      return renderFigure(
        (width) => {
          const bare = kind.figure(drawn, { ...style, width });
          const figure = caption ? captioned(bare, caption, width) : bare;
          return title ? titled(figure, title, width) : figure;
        },
        rendering,
        kind,
      );
  }
}

/** The height of the text on an A4 page with margins of 2 cm, relative to its width. */
const PAGE_RATIO = 25.7 / 17;

/** The height in points of a page whose text has the requested width. */
function pageHeight({ width }: Rendering): number {
  return Math.max(TEXT_HEIGHT, width?.kind === 'length' ? PAGE_RATIO * width.points : 0);
}

/** A figure in text, between the user's title and caption. */
export function framedText(
  body: string,
  { title, caption }: Pick<Rendering, 'title' | 'caption'>,
  options: TextOptions,
): string {
  const below = caption ? `\n${textTitle(caption, options).trimEnd()}\n` : '';
  return (title ? textTitle(title, options) : '') + body + below;
}

function charactersOf({ width }: Rendering): number | undefined {
  return width?.kind === 'plain' ? width.value : undefined;
}

type LayOut = (width?: number) => Figure;

/** A width in pixels is for a screen, on which a figure is never enlarged or cut into pages. */
function renderFigure(
  layOut: LayOut,
  rendering: Rendering,
  { hasOwnScale, shorter }: FigureKind,
): string {
  const { width, format, scale = 1, theme, note } = rendering;
  if (format !== 'tikz' && (width === undefined || width.kind === 'tex'))
    return svg(layOut(), { scale, theme });
  const height = format === 'tikz' ? (rendering.height ?? pageHeight(rendering)) / UNIT : undefined;
  const room = { width: maxWidthOf(rendering), height, scale, hasOwnScale };
  const isForScreen = format !== 'tikz' && width?.kind === 'plain';
  const found = isForScreen
    ? fitted(layOut(room.width / scale), scale, room)
    : fitFigure(layOut, room);
  if (!isAtLeast(found.textSize, LEGIBLE_TEXT) && (!isForScreen || found.scale < scale))
    note?.(smallTextNote(found, room, layOut));
  if (height === undefined) return svg(found.figure, { scale: found.scale, theme });
  const source = pagedTikz(found, height / found.scale, rendering, shorter);
  if (width?.kind !== 'tex' || rendering.standalone) return source;
  const shrinks = shrinkNote(found, width.length);
  if (shrinks) note?.(shrinks);
  return source + shrinkWarning(found, width.length);
}

/** The points that a caption of one line adds to a float. */
const CAPTION_HEIGHT = 25;

/** In a document, LaTeX chooses between which rows of a tall figure its pages end. */
function pagedTikz(
  { figure, rows, scale, textSize }: FittedFigure,
  height: number,
  { width, height: ownHeight, standalone, theme, note }: Rendering,
  shorter: string | undefined,
): string {
  const within = width?.kind === 'tex' ? width.length : undefined;
  const options = { scale, standalone, within, theme };
  const parts = unbrokenParts(rows, height);
  const a4 = Math.max(height, ownHeight === undefined ? A4_TEXT_HEIGHT / UNIT / scale : 0);
  const pages = pagesOf(parts, figure.height <= a4 ? a4 : height);
  const wayOut = `put it outside a figure environment${shorter ? `, or ${shorter}` : ''}`;
  if (pages.length === 1) {
    const paper = tooLowPaper(figure.height + CAPTION_HEIGHT / UNIT / scale, {
      letter: height,
      a4,
    });
    if (paper && !standalone)
      note?.(`this figure is too tall for a float with a caption on ${paper} paper, so ${wayOut}`);
    return standalone || figure.height <= height + 1e-6
      ? tikz(figure, options)
      : tikzColumn(parts, options);
  }
  const shrink = isAtLeast(textSize, LEGIBLE_TEXT)
    ? '; a lower --scale gives smaller text instead'
    : '';
  const advice = standalone ? '' : `, so ${wayOut}${shrink}`;
  note?.(`this figure continues over ${pages.length} pages${advice}`);
  return standalone ? tikzPages(pages, options) : tikzColumn(parts, options);
}

function tooLowPaper(
  needed: number,
  { letter, a4 }: Record<'letter' | 'a4', number>,
): string | undefined {
  if (needed <= letter + 1e-6) return undefined;
  return needed > a4 ? 'A4 or letter' : 'letter';
}

/** The number of ever larger widths to try for a figure whose text is too small. */
const MAX_WIDENINGS = 4;

/** Suggests only a scale or a width at which the text has turned out to be legible. */
function smallTextNote(found: FittedFigure, room: FigureRoom, layOut: LayOut): string {
  const size = `the smallest text in this figure has ${Math.floor(10 * found.textSize) / 10} pt`;
  const sizeAt = (points: number): number =>
    fitFigure(layOut, { ...room, width: points / UNIT, scale: Math.max(1, room.scale) }).textSize;
  let points = room.width * UNIT;
  let textSize = room.scale < 1 ? sizeAt(points) : found.textSize;
  if (isAtLeast(textSize, LEGIBLE_TEXT))
    return `${size}, because of --scale ${room.scale}; use --scale 1`;
  const scale = room.scale < 1 ? ' --scale 1' : '';
  for (let i = 0; i < MAX_WIDENINGS; i++) {
    points = Math.ceil((points * LEGIBLE_TEXT) / textSize);
    textSize = sizeAt(points);
    if (!isAtLeast(textSize, LEGIBLE_TEXT)) continue;
    // A point in --width is TeX's, which is slightly smaller than that of SVG.
    const needed = Math.ceil(points / UNIT / pixels(1));
    const options = `--width ${needed}pt${scale}`;
    return `${size}; it needs ${options} for ${LEGIBLE_TEXT} pt, or a smaller model`;
  }
  return `${size}, because it is too tall for a page; use fewer processes, or --format svg`;
}

function slides(
  title: string,
  layOut: (room: Room) => readonly Figure[],
  rendering: Rendering,
): string {
  const { width } = rendering;
  const points = width?.kind === 'length' ? width.points : undefined;
  const within = width?.kind === 'tex' ? width.length : points;
  return beamer(rendering.title ?? title, layOut, { ...rendering, width: within });
}

/** The maximum width in figure units. A unit is a pixel in SVG, and `UNIT` points in TikZ. */
function maxWidthOf({ width, format }: Rendering): number {
  if (width?.kind === 'plain') return width.value;
  if (width?.kind === 'length')
    return format === 'tikz' ? width.points / UNIT : pixels(width.points);
  // Only TeX knows `0.8\textwidth`, but it is probably that share of the usual column.
  return (shareOf(width?.length ?? '') * TEXT_COLUMN) / UNIT;
}
