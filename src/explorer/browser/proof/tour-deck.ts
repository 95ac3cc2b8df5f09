import type { Deck } from '../../clicker.js';
import { isSamePlace } from '../../tour/trail.js';
import type { ChainContext, ChainPosition } from './panel.js';
import type { TourControls } from './tour-controls.js';

/** A stop or a level. The view and the process are left out, because a step keeps them. */
interface TourPlace extends Pick<ChainPosition, 'level' | 'stop' | 'around'> {
  /** Makes Back and Next lead where they led from this place. */
  readonly restoreControls: () => void;
}

/** The tour as a presenter steps through it, which is what Next and Back do. */
export function tourDeck(
  page: ChainContext,
  controls: TourControls,
  position: () => ChainPosition,
): Deck<TourPlace> {
  return {
    place() {
      const { level, stop, around } = position();
      return { level, stop, around, restoreControls: controls.bookmark() };
    },
    step: (by) => controls.move(by),
    show({ restoreControls, ...place }) {
      restoreControls();
      page.go(place, 'write');
    },
    isSame: isSamePlace,
  };
}
