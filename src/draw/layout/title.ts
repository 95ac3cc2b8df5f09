import { padded, proseBlock, stack } from './arrange.js';
import type { Block, Figure } from './figure.js';

const [FONT, MARGIN] = [16, 10];

/** A title may be this wide even if the figure is narrower. */
const MIN_WIDTH = 520;

/** A figure below its title, which wraps at `limit` at the latest. */
export function titled(figure: Figure, title: string, limit = Number.POSITIVE_INFINITY): Figure {
  const width = Math.max(figure.width, Math.min(MIN_WIDTH, limit)) - 2 * MARGIN;
  const heading = padded(titleBlock(title, width), MARGIN);
  return { ...figure, ...stack([heading, figure], -1.5 * MARGIN, 'centre'), title };
}

export function titleBlock(title: string, width: number): Block {
  return proseBlock(title, width, FONT, 'name');
}
