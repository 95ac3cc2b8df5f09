import type { BoardLayout } from '../../../draw/board/board-layout.js';
import type { LoneBoard } from '../../lesson/pair.js';
import { BoardView } from '../board-view.js';
import { fill, h, set } from '../dom.js';

/** A single execution, which is uncovered from left to right. */
export class LoneView {
  readonly #board: BoardView;
  readonly #caption = h('figcaption');
  readonly element: HTMLElement;
  readonly legend: HTMLElement;

  /** `onTouch` gets undefined for a touch that misses the handles. */
  constructor(onTouch: (handle: string | undefined) => void) {
    this.#board = new BoardView(onTouch, (layout) => this.#measure(layout));
    const figure = h('figure', { class: 'current' }, this.#caption, this.#board.element);
    this.element = h('div', { class: 'both lone', 'data-playable': true }, figure);
    this.legend = h('div', { class: 'keys' }, this.#board.legend);
  }

  show(lone: LoneBoard, motion?: Parameters<BoardView['show']>[1]): void {
    fill(this.#caption, lone.caption);
    set(this.element, 'data-up-to', lone.upTo);
    set(this.element, 'data-alarming', lone.isAlarming);
    this.#board.show(lone.board, motion);
  }

  /** Tells the style sheet where the inputs and the messages end. */
  #measure({ geometry }: BoardLayout): void {
    const ends = { inputs: geometry.value(0).x + 20, messages: geometry.end + 2 };
    for (const [name, pixels] of Object.entries(ends))
      this.element.style.setProperty(`--${name}`, `${pixels / 16}em`);
  }
}
