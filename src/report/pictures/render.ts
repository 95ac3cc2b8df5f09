import type { DrawnGraph } from '../../draw/graph/drawn-graph.js';
import { graphFigure } from '../../draw/graph/graph-figure.js';
import type { Figure } from '../../draw/layout/figure.js';
import type { Room } from '../../draw/layout/geometry.js';
import { layOutPicture, type SheetOptions } from '../../draw/layout/lay-out-picture.js';
import { overview } from '../../draw/layout/overview.js';
import { type Ring, ringFigure, ringSlides } from '../../draw/layout/ring.js';
import { outlineSlides, pictureSlides } from '../../draw/layout/slides.js';
import { titled } from '../../draw/layout/title.js';
import type { ChainOutline } from '../../draw/model/outline.js';
import type { Picture } from '../../draw/model/picture.js';
import { type PhaseDiagram, renameLanes } from '../../draw/phases/phase-diagram.js';
import { phaseFigure, phaseSlides } from '../../draw/phases/phase-figure.js';
import { phaseText } from '../../draw/phases/phase-text.js';
import { beamer } from '../../draw/render/beamer.js';
import { mermaid, mermaidOutline, mermaidRing, mermaidTitle } from '../../draw/render/mermaid.js';
import { svg } from '../../draw/render/svg.js';
import type { PictureTheme } from '../../draw/render/svg-style.js';
import { text, textOutline, textRing, textTitle } from '../../draw/render/text.js';
import { tikz, UNIT } from '../../draw/render/tikz.js';
import { slotFigure, slotFrames } from '../../draw/slots/slot-figure.js';
import { renameServers, type SlotTables } from '../../draw/slots/slot-tables.js';
import { slotText } from '../../draw/slots/slot-text.js';
import type { ConfigurationTree } from '../../draw/tree/configuration-tree.js';
import { treeFigure, treeSlides } from '../../draw/tree/tree-figure.js';
import { treeMermaid, treeText } from '../../draw/tree/tree-text.js';
import type { Names } from '../../text/names.js';
import { type Drawable, withoutCaption, withoutTitle } from './drawable.js';
import { renameGraph, renamePicture, renameProcesses, renameRing, renameTree } from './naming.js';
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
  readonly naming?: Names | undefined;
  /** Replaces the title, and shows it above the figure. An empty title shows none. */
  readonly title?: string | undefined;
  /** `false` omits the caption and the notes. */
  readonly caption?: boolean | undefined;
  /** The maximum height of TikZ output in points. Defaults to one page. */
  readonly height?: number | undefined;
}

export type { Drawable };

/**
 * Renders any figure in the requested format. `drawable.ts` lists the kinds of figure, and the
 * field by which each is recognised.
 */
export function render(original: Drawable, given: Rendering): string {
  const captioned = given.caption === false ? withoutCaption(original) : original;
  const drawn = given.title === undefined ? captioned : withoutTitle(captioned);
  // Phase diagrams (`lanes`) show their own title, and space-time diagrams (`cells`) may do so.
  const defaultTitle =
    'lanes' in drawn || ('cells' in drawn && drawn.showsTitle) ? drawn.title : undefined;
  const title =
    given.title ??
    (defaultTitle && given.naming && !('names' in drawn)
      ? renameProcesses(defaultTitle, given.naming)
      : defaultTitle);
  const body = renderBody(drawn, { ...given, title });
  const { format } = given;
  if (!title) return body;
  if (format === 'mermaid') return mermaidTitle(title) + body;
  if (format !== 'text' && format !== 'ascii') return body;
  return textTitle(title, { width: charactersOf(given), ascii: format === 'ascii' }) + body;
}

/** Renders by kind. In text and Mermaid, the title is left for `render` to add. */
function renderBody(it: Drawable, rendering: Rendering): string {
  if ('windows' in it) return renderRing(it, rendering);
  if ('levels' in it) return renderTree(it, rendering);
  if ('component' in it) return renderGraph(it, rendering);
  if ('tables' in it) return renderSlots(it, rendering);
  if ('lanes' in it) return renderPhases(it, rendering);
  return 'parts' in it ? renderOutline(it, rendering) : renderPicture(it, rendering);
}

