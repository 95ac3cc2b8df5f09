import type { Figure, Item } from './figure.js';

/** A figure whose own items are always visible, with layers that come and go. */
export interface AnimatedFigure extends Figure {
  /** The duration of each frame. */
  readonly seconds: readonly number[];
  readonly layers: readonly TimedLayer[];
}

/** Items that are visible from frame `from` up to, but not including, frame `to`. */
export interface TimedLayer {
  readonly items: readonly Item[];
  readonly from: number;
  readonly to: number;
  /** How far to the right the items start before they slide into place. */
  readonly slide?: number | undefined;
}
