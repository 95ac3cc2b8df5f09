import { isShown } from '../dom.js';
import { button, icon, relabel } from './controls.js';

/** What a player plays. */
interface Playable {
  /** Prepares the first step; false if there is none. */
  begin(): boolean;
  step(): void;
  /** The delay before each step, in milliseconds. */
  pause(): number;
}

/** A play button that advances step by step until it is stopped or hidden. */
export class Player {
  readonly button = button('', '', () => this.toggle());
  #timer: number | undefined;

  /** `key` follows the name in the tooltip. */
  constructor(
    readonly name: string,
    readonly played: Playable,
    readonly key = '',
  ) {
    this.stop();
  }

  toggle(): void {
    if (this.#timer !== undefined) this.stop();
    else if (this.played.begin()) {
      relabel(this.button, icon('pause'), `Pause${this.key}`);
      this.#wait();
    }
  }

  stop(): void {
    window.clearTimeout(this.#timer);
    this.#timer = undefined;
    relabel(this.button, icon('play'), this.name + this.key);
  }

  #wait(): void {
    this.#timer = window.setTimeout(() => {
      if (!isShown(this.button)) return this.stop();
      this.#wait();
      this.played.step();
    }, this.played.pause());
  }
}
