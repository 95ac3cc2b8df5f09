import type { Figure } from '../../../draw/layout/figure.js';
import { layOutPicture } from '../../../draw/layout/lay-out-picture.js';
import type { LegendWords } from '../../../draw/layout/legend.js';
import type { Size } from '../../../draw/layout/metrics.js';
import type { Picture } from '../../../draw/model/picture.js';
import { svg } from '../../../draw/render/svg.js';

/** The width of a worksheet's figures in pixels at 96 dpi. It fits both A4 and letter paper. */
export const TEXT_WIDTH = 650;

export interface ScaledFigure {
  readonly figure: Figure;
  readonly scale: number;
}

/** The ways to print a picture within the text width. Heights are in pixels. */
export interface FlexibleFigure {
  /** The height that the figure needs to be legible. */
  readonly minHeight: number;
  /** The height to reserve if possible, which is larger if students draw in the figure. */
  readonly preferredHeight: number;
  /** The largest version that is at most this high. */
  within(height: number): ScaledFigure;
}

/**
 * The scales at which to try wrapping the diagrams into rows. The first gives 8-point process
 * names, and the last gives names a little larger than the body text.
 */
const SCALES: Readonly<Record<Size, readonly number[]>> = {
  full: [0.7, 0.8, 0.95, 1.15],
  compact: [1, 1.2, 1.5],
};

/** Relative to the smallest scale: the scale for drawing by hand. */
const ENLARGE_FACTOR = 1.3;

/** Relative to the smallest scale: how far a diagram shrinks before it is cut into panels. */
const SHRINK_FACTOR = 0.9;

/** Wider than any diagram on a worksheet. */
const UNLIMITED = 100_000;

/**
 * Prepares a picture for the first diagram size that is legible within `maxHeight`. Full-size
 * diagrams are preferred because they leave more room between the lines to draw in.
 */
export function flexibleFigure(
  picture: Picture,
  legend: LegendWords,
  maxHeight: number,
): FlexibleFigure {
  const full = atSize(picture, 'full', legend);
  return full.minHeight <= maxHeight ? full : atSize(picture, 'compact', legend);
}

/** A picture as SVG for a format without pages. */
export function unpagedSvg(picture: Picture, legend: LegendWords): string {
  const { figure, scale } = flexibleFigure(picture, legend, Infinity).within(Infinity);
  return svg(figure, { scale });
}

function atSize(picture: Picture, size: Size, legend: LegendWords): FlexibleFigure {
  const scales = SCALES[size];
  const [smallest, largest] = [scales[0]!, scales.at(-1)!];
  const uncut = TEXT_WIDTH / (diagramWidth(picture, size) + 1);
  const tried =
    uncut < SHRINK_FACTOR * smallest ? [smallest] : scales.map((it) => Math.min(it, uncut));
  const layouts = [...new Set(tried)].map((scale) =>
    layOutPicture(picture, { width: TEXT_WIDTH / scale, size, legend }),
  );
  const hasBlank = picture.cells.some(({ diagram }) => diagram.arrows.length === 0);
  const densest = layouts[0]!;
  const heightAt = (scale: number) => densest.height * Math.min(scale, TEXT_WIDTH / densest.width);
  return {
    minHeight: heightAt(smallest),
    preferredHeight: heightAt(hasBlank ? ENLARGE_FACTOR * smallest : smallest),
    within: (height) =>
      layouts
        .map((figure) => {
          const scale = Math.min(largest, TEXT_WIDTH / figure.width, height / figure.height);
          return { figure, scale };
        })
        .reduce((best, it) => (layoutScore(it) >= layoutScore(best) ? it : best)),
  };
}

/** Prefers large, low layouts: one that is twice as high must be drawn about a fifth larger. */
function layoutScore({ figure, scale }: ScaledFigure): number {
  return scale / figure.height ** 0.25;
}

/** The width that a row needs for one whole diagram and the relation symbol before it. */
function diagramWidth(picture: Picture, size: Size): number {
  const last = { ...picture, cells: picture.cells.slice(-1), caption: undefined, notes: [] };
  return layOutPicture(last, { width: UNLIMITED, size, legend: false }).width;
}
