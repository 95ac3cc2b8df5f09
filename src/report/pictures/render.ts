import { captioned, captionedSlides } from '../../draw/layout/caption.js';
import type { Figure } from '../../draw/layout/figure.js';
import type { Room } from '../../draw/layout/geometry.js';
import type { SheetOptions } from '../../draw/layout/lay-out-picture.js';
import { titled } from '../../draw/layout/title.js';
import { beamer } from '../../draw/render/beamer.js';
import { flowchartCaption, mermaidTitle } from '../../draw/render/mermaid.js';
import { svg } from '../../draw/render/svg.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { type TextOptions, textTitle } from '../../draw/render/text.js';
import { tikz, UNIT } from '../../draw/render/tikz.js';
import { type Drawable, kindOf, type RenderStyle } from './drawable.js';
import { type PictureWidth, pixels, TEXT_COLUMN, TEXT_HEIGHT } from './width.js';

/** The formats of every command that draws. */
export const FIGURE_FORMATS = ['svg', 'tikz', 'beamer', 'png', 'pdf'] as const;

export const PICTURE_FORMATS = ['text', 'ascii', ...FIGURE_FORMATS, 'mermaid'] as const;
export type PictureFormat = (typeof PICTURE_FORMATS)[number];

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
  /** The maximum height of TikZ output in points. Defaults to one page. */
  readonly height?: number | undefined;
}

export type { Drawable };

/** Renders a figure in any format for which its kind has a renderer (see `drawable.ts`). */
export function render(original: Drawable, given: Rendering): string {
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
        kind.fillsPage ? { height: pageHeight(rendering), ...rendering } : rendering,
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

function renderFigure(layOut: LayOut, rendering: Rendering): string {
  const { width, standalone, format } = rendering;
  const { figure, scale } = fitFigure(layOut, rendering);
  if (format !== 'tikz') return svg(figure, { scale, theme: rendering.theme });
  const within = width?.kind === 'tex' ? width.length : undefined;
  return tikz(figure, { scale, standalone, within, theme: rendering.theme });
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

/** The scale factors to try when fitting a picture on a page. */
const SHRINK_FACTORS = [0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3];

/**
 * Lays out a figure for the requested width, and shrinks it if it is still too wide, or too tall
 * for a page. Shrinking also makes room for more diagrams per row.
 */
function fitFigure(layOut: LayOut, rendering: Rendering): { figure: Figure; scale: number } {
  const { scale: requestedScale = 1, format, height = TEXT_HEIGHT } = rendering;
  const maxWidth = maxWidthOf(rendering);
  if (maxWidth === undefined) return { figure: layOut(), scale: requestedScale };
  const fittingFor = (shrinkFactor: number) => {
    const figure = layOut(maxWidth / requestedScale / shrinkFactor);
    return { figure, scale: Math.min(requestedScale * shrinkFactor, maxWidth / figure.width) };
  };
  if (format !== 'tikz') return fittingFor(1);
  let found = fittingFor(1);
  for (const shrinkFactor of SHRINK_FACTORS) {
    if (found.figure.height * found.scale <= height / UNIT) break;
    found = fittingFor(shrinkFactor);
  }
  return found;
}

/** The maximum width in figure units. A unit is a pixel in SVG, and `UNIT` points in TikZ. */
function maxWidthOf({ width, format }: Rendering): number | undefined {
  if (width?.kind === 'plain') return width.value;
  if (format === 'tikz') return (width?.kind === 'length' ? width.points : TEXT_COLUMN) / UNIT;
  return width?.kind === 'length' ? pixels(width.points) : undefined;
}