export function renderPicture(original: Picture, rendering: Rendering): string {
  const { format, naming } = rendering;
  const picture = naming === undefined ? original : renamePicture(original, naming);
  if (format === 'text' || format === 'ascii')
    return text(picture, {
      width: charactersOf(rendering),
      ascii: format === 'ascii',
      legend: rendering.legend !== false,
    });
  if (format === 'mermaid') return mermaid(picture);
  return format === 'beamer'
    ? slides(picture.title, (room) => pictureSlides(picture, room, rendering.legend), rendering)
    : renderFigure(
        (width) => layOutPicture(picture, { width, legend: rendering.legend }),
        rendering,
      );
}

export function renderOutline(outline: ChainOutline, rendering: Rendering): string {
  const { format } = rendering;
  if (format === 'text' || format === 'ascii')
    return textOutline(outline, { width: charactersOf(rendering), ascii: format === 'ascii' });
  if (format === 'mermaid') return mermaidOutline(outline);
  return format === 'beamer'
    ? slides(outline.title, (room) => outlineSlides(outline, room), rendering)
    : renderFigure((width) => overview(outline, { width }), rendering);
}

function renderRing(original: Ring, rendering: Rendering): string {
  const { format, naming = {} } = rendering;
  const ring = renameRing(original, naming);
  if (format === 'text' || format === 'ascii') return textRing(ring, { ascii: format === 'ascii' });
  if (format === 'mermaid') return mermaidRing(ring);
  return format === 'beamer'
    ? slides(ring.title, ({ width }) => ringSlides(ring, width), rendering)
    : renderFigure((width) => ringFigure(ring, width), rendering);
}

function renderTree(original: ConfigurationTree, rendering: Rendering): string {
  const { format, naming = {} } = rendering;
  const tree = renameTree(original, naming);
  if (format === 'text' || format === 'ascii') return treeText(tree, format === 'ascii');
  if (format === 'mermaid') return treeMermaid(tree);
  const drawn = rendering.legend === false ? { ...tree, caption: '' } : tree;
  return format === 'beamer'
    ? slides(tree.title, ({ width }) => treeSlides(drawn, width), rendering)
    : renderFigure((width) => treeFigure(drawn, width), rendering);
}

/** A graph is laid out this much wider than a slide, and then scaled to fit. */
const GRAPH_WIDTH_FACTOR = 1.5;

/** A graph has no text form, so `rendering` must name one of the `FIGURE_FORMATS`. */
function renderGraph(original: DrawnGraph, rendering: Rendering): string {
  const graph = renameGraph(original, rendering.naming ?? {});
  const layOut: LayOut = (width) =>
    graphFigure(graph, { width, legend: rendering.legend !== false });
  return rendering.format === 'beamer'
    ? slides(graph.title, ({ width }) => [layOut(GRAPH_WIDTH_FACTOR * width)], rendering)
    : renderFigure(layOut, rendering);
}

/** A table this much wider than a slide still has 8-point text once it is scaled to fit. */
const SLOTS_WIDTH_FACTOR = 1.1;

function renderSlots(original: SlotTables, rendering: Rendering): string {
  const tables = renameServers(original, (it) => renameProcesses(it, rendering.naming ?? {}));
  if (rendering.format === 'text') return slotText(tables, { width: charactersOf(rendering) });
  return rendering.format === 'beamer'
    ? slides(
        tables.title,
        ({ width, height }) =>
          slotFrames(tables, SLOTS_WIDTH_FACTOR * width, SLOTS_WIDTH_FACTOR * height),
        rendering,
      )
    : renderFigure((width) => slotFigure(tables, width), rendering);
}

function renderPhases(original: PhaseDiagram, rendering: Rendering): string {
  const diagram = renameLanes(original, (it) => renameProcesses(it, rendering.naming ?? {}));
  const legend = rendering.legend !== false;
  if (rendering.format === 'text')
    return phaseText(diagram, { width: charactersOf(rendering), legend });
  return rendering.format === 'beamer'
    ? slides(diagram.title, () => phaseSlides(diagram, { legend }), rendering)
    : renderFigure((width) => phaseFigure(diagram, { width, legend }), rendering);
}

function charactersOf({ width }: Rendering): number | undefined {
  return width?.kind === 'plain' ? width.value : undefined;
}

type LayOut = (width?: number) => Figure;

function renderFigure(layOut: LayOut, rendering: Rendering): string {
  const { width, standalone, format, title } = rendering;
  const layOutWithTitle: LayOut = title ? (limit) => titled(layOut(limit), title, limit) : layOut;
  const { figure, scale } = fitFigure(layOutWithTitle, rendering);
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
