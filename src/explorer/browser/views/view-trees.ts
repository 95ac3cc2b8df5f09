import type { Comparison } from '../../../lower-bound/link/comparison.js';
import { type ViewNode, viewTree } from '../../views/view-tree.js';
import { fill, h, label, set } from '../dom.js';

/** A tree with more leaves than this does not fit on the screen. */
const MOST_LEAVES = 18;

/**
 * The views of a process in both executions as trees beside each other. The same part stands at the
 * same height in both.
 */
export class ViewTrees {
  readonly #trees = h('div', { class: 'view-trees beside' });
  readonly element = h('section', {}, this.#trees, h('p', { class: 'notes' }, EXPLANATION));

  show(comparison: Comparison, process: number): void {
    const tree = viewTree(comparison, process, MOST_LEAVES);
    // Among many processes not even the first branches fit.
    set(this.element, 'hidden', tree.isFolded);
    const sides = (['first', 'second'] as const).map((side) =>
      h(
        'figure',
        {},
        h('figcaption', {}, ...label(`p${process} in the ${side} execution`)),
        h('ul', {}, nodeElement(tree, side)),
      ),
    );
    fill(this.#trees, ...sides);
  }
}

const EXPLANATION =
  'On the left stands the process after its last round. To the right of each process stands what ' +
  'it knows it from: itself and those that it hears, one round earlier, down to the inputs.';

function nodeElement(node: ViewNode, side: 'first' | 'second'): HTMLElement {
  const { process, inputs, parts, differs, isFolded } = node;
  const isAbsent = node.side !== 'both' && node.side !== side;
  const isNews = differs || node.side === side;
  const value = inputs?.[side === 'first' ? 0 : 1];
  const words = [
    ...label(`p${process}`),
    value === undefined ? undefined : h('b', {}, String(value)),
    isFolded ? ' …' : undefined,
    isAbsent ? h('span', { class: 'hidden' }, ' is not heard') : undefined,
  ];
  const kind = isAbsent ? 'absent' : isNews ? 'news' : 'same';
  return h(
    'li',
    { class: kind },
    h('span', { class: 'node' }, ...words),
    parts.length === 0
      ? undefined
      : h(
          'ul',
          { 'aria-hidden': isAbsent ? 'true' : undefined },
          ...parts.map((part) => nodeElement(part, side)),
        ),
  );
}
