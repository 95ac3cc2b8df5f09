import { SlidesTooLarge } from '../../../draw/layout/slides-too-large.js';
import { type Drawable, type Rendering, render } from '../../../report/figure-content/render.js';
import { tooLarge } from './drawable.js';

/** @throws CommandError if the figure does not fit on slides */
export function renderedFigure(figure: Drawable, rendering: Rendering): string {
  try {
    return render(figure, rendering);
  } catch (error) {
    throw error instanceof SlidesTooLarge ? tooLarge(error.message, error.hint) : error;
  }
}
