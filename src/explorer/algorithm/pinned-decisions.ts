import { h } from '../browser/dom.js';

/** The column's minimum width, which fits its heading, and its padding, in the board's units. */
const [NARROWEST, PADDING] = [56, 3];

/**
 * A copy of a board's decision column, to be placed after the board in a scrolling frame. It lies
 * exactly over the original, and sticks to the frame's edge while the original is out of view.
 */
export function pinnedDecisions(board: HTMLElement): HTMLElement {
  const element = h('div', { class: 'pinned', 'aria-hidden': 'true' });
  const update = () => {
    const svg = board.querySelector('svg');
    const isCut = board.offsetWidth > (board.parentElement?.clientWidth ?? 0);
    element.hidden = !svg || !isCut;
    element.replaceChildren(...(svg && isCut ? [croppedCopy(svg, element.style)] : []));
  };
  new MutationObserver(update).observe(board, { childList: true });
  window.addEventListener('resize', update);
  return element;
}

/** Copies the board without its handles, and sets `style` to cover the original column. */
function croppedCopy(svg: SVGSVGElement, style: CSSStyleDeclaration): Element {
  const boxes = [...svg.querySelectorAll<SVGGElement>('.decided')].map((it) => it.getBBox());
  const from = Math.min(...boxes.map(({ x }) => x));
  const to = Math.max(...boxes.map(({ x, width }) => x + width));
  const width = Math.max(NARROWEST, to - from + 2 * PADDING);
  const left = (from + to - width) / 2;
  const { a: scale, e: offset } = svg.getCTM()!;
  const overlap = svg.getBoundingClientRect().width - offset - left * scale;
  // The margins cancel the width, so that the copy does not change the board's size.
  style.width = `${width * scale}px`;
  style.marginInline = `${-overlap}px ${overlap - width * scale}px`;
  const copy = svg.cloneNode() as SVGSVGElement;
  copy.setAttribute('viewBox', `${left} 0 ${width} ${svg.viewBox.baseVal.height}`);
  copy.append(svg.querySelector('[role=img]')!.cloneNode(true));
  return copy;
}
