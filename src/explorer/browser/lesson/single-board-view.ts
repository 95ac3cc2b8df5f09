import type { SingleBoard } from '../../lesson/pair.js';
import { BoardView } from '../board-view.js';
import { fill, h, set } from '../dom.js';

/** A single execution with its caption. */
export class SingleBoardView {
  readonly #board: BoardView;
  readonly #caption = h('figcaption');
  readonly element: HTMLElement;
  readonly legend: HTMLElement;

  /** `onTouch` gets the name of the tapped input, message or decision, or undefined for a miss. */
  constructor(onTouch: (handle: string | undefined) => void) {
    this.#board = new BoardView(onTouch);
    const figure = h('figure', { class: 'current' }, this.#caption, this.#board.element);
    this.element = h('div', { class: 'both lone', 'data-playable': true }, figure);
    this.legend = h('div', { class: 'keys' }, this.#board.legend);
  }

  show(lone: SingleBoard, motion?: Parameters<BoardView['show']>[1]): void {
    fill(this.#caption, lone.caption);
    set(this.element, 'data-outcome', lone.outcome);
    this.#board.show(lone.board, motion);
  }
}
