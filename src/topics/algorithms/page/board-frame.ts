import {
  type Board,
  earlyDecisionRound,
  type Handle,
  handleName,
} from '../../../draw/board/board.js';
import { EARLY_DECISION_SIZE } from '../../../draw/board/board-labels.js';
import type { BoardLayout } from '../../../draw/board/board-layout.js';
import { minimumSize } from '../../../draw/board/board-size.js';
import { stretchOf } from '../../../draw/board/value-room.js';
import { h, set } from '../../../explorer/browser/dom.js';
import { BoardView, sizeOf } from '../../../explorer/browser/widgets/board-view.js';
import { withValuesFitting } from './numbered-values.js';
import { pinnedColumn } from './pinned-column.js';

/** The width of the pinned decisions with their margin, in the board's units. */
const DECISIONS_WIDTH = 76;

/**
 * A board (the interactive diagram of an execution) in a frame that scrolls sideways. The inputs
 * and the decisions are pinned to the frame's edges, and the current round stays in view.
 */
export class BoardFrame {
  readonly element: HTMLElement;
  readonly legend: HTMLElement;
  readonly #view: BoardView;
  /** The board that was passed to `show`, and the one that is drawn in the frame's width. */
  #given: Board | undefined;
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
    // The copy of the inputs would hide their handles, so it only appears after scrolling.
    const onscroll = () => set(this.element, 'data-scrolled', this.element.scrollLeft > 0);
    const names = pinnedColumn(element, 'names', () => (this.#board ? stretchOf(this.#board) : 0));
    names.onclick = ({ clientY }) => touch(this.#inputAt(clientY));
    this.element = h(
      'section',
      { 'aria-label': 'The execution', tabindex: 0, onscroll },
      names,
      element,
      pinnedColumn(element, 'decisions'),
    );
    new ResizeObserver(() => requestAnimationFrame(() => this.#refit())).observe(this.element);
  }

  show(given: Board): void {
    const board = this.#fitting(given);
    const { width, height } = minimumSize(board);
    this.#given = given;
    this.#board = board;
    Object.assign(this.#view.element.style, {
      minWidth: `${width}em`,
      height: `${height}em`,
    });
    this.#view.show(board);
  }

  #fitting(board: Board): Board {
    const [width] = sizeOf(this.element);
    return width > 0 ? withValuesFitting(board, width) : board;
  }

  /** Redraws the board if the frame has gained or lost the room for the values' names. */
  #refit(): void {
    const given = this.#given;
    if (given && this.#fitting(given).valueLegend !== this.#board?.valueLegend) this.show(given);
  }

  /** The name of the input handle at this height of the window, even if it is scrolled away. */
  #inputAt(y: number): string | undefined {
    const distanceOf = (name: string): number => {
      const box = this.element.querySelector(`[data-handle="${name}"]`)?.getBoundingClientRect();
      return box ? Math.abs(box.top + box.height / 2 - y) : Number.POSITIVE_INFINITY;
    };
    const inputs = (this.#board?.handles ?? []).filter(({ kind }) => kind === 'input');
    return inputs.map(handleName).sort((a, b) => distanceOf(a) - distanceOf(b))[0];
  }

  /** Scrolls no further than is needed to show the current round, or its end and decisions. */
  #scroll({ geometry, stretch }: BoardLayout): void {
    const { element } = this;
    const board = this.#board!;
    const { round = 0 } = board;
    const state = `${round} ${element.clientWidth} ${element.scrollWidth}`;
    if (state === this.#scrolledFor) return;
    this.#scrolledFor = state;
    const { edges, width } = geometry;
    const scale = this.#view.element.clientWidth / width;
    const max = scale * (edges[Math.max(0, round - 1)]! - edges[0]!);
    const decides = board.comparison.processes.some((p) => earlyDecisionRound(board, p) === round);
    const end = edges[round]! + (decides ? EARLY_DECISION_SIZE : 0);
    const min = scale * (end + DECISIONS_WIDTH + stretch) - element.clientWidth;
    element.scrollLeft = Math.max(min, Math.min(max, element.scrollLeft));
  }
}
