import { animatedSvg } from '../../../draw/render/animated-svg.js';
import { type ChainAnimation, layOutAnimation } from '../../../draw/table/animation.js';
import { tableWords } from '../../../draw/table/chain-table.js';
import { chainAnimation } from '../../../report/figure-content/chain-animation.js';
import { excerptFacts } from '../../../report/figure-content/facts.js';
import { type PictureWidth, pixels } from '../../../report/figure-content/width.js';
import { usageError } from '../../framework/command-error.js';
import { tooLarge } from '../../framework/output/drawable.js';
import type { PictureSize } from '../../options/picture.js';
import type { Drawn } from '../figure.js';
import type { DrawRequest } from '../request.js';
import { type ExcerptSubject, linksIn } from '../subjects/subject.js';
import { prepareExcerpt } from './excerpt.js';

/** An animation of this many links takes more than two minutes. */
const MAX_LINKS = 63n;

/**
 * Draws an animated SVG that shows a chain link by link.
 * @throws CommandError if there are no links to animate, or too many
 */
export function drawAnimation(subject: ExcerptSubject, request: DrawRequest): Drawn {
  const links = linksIn(subject);
  if (links === 0n) {
    throw usageError('--animate requires at least two executions');
  }
  if (links > MAX_LINKS) {
    throw tooLarge(
      `cannot animate more than ${MAX_LINKS} links`,
      `select part of the chain, such as --strip 0..${MAX_LINKS}`,
    );
  }

  const { selected, shown, style, notesBefore } = prepareExcerpt(subject, request);
  return {
    svg: renderAnimation(chainAnimation(shown, style), style),
    facts: () => excerptFacts(selected, {}),
    notesBefore,
  };
}

/** Renders an animation as SVG. It cannot wrap, so it is scaled down to fit `width`. */
function renderAnimation(animation: ChainAnimation, size: PictureSize): string {
  const { scale = 1, theme, legend, width, title, caption } = size;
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
