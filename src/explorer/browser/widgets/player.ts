import { isShown, set } from '../dom.js';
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
  /** A second button, for a place that is always in view. It is hidden unless the player plays. */
  readonly pauseButton = button(icon('pause'), 'Pause', () => this.stop());
  #timer: number | undefined;
  #isStepping = false;

  /** `key` follows the name in the tooltip. */
  constructor(
    readonly name: string,
    readonly played: Playable,
    readonly key = '',
  ) {
    this.stop();
  }

  get isPlaying(): boolean {
    return this.#timer !== undefined;
  }

  toggle(): void {
    if (this.isPlaying) this.stop();
    else if (this.played.begin()) {
      relabel(this.button, icon('pause'), `Pause${this.key}`);
      set(this.pauseButton, 'hidden', false);
      this.#wait();
    }
  }

  stop(): void {
    window.clearTimeout(this.#timer);
    this.#timer = undefined;
    relabel(this.button, icon('play'), this.name + this.key);
    set(this.pauseButton, 'hidden', true);
  }

  /** Call this after every move. It stops the player, unless the move was the player's own step. */
  noteMove(): void {
    if (!this.#isStepping) this.stop();
  }

  #wait(): void {
    this.#timer = window.setTimeout(() => {
      if (!isShown(this.button)) return this.stop();
      this.#wait();
      this.#isStepping = true;
      this.played.step();
      this.#isStepping = false;
    }, this.played.pause());
  }
}
