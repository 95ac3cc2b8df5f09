import { grouped } from '../../support/text/count.js';
import { captioned, captionedSlides } from '../layout/caption.js';
import { forCopier } from '../layout/copier.js';
import type { Figure, Room } from '../layout/figure.js';
import { FigureTooLarge } from '../layout/figure-too-large.js';
import type { SheetOptions } from '../layout/lay-out-picture.js';
import { titled } from '../layout/title.js';
import { beamer } from '../render/beamer.js';
import { flowchartCaption, mermaidTitle } from '../render/mermaid.js';
import { svg } from '../render/svg.js';
import { type TextOptions, textTitle } from '../render/text.js';
import {
  type Drawable,
  type FigureKind,
  kindOf,
  type RenderStyle,
  type Titled,
} from './drawable.js';
import type { PictureFormat } from './formats.js';
import { pagedTikz } from './paged-tikz.js';
import { layOutForSvg, layOutForTikz, type ScalingOptions } from './scaled-figure.js';
import { characterNotes } from './tex-notes.js';

/** How to render a figure. PNG and PDF are rendered as SVG here, and converted later. */
export interface Rendering extends ScalingOptions {
  readonly format: PictureFormat;
  readonly legend?: SheetOptions['legend'];
  /** Replaces the title, and shows it above the figure. An empty title shows none. */
  readonly title?: string | undefined;
  /** Replaces the caption. `false` omits the caption and the notes. */
  readonly caption?: string | false | undefined;
  /** Whether to use black lines, which survive a photocopy. */
  readonly isForCopier?: boolean | undefined;
}

/**
 * Runs the last two stages of a figure: it lays out a `Drawable` as a `Figure`, and exports that.
 * Text and Mermaid need no coordinates, so they are exported straight from the `Drawable`.
 */
export function render(drawable: Drawable, rendering: Rendering): string {
  const { format, note } = rendering;
  const frame = framed(versionFor(format, drawable), rendering);
  const output = layOutAndExport(frame, rendering);

  if (format === 'tikz' || format === 'beamer') {
    for (const message of characterNotes(output, 'figure')) {
      note?.(message);
    }
  }
  return output;
}

/** A small table of executions has a version of its own for the text formats. */
function versionFor(format: PictureFormat, drawable: Drawable): Drawable {
  const isText = format === 'text' || format === 'ascii';
  if (isText && 'inText' in drawable && drawable.inText) {
    return drawable.inText();
  }
  return drawable;
}

/** A figure, with the title that goes above it and the caption that goes below it. */
interface Frame extends Pick<Rendering, 'title' | 'caption'> {
  readonly body: Titled;
  readonly kind: FigureKind;
}

/** Replaces a figure's own title and caption with those of the user, if there are any. */
function framed(drawable: Drawable, rendering: Rendering): Frame {
  const kind = kindOf(drawable);
  let body: Titled = drawable;
  let { title, caption } = rendering;

  if (title !== undefined) {
    body = kind.withoutTitle?.(body) ?? body;
  } else if (kind.showsTitle?.(body)) {
    title = body.title;
  }

  if (caption && kind.withCaption) {
    // This kind of figure has its own place for a caption.
    body = kind.withCaption(body, caption);
    caption = undefined;
  } else if (caption !== undefined) {
    body = kind.withoutCaption?.(body) ?? body;
  }
  return { body, kind, title, caption };
}

function layOutAndExport(frame: Frame, rendering: Rendering): string {
  const { format, legend, theme } = rendering;
  const { kind } = frame;
  const style = { ascii: format === 'ascii', legend: legend !== false, legendWords: legend };
  const layOutAtWidth = (width?: number) =>
    inked(layOutFrame(frame, { ...style, width }), rendering);

  switch (format) {
    case 'text':
    case 'ascii':
      return renderText(frame, style, rendering);
    case 'mermaid':
      return renderMermaid(frame);
    case 'beamer':
      return renderSlides(frame, style, rendering);
    case 'tikz': {
      const fittedFigure = layOutForTikz(layOutAtWidth, kind, rendering);
      return pagedTikz(fittedFigure, kind, rendering);
    }
    case 'svg':
    case 'png':
    case 'pdf': {
      const { figure, scale } = layOutForSvg(layOutAtWidth, kind, rendering);
      return svg(figure, { scale, theme });
    }
  }
}

function renderText(frame: Frame, style: RenderStyle, { width }: Rendering): string {
  const { kind } = frame;
  if (!kind.text) {
    throw new RangeError(`${kind.noun} cannot be rendered as text`);
  }

  const options = { ...style, width: width?.kind === 'plain' ? width.value : undefined };
  return framedText(kind.text(frame.body, options), frame, options);
}

/** Puts a figure in text between a title and a caption. */
export function framedText(
  body: string,
  { title, caption }: Pick<Rendering, 'title' | 'caption'>,
  options: TextOptions,
): string {
  const above = title ? textTitle(title, options) : '';
  const below = caption ? `\n${textTitle(caption, options).trimEnd()}\n` : '';
  return above + body + below;
}

function renderMermaid({ body, kind, title, caption }: Frame): string {
  if (!kind.mermaid) {
    throw new RangeError(`${kind.noun} cannot be rendered in Mermaid`);
  }

  const above = title ? mermaidTitle(title) : '';
  const below = caption ? flowchartCaption(caption) : '';
  const source = above + kind.mermaid(body) + below;
  if (source.length > MERMAID_MAX_TEXT_SIZE) {
    throw new FigureTooLarge(
      `this figure has ${grouped(source.length)} characters, but Mermaid shows at most ` +
        grouped(MERMAID_MAX_TEXT_SIZE),
      'write an SVG file instead, or draw a smaller part',
    );
  }
  return source;
}

/** The default of Mermaid's `maxTextSize`, which a diagram cannot override. */
const MERMAID_MAX_TEXT_SIZE = 50_000;

/** Renders Beamer slides. They show even a hidden title, unless the figure has no words. */
function renderSlides(
  { body, kind, title, caption }: Frame,
  style: RenderStyle,
  rendering: Rendering,
): string {
  const frameTitle = title ?? (kind.isWordless?.(body) ? '' : body.title);

  const bare = (room: Room) => kind.slides(body, room, style);
  const slides = caption ? (room: Room) => captionedSlides(bare, caption, room) : bare;
  const layOut = (room: Room) => slides(room).map((slide) => inked(slide, rendering));
  return beamer(frameTitle, layOut, { ...rendering, width: slideWidth(rendering) });
}

/** Returns the width in points or as a TeX expression. A slide has no use for one in pixels. */
function slideWidth({ width }: Rendering): number | string | undefined {
  if (width?.kind === 'tex') {
    return width.length;
  }
  return width?.kind === 'length' ? width.points : undefined;
}

function inked(figure: Figure, { isForCopier }: Rendering): Figure {
  return isForCopier ? forCopier(figure) : figure;
}

function layOutFrame({ body, kind, title, caption }: Frame, style: RenderStyle): Figure {
  const bare = kind.layOut(body, style);
  const figure = caption ? captioned(bare, caption, style.width) : bare;
  return title ? titled(figure, title, style.width) : figure;
}
