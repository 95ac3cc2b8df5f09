import { textbookCrashes } from '../../../proof/levels/failures-used.js';
import { failureCount } from '../../../proof/levels/level-words.js';
import { count } from '../../../support/text/count.js';
import { nearestStop } from '../../tour/find-stop.js';
import type { TourStop } from '../../tour/stop.js';
import { fill, h, set } from '../dom.js';
import { button } from '../widgets/controls.js';
import type { ChainContext, ChainPosition } from './panel.js';

/**
 * Back, Next and the position on the tour. Off the tour, Back returns to the stop at which the
 * reader left it, and Next continues after that stop. A reader who arrived by a URL has left no
 * stop, so the nearest one is used.
 */
export class TourControls {
  readonly #back = button('← Back', 'Back (←)', () => this.move(-1));
  readonly #next = button('Next →', 'Next (→)', () => this.move(1));
  readonly #place = h('span', { class: 'place' });
  /** A narrow window has no room for the map, which shows the depth and the crashes too. */
  readonly #cost = h('span', { class: 'cost minor' });
  readonly elements = [
    h('span', { class: 'group moves' }, this.#back, this.#next),
    this.#place,
    this.#cost,
  ];
  #targets: Readonly<Record<-1 | 1, number>> = { [-1]: 0, 1: 0 };
  #lastVisited: number | undefined;

  constructor(
    readonly page: ChainContext,
    readonly tour: readonly TourStop[],
  ) {}

  show({ stop, level }: ChainPosition): void {
    const { tour } = this;
    this.#lastVisited = stop ?? this.#lastVisited;
    const near = this.#lastVisited ?? nearestStop(tour, level);
    this.#targets = { [-1]: stop === undefined ? near : near - 1, 1: near + 1 };
    set(this.#back, 'aria-disabled', String(stop === 0));
    set(this.#next, 'aria-disabled', String(near === tour.length - 1));
    const detour = this.#lastVisited === undefined ? 'near ' : 'from ';
    fill(this.#place, `${stop === undefined ? detour : ''}${near + 1} of ${tour.length}`);
    const crashes = this.page.moves && textbookCrashes(level);
    const failures = crashes ? count(crashes, 'crash', 'crashes') : failureCount(level.last);
    const cost = [`depth ${level.path.length}`, h('br', {}), failures];
    fill(this.#cost, stop !== undefined && tour.some((it) => it.entry) ? undefined : cost);
  }

  move(by: -1 | 1): void {
    const stop = this.#targets[by];
    if (this.tour[stop] === undefined) return;
    this.page.go({ level: this.tour[stop].level, stop }, 'write');
  }
}
