import type { ProofLevel } from '../../../proof/levels/level.js';
import type { Deck } from '../../clicker.js';
import type { ChainContext, ChainPosition } from './panel.js';
import type { TourControls } from './tour-controls.js';

/** A stop or a level. The view and the process are left out, because a step keeps them. */
interface TourPlace extends Pick<ChainPosition, 'level' | 'stop'> {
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
      const { level, stop } = position();
      return { level, stop, restoreControls: controls.bookmark() };
    },
    step: (by) => controls.move(by),
    show({ level, stop, restoreControls }) {
      restoreControls();
      page.go({ level, stop }, 'write');
    },
    isSame: (first, second) => first.stop === second.stop && isSameLevel(first.level, second.level),
  };
}

/** Levels are rebuilt on demand, so they are compared by their place in the chain. */
function isSameLevel(first: ProofLevel, second: ProofLevel): boolean {
  return (
    first.from === second.from && first.to === second.to && first.path.length === second.path.length
  );
}
