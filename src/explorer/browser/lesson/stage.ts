import { type ChainStrip, STRIP_KEY, stripSvg } from '../../../draw/board/strip-svg.js';
import { h } from '../dom.js';
import { sizeOf } from '../widgets/board-view.js';

/**
 * What a scene, which is one screen of the lesson, puts on the page, and what the keys do in it.
 */
export interface SceneView {
  readonly content: readonly HTMLElement[];
  readonly buttons: readonly HTMLElement[];
  /** The link that leads out of the lesson. */
  readonly exit?: HTMLElement;
  /** Called once the content is on the page. */
  open(): void;
  /** Shows and saves the state to which these actions lead. */
  play?(actions: readonly string[]): void;
  /** Performs the next step for the reader. */
  showMe?(): void;
  undo?(): void;
}

/** What the page does for a scene. */
export interface LessonStage {
  /** Shows an instruction or a reply to the reader. `isDone` marks the scene as solved. */
  say(words: string, isDone: boolean): void;
  /** Saves the strings from which the scene can restore its state, such as the reader's moves. */
  saveProgress(actions: readonly string[]): void;
  /** Starts a new attempt at the scene. */
  restart(): void;
  /** Runs `next` after `pause` milliseconds, unless `say` is called or the reader leaves first. */
  later(next: () => void, pause: number): void;
}

/** An overview of a whole chain, with a column per execution, that is as wide as the page. */
export class StripView {
  readonly element = h('div', { class: 'chain-strip' });
  #strip: ChainStrip | undefined;

  constructor(readonly row = 17) {
    new ResizeObserver(() => requestAnimationFrame(() => this.show(this.#strip))).observe(
      this.element,
    );
  }

  show(strip: ChainStrip | undefined): void {
    this.#strip = strip;
    if (strip === undefined || this.element.clientWidth === 0) return;
    this.element.innerHTML = stripSvg(strip, sizeOf(this.element)[0], this.row);
    this.element.append(h('p', {}, STRIP_KEY));
  }
}
