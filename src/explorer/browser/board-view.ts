import { type Board, handleName } from '../../draw/board/board.js';
import { BoardLayout } from '../../draw/board/board-layout.js';
import { boardSvg } from '../../draw/board/board-svg.js';
import { boardLegend } from '../../draw/board/legend.js';
import { h, set } from './dom.js';

const ARROWS: Readonly<Record<string, number>> = { ArrowLeft: -1, ArrowRight: 1 };

/** A board that fills its room, and its legend. It reports the names of touched handles. */
export class BoardView {
  readonly element = h('div', {
    class: 'board',
    onclick: (event: MouseEvent) => this.onTouch?.(this.#nearest(event) ?? nameOf(event.target)),
    onpointermove: (event: PointerEvent) => this.#light(this.#nearest(event)),
    onpointerleave: () => this.#light(undefined),
    onkeydown: (event: KeyboardEvent) => {
      const name = nameOf(event.target);
      const by = ARROWS[event.key];
      if (by) {
        const buttons = this.#buttons();
        buttons[buttons.findIndex((it) => nameOf(it) === name) + by]?.focus();
      } else if (event.key === 'Enter' || event.key === ' ') this.onTouch?.(name);
      else return;
      event.preventDefault();
    },
  });
  readonly legend = h('ul', { class: 'board-legend', 'aria-label': 'Legend' });
  #board: Board | undefined;
  #layout: BoardLayout | undefined;

  constructor(readonly onTouch?: (handle: string | undefined) => void) {
    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  /** `motion`: the handles pulse, the difference spreads round by round, or the board shakes. */
  show(board: Board, motion?: 'pulse' | 'spread' | 'shake'): void {
    this.#board = board;
    this.legend.innerHTML = boardLegend(board);
    set(this.element, 'data-motion', motion);
    this.#draw();
  }

  #draw(): void {
    const { element } = this;
    if (this.#board === undefined || element.clientWidth === 0) return;
    const focused = nameOf(document.activeElement);
    this.#layout = new BoardLayout(this.#board.comparison.model, ...roomIn(element));
    element.innerHTML = boardSvg(this.#board, this.#layout);
    const buttons = this.#buttons();
    if (focused)
      (buttons.find((it) => nameOf(it) === focused) ?? buttons[0])?.focus({ preventScroll: true });
  }

  #buttons(): readonly SVGElement[] {
    return [...this.element.querySelectorAll<SVGElement>('[data-handle]')];
  }

  #nearest({ clientX, clientY }: MouseEvent): string | undefined {
    const matrix = this.element.querySelector('svg')?.getScreenCTM()?.inverse();
    const { x, y } = new DOMPoint(clientX, clientY).matrixTransform(matrix);
    const handle = this.#layout?.nearest(this.#board?.handles ?? [], [x, y]);
    return handle && handleName(handle);
  }

  #light(name: string | undefined): void {
    for (const it of this.#buttons()) set(it, 'data-near', nameOf(it) === name);
    set(this.element, 'data-near', name !== undefined);
  }
}

function nameOf(target: EventTarget | null): string | undefined {
  return (
    (target as Element | null)?.closest('[data-handle]')?.getAttribute('data-handle') ?? undefined
  );
}

/** The room in an element at a font of 16 pixels: a picture grows with the text around it. */
export function roomIn(element: HTMLElement): readonly [width: number, height: number] {
  const scale = Number.parseFloat(getComputedStyle(element).fontSize) / 16;
  return [element.clientWidth / scale, element.clientHeight / scale];
}
