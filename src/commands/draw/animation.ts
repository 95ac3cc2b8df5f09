import { animatedSvg } from '../../draw/render/animated-svg.js';
import { type ChainAnimation, layOutAnimation } from '../../draw/table/animation.js';
import { tableWords } from '../../draw/table/chain-table.js';
import { chainAnimation } from '../../report/figure-content/chain-animation.js';
import { PICTURE_FORMATS } from '../../report/figure-content/formats.js';
import { pixels } from '../../report/figure-content/width.js';
import type { Excerpt } from '../../similarity/chain/excerpt.js';
import { usageError } from '../framework/command-error.js';
import { tooLarge } from '../framework/output/drawable.js';
import type { PictureSize } from '../options/picture.js';
import { formatOf } from '../options/specs/output.js';
import type { DrawOptions } from './options.js';

/** An animation of this many links takes more than two minutes. */
const MAX_LINKS = 63n;

/** @throws CommandError unless the output is SVG */
export function assertAnimatable(options: Pick<DrawOptions, 'format' | 'output'>): void {
  if (formatOf(PICTURE_FORMATS, options) !== 'svg')
    throw usageError(
      '--animate requires SVG output',
      `${(options.output ?? '-') === '-' ? 'add --format svg' : 'use -o FILE.svg'}; ` +
        'for slides, use --format beamer without --animate',
    );
}

/** @throws CommandError if there are no links to animate, or too many */
export function assertShort(links: bigint): void {
  if (links === 0n) throw usageError('--animate requires at least two executions');
  if (links > MAX_LINKS)
    throw tooLarge(
      `cannot animate more than ${MAX_LINKS} links`,
      `select part of the chain, such as --strip 0..${MAX_LINKS}`,
    );
}

export function animationOf(
  excerpt: Excerpt,
  options: Omit<DrawOptions, 'failures'>,
): ChainAnimation {
  assertShort(BigInt(excerpt.steps.length - 1));
  return chainAnimation(excerpt, options);
}

/** Renders an animation as SVG. It cannot wrap, so it is scaled down to fit `width`. */
export function drawAnimation(animation: ChainAnimation, options: PictureSize): string {
  const { scale = 1, theme, legend, width, title, caption } = options;
  const scenes = animation.scenes.map((scene) =>
    caption === undefined
      ? scene
      : { ...scene, row: { ...scene.row, remark: tableWords(caption || '') } },
  );
  const heading = title && { title, showsTitle: true };
  const figure = layOutAnimation({ ...animation, scenes, ...heading }, legend);
  const given = width?.kind === 'plain' ? width.value : Number.POSITIVE_INFINITY;
  const room = width?.kind === 'length' ? pixels(width.points) : given;
  return animatedSvg(figure, { scale: Math.min(scale, room / figure.width), theme });
}
