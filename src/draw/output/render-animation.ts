import { animatedSvg } from '../render/animated-svg.js';
import { layOutAnimation } from '../table/animation-figure.js';
import type { ChainAnimation } from '../table/animation-scenes.js';
import { tableWords } from '../table/table.js';
import type { Rendering } from './render.js';
import { type PictureWidth, pixels } from './width.js';

/** Renders an animation as SVG. It cannot wrap, so it is scaled down to fit `width`. */
export function renderAnimation(
  animation: ChainAnimation,
  rendering: Omit<Rendering, 'format'> & { readonly legend?: boolean | undefined },
): string {
  const { scale = 1, theme, legend, width, title, caption } = rendering;
  const scenes = animation.scenes.map((scene) =>
    caption === undefined
      ? scene
      : { ...scene, row: { ...scene.row, remark: tableWords(caption || '') } },
  );
  const heading = title && { title, showsTitle: true };

  const figure = layOutAnimation({ ...animation, scenes, ...heading }, legend);
  return animatedSvg(figure, { scale: Math.min(scale, maxPixels(width) / figure.width), theme });
}

/** Only TeX can evaluate a width such as `\textwidth`, so that sets no limit. */
function maxPixels(width: PictureWidth | undefined): number {
  if (width?.kind === 'length') {
    return pixels(width.points);
  }
  return width?.kind === 'plain' ? width.value : Number.POSITIVE_INFINITY;
}
