import type { ProofLevel } from '../../../proof/levels/level.js';
import type { Keys } from '../keys.js';
import type { ChainContext } from './panel.js';

/** The keys that step into and out of a level. */
export class LevelNavigator {
  readonly keys: Keys = {
    ArrowUp: () => this.#go(this.#level.parent),
    ArrowDown: () => this.#go(this.inner),
  };
  #level!: ProofLevel;
  /** The part that ↓ opens. A link has none. */
  inner: ProofLevel | undefined;

  constructor(readonly page: ChainContext) {}

  /** Off the tour, ↓ leads back to the part from which the reader has stepped out. */
  enter(level: ProofLevel, isOnTour: boolean): void {
    const left = this.#level?.path.find(
      ({ parent }) => parent?.from === level.from && parent.to === level.to,
    );
    this.inner = level.isLink ? undefined : (!isOnTour && left) || level.deeper;
    this.#level = level;
  }

  #go(level: ProofLevel | undefined): void {
    if (level) this.page.go({ level }, 'write');
  }
}
