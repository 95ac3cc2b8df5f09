import { textbookCrashes } from '../../../proof/levels/failures-used.js';
import { failureCount } from '../../../proof/levels/level-words.js';
import { count } from '../../../support/text/count.js';
import type { TourStop } from '../../tour/stop.js';
import { TourTrail } from '../../tour/trail.js';
import { fill, h, set } from '../dom.js';
import { button } from '../widgets/controls.js';
import type { ChainContext, ChainPosition } from './panel.js';

/** Back, Next and the position on the tour. */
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
  readonly #trail: TourTrail;

  constructor(
    readonly page: ChainContext,
    readonly tour: readonly TourStop[],
  ) {
    this.#trail = new TourTrail(tour);
  }

  show({ stop, level, around }: ChainPosition): void {
    const { tour } = this;
    const trail = this.#trail;
    trail.visit({ stop, level, around });
    set(this.#back, 'aria-disabled', String(trail.back === undefined));
    set(this.#next, 'aria-disabled', String(trail.next === undefined));
    const detour = trail.hasVisitedStop ? 'from ' : 'near ';
    fill(this.#place, `${stop === undefined ? detour : ''}${trail.anchor + 1} of ${tour.length}`);
    const crashes = this.page.moves && textbookCrashes(level);
    const failures = crashes ? count(crashes, 'crash', 'crashes') : failureCount(level.last);
    const cost = [`depth ${level.path.length}`, h('br', {}), failures];
    fill(this.#cost, stop !== undefined && tour.some((it) => it.entry) ? undefined : cost);
  }

  /** Returns a function that makes Back and Next forget every later move. */
  bookmark(): () => void {
    return this.#trail.bookmark();
  }

  move(by: -1 | 1): void {
    const target = by < 0 ? this.#trail.back : this.#trail.next;
    if (target) this.page.go(target, 'write');
  }
}
