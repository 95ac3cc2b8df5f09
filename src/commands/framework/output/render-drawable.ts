import { FigureTooLarge } from '../../../draw/layout/figure-too-large.js';
import { type Drawable, kindOf } from '../../../draw/output/drawable.js';
import { type Rendering, render } from '../../../draw/output/render.js';
import type { PictureTheme } from '../../../draw/render/svg-style.js';
import {
  type HidingOptions,
  hasBlanks,
  hides,
} from '../../../report/figure-content/hidden-parts.js';
import { tooLarge } from './figure-limits.js';

/**
 * Lays out and exports a figure with a command's options.
 * @throws CommandError if the figure does not fit on slides
 */
export function renderDrawable(drawable: Drawable, options: Rendering & HidingOptions): string {
  // The user is told if `--blank` has no effect on a kind of figure, so it must have none.
  const blank = options.blank && kindOf(drawable).options.includes('--blank');
  const rendering = { ...options, isForCopier: isForCopier({ ...options, blank }, options.theme) };

  try {
    return render(drawable, rendering);
  } catch (error) {
    throw error instanceof FigureTooLarge ? tooLarge(error.message, error.hint) : error;
  }
}

/** Whether a figure is an exercise on paper, whose lines must survive a black-and-white copy. */
function isForCopier(options: HidingOptions, theme: PictureTheme | undefined): boolean {
  const asksForMistake = hides(options, 'mistakes') && theme === 'mono';
  return hasBlanks(options) || hides(options, 'contents') || asksForMistake;
}
