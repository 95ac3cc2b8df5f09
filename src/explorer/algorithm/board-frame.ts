import { type Board, boardMessages, type Handle, handleName } from '../../draw/board/board.js';
import type { BoardLayout } from '../../draw/board/board-layout.js';
import { BoardView } from '../browser/board-view.js';
import { h } from '../browser/dom.js';
import { pinnedColumn } from './pinned-column.js';

/**
 * A board in a frame that scrolls sideways. It keeps the current round in view, between the process
 * names and the decisions.
 */
export class BoardFrame {
  readonly element: HTMLElement;
  readonly legend: HTMLElement;
  readonly #view: BoardView;
  #board: Board | undefined;
  /** The round and the widths for which the frame was last scrolled. */
  #scrolledFor = '';

  constructor(onTouch: (handle: Handle) => void) {
    const touch = (name: string | undefined): void => {
      const handle = this.#board?.handles?.find((it) => handleName(it) === name);
      if (handle) onTouch(handle);
    };
    this.#view = new BoardView(touch, (layout) => this.#scroll(layout));
    const { element, legend } = this.#view;
    this.legend = legend;
    this.element = h(
      'section',
      { 'aria-label': 'The execution', tabindex: 0 },
      pinnedColumn(element, 'names'),
      element,
      pinnedColumn(element, 'decisions'),
    );
  }

  show(board: Board): void {
    const { n, rounds } = board.comparison.model;
    this.#board = board;
    Object.assign(this.#view.element.style, {
      minWidth: `${10 + rounds * roundWidth(board)}em`,
      height: `${3 + 4 * n}em`,
    });
    this.#view.show(board);
  }

  /** Scrolls no further than is needed to show the current round, or at least its end. */
  #scroll({ geometry }: BoardLayout): void {
    const { element } = this;
    const { round = 0 } = this.#board!;
    const state = `${round} ${element.clientWidth} ${element.scrollWidth}`;
    if (state === this.#scrolledFor) return;
    this.#scrolledFor = state;
    const { edges, width } = geometry;
    const scale = this.#view.element.clientWidth / width;
    const most = scale * (edges[Math.max(0, round - 1)]! - edges[0]!);
    const least = scale * (edges[round]! + width - edges.at(-1)!) - element.clientWidth;
    element.scrollLeft = Math.max(least, Math.min(most, element.scrollLeft));
  }
}

/** The minimum width of a round in em, which leaves room for its handles and labels. */
function roundWidth(board: Board): number {
  const { comparison, handles = [], tampering } = board;
  const usual = handles.length > 0 || tampering ? Math.max(6.5, 2 * comparison.model.n - 1.5) : 4;
  const labels = boardMessages(board).map((it) => [...(tampering?.(it)?.label ?? '')].length);
  return usual + 0.6 * (Math.max(1, ...labels) - 1);
}
