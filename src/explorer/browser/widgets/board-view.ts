import { type Board, handleName } from '../../../draw/board/board.js';
import { boardDiagram, boardLegend } from '../../../draw/board/board-diagram.js';
import { BoardLayout } from '../../../draw/board/board-layout.js';
import { boardFigure, boardSvg } from '../../../draw/board/board-svg.js';
import { tag } from '../../../draw/board/strip-svg.js';
import type { Figure } from '../../../draw/layout/figure.js';
import { escapeXml } from '../../../support/text/escape.js';
import { fill, h, pointIn, set } from '../dom.js';
import { arrowKeys, onKeys } from '../keys.js';
import { legendItem, legendList } from './drawing.js';

/**
 * Shows a board, the interactive diagram of one execution, as large as space allows. Its handles
 * are the inputs, messages and decisions that can be clicked, and `onTouch` gets their names.
 */
export class BoardView {
  readonly element = h('div', {
    class: 'board',
    onclick: (event: MouseEvent) => this.onTouch?.(this.#nearest(event) ?? nameOf(event.target)),
    onpointermove: (event: PointerEvent) => this.#highlight(this.#nearest(event)),
    onpointerleave: () => this.#highlight(undefined),
    onkeydown: onKeys({
      ...arrowKeys((by) => {
        const buttons = this.#buttons();
        buttons[buttons.indexOf(document.activeElement as SVGElement) + by]?.focus();
      }),
      Enter: () => this.onTouch?.(nameOf(document.activeElement)),
      ' ': () => this.onTouch?.(nameOf(document.activeElement)),
    }),
  });
  readonly legend = legendList();
  #board: Board | undefined;
  #layout: BoardLayout | undefined;

  /** `onLayout` is called after each redraw, so that a neighbour can align with the lines. */
  constructor(
    readonly onTouch?: (handle: string | undefined) => void,
    readonly onLayout?: (layout: BoardLayout) => void,
  ) {
    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  /** `motion`: the handles pulse, the difference spreads round by round, or the board shakes. */
  show(board: Board, motion?: 'pulse' | 'spread' | 'shake'): void {
    this.#board = board;
    // Fill the legend first, because the board gets the remaining space.
    const diagram = boardDiagram(board, layoutOf(board, 0, 0));
    fill(this.legend, boardLegend(board, diagram).map(legendItem));
    set(this.element, 'data-motion', motion);
    this.#draw();
  }

  /** Changes only the cue, so that the handles stay as they are under the pointer. */
  showCue(cue: Board['cue']): void {
    this.#board = this.#board && { ...this.#board, cue };
    this.#drawCue();
  }

  /** The current board as a figure to download. */
  figure(title: string): Figure {
    return boardFigure(this.#board!, title);
  }

  #draw(): void {
    const { element } = this;
    if (this.#board === undefined || element.clientWidth === 0) return;
    const focused = nameOf(document.activeElement);
    this.#layout = layoutOf(this.#board, ...sizeOf(element));
    element.innerHTML = boardSvg(this.#board, this.#layout);
    this.#drawCue();
    this.onLayout?.(this.#layout);
    if (element.matches('[data-motion=spread]')) this.#delay(this.#layout);
    const buttons = this.#buttons();
    if (focused)
      (buttons.find((it) => nameOf(it) === focused) ?? buttons[0])?.focus({ preventScroll: true });
  }

  #drawCue(): void {
    const cue = this.#board?.cue;
    this.element.querySelector('.cue')?.remove();
    if (cue && this.#layout) {
      this.element.firstElementChild!.insertAdjacentHTML('beforeend', cueSvg(cue, this.#layout));
    }
  }

  /** Delays the changes in later rounds, so that the difference appears to spread. */
  #delay({ geometry }: BoardLayout): void {
    const parts = [...this.element.querySelectorAll<SVGGraphicsElement>('.sv-changed')];
    const rounds = parts.map((it) => geometry.edges.findLastIndex((x) => x < it.getBBox().x + 9));
    for (const [i, it] of parts.entries())
      it.style.setProperty('--round', `${Math.max(0, rounds[i]!)}`);
    const last = parts.length === 0 ? 0 : geometry.edges.length - 1;
    this.element.style.setProperty('--round', `${last}`);
  }

  #buttons(): readonly SVGElement[] {
    return [...this.element.querySelectorAll<SVGElement>('[data-handle]')];
  }

  #nearest(event: MouseEvent): string | undefined {
    const touch = pointIn(this.element.querySelector('svg'), event);
    const handle = this.#layout?.nearest(this.#board?.handles ?? [], touch);
    return handle && handleName(handle);
  }

  #highlight(name: string | undefined): void {
    for (const it of this.#buttons()) set(it, 'data-near', nameOf(it) === name);
    set(this.element, 'data-near', name !== undefined);
  }
}

/** A ring around a handle, with a label below it. A message is also traced from end to end. */
function cueSvg({ handle, words }: NonNullable<Board['cue']>, layout: BoardLayout): string {
  const { x, y } = layout.handlePoint(handle);
  const ends = handle.kind === 'message' ? layout.ends(handle) : [];
  const width = 8 * words.length + 10;
  return tag(
    'g',
    { class: 'cue', transform: `translate(${x} ${y})` },
    tag('polyline', { points: ends.map((it) => `${it.x - x},${it.y - y}`).join(' ') }),
    tag('circle', { r: 18 }),
    tag('rect', { x: -width / 2, y: 17, width, height: 18, rx: 9 }),
    tag('text', { y: 30.5 }, escapeXml(words)),
  );
}

function layoutOf(board: Board, width: number, height: number): BoardLayout {
  return new BoardLayout(board.comparison.model, width, height, board);
}

function nameOf(target: EventTarget | null): string | undefined {
  return (
    (target as Element | null)?.closest('[data-handle]')?.getAttribute('data-handle') ?? undefined
  );
}

/** An element's size normalised to a 16-pixel font, so that diagrams scale with the text. */
export function sizeOf(element: HTMLElement): readonly [width: number, height: number] {
  const scale = Number.parseFloat(getComputedStyle(element).fontSize) / 16;
  return [element.clientWidth / scale, element.clientHeight / scale];
}
