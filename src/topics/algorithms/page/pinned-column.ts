import { h } from '../../../explorer/browser/dom.js';

/**
 * The elements that locate each column, its minimum width, and how far it extends after those
 * elements, in the board's units. The inputs come after the names.
 */
const COLUMNS = {
  names: { selector: 'text.sv-bold', narrowest: 0, after: 42 },
  decisions: { selector: '.decided', narrowest: 56, after: 0 },
} as const;

const PADDING = 3;

type ColumnName = keyof typeof COLUMNS;

/**
 * A copy of the names and inputs, or of the decisions, in an execution's diagram (`board`). It goes
 * before or after the diagram in a scrolling frame. It lies exactly over the original, and sticks
 * to the frame's edge while the original is out of view.
 * @param stretch returns how much wider than usual the inputs are
 */
export function pinnedColumn(
  board: HTMLElement,
  name: ColumnName,
  stretch = (): number => 0,
): HTMLElement {
  const element = h('div', { class: `pinned pinned-${name}`, 'aria-hidden': 'true' });
  const update = () => {
    const svg = board.querySelector('svg');
    const isCut = board.offsetWidth > (board.parentElement?.clientWidth ?? 0);
    element.hidden = !svg || !isCut;
    element.replaceChildren(
      ...(svg && isCut ? [croppedCopy(svg, name, element.style, stretch())] : []),
    );
  };
  new MutationObserver(update).observe(board, { childList: true });
  window.addEventListener('resize', update);
  return element;
}

/** Copies the board without its handles, and sets `style` to cover the original column. */
function croppedCopy(
  svg: SVGSVGElement,
  name: ColumnName,
  style: CSSStyleDeclaration,
  stretch: number,
): Element {
  const { selector, narrowest, after } = COLUMNS[name];
  const boxes = [...svg.querySelectorAll<SVGGraphicsElement>(selector)].map((it) => it.getBBox());
  const from = Math.min(...boxes.map(({ x }) => x));
  const to = Math.max(...boxes.map(({ x, width }) => x + width)) + after + stretch;
  const width = Math.max(narrowest, to - from + 2 * PADDING);
  const left = (from + to - width) / 2;
  const { a: scale, e: offset } = svg.getCTM()!;
  const start = offset + left * scale - (name === 'names' ? 0 : svg.getBoundingClientRect().width);
  // The margins cancel the width, so that the copy does not change the board's size.
  style.width = `${width * scale}px`;
  style.marginInline = `${start}px ${-start - width * scale}px`;
  const copy = svg.cloneNode() as SVGSVGElement;
  copy.setAttribute('viewBox', `${left} 0 ${width} ${svg.viewBox.baseVal.height}`);
  copy.append(svg.querySelector('[role=img]')!.cloneNode(true));
  return copy;
}
