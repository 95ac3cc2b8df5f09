import type { Keys } from '../keys.js';
import type { ChainPosition } from './panel.js';

type Scroll = readonly [direction: -1 | 1, unit: 'line' | 'page' | 'all'];

const SCROLLING_KEYS: Readonly<Record<string, Scroll>> = {
  ArrowUp: [-1, 'line'],
  ArrowDown: [1, 'line'],
  PageUp: [-1, 'page'],
  PageDown: [1, 'page'],
  ' ': [1, 'page'],
  Home: [-1, 'all'],
  End: [1, 'all'],
};

/** The distance that an arrow key scrolls, in pixels. */
const LINE = 40;

/** This many pixels at either end of the stage are only its padding. */
const PADDING = 16;

/**
 * Scrolls the stage, which is the pane with the text and the diagrams. In a wide window the pane
 * itself scrolls, and in a narrow one the page does.
 */
export class StageScroller {
  /** How far the reader had scrolled each position that they left since the tour's last stop. */
  readonly #offsets = new Map<string, number>();

  constructor(
    readonly stage: HTMLElement,
    readonly bar: HTMLElement,
  ) {}

  /**
   * Calls `show`, and scrolls to where the reader left the position. A new one starts at its top,
   * but the hidden steps of a row open in place.
   */
  move(from: ChainPosition, to: ChainPosition, show: () => void): void {
    const left = this.#scrolled.scrollTop;
    const opensSteps = to.around !== undefined && to.level === from.level;
    const offset = this.#offsets.get(keyOf(to)) ?? (opensSteps ? left : 0);
    if (to.stop === undefined || to.around !== undefined) this.#offsets.set(keyOf(from), left);
    else this.#offsets.clear();

    this.#scrolled.scrollTop = 0;
    show();
    this.#scrolled.scrollTop = offset;
  }

  /** The keys that scroll. Once there is no more to see, each does what it does in `moves`. */
  keysBefore(moves: Keys): Keys {
    const actions = Object.entries(SCROLLING_KEYS).map(([key, scroll]) => {
      const act = (event: KeyboardEvent): void => {
        // A key that is held down to scroll must not go on to leave the stop.
        const isHeld = event.repeat && this.stage.scrollHeight > this.#height + PADDING;
        if (!this.#scroll(scroll) && !isHeld) moves[key]?.(event);
      };
      return [key, act];
    });
    return Object.fromEntries(actions);
  }

  /** Scrolls by a page. Returns false if nothing is hidden in that direction. */
  scrollPage(direction: -1 | 1): boolean {
    return this.#scroll([direction, 'page']);
  }

  /** Returns false if nothing is hidden in that direction. */
  #scroll([direction, unit]: Scroll): boolean {
    const hidden = direction < 0 ? this.#scrolled.scrollTop : this.#hiddenBelow;
    if (hidden <= PADDING) return false;

    const distance = { line: LINE, page: Math.max(LINE, this.#height - LINE), all: hidden }[unit];
    this.#scrolled.scrollBy(0, direction * distance);
    return true;
  }

  get #scrolled(): Element {
    const isPane = getComputedStyle(this.stage).overflowY === 'auto';
    return isPane ? this.stage : document.documentElement;
  }

  /** The height of the part of the window in which the stage can be seen. */
  get #height(): number {
    const top = Math.max(0, this.stage.getBoundingClientRect().top);
    return this.bar.getBoundingClientRect().top - top;
  }

  /** The height of the part of the stage that is below the position bar. */
  get #hiddenBelow(): number {
    const { stage, bar } = this;
    const end = stage.getBoundingClientRect().top + stage.scrollHeight - stage.scrollTop;
    return end - bar.getBoundingClientRect().top;
  }
}

function keyOf({ stop, level, around }: ChainPosition): string {
  return [stop, level.from, level.to, around].join();
}
