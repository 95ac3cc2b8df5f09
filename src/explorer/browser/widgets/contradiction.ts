import { h, label } from '../dom.js';

/** The end of the proof. `links` is their number with its noun. */
export function contradiction(links: string, carried = '0', required = '1'): HTMLElement {
  const side = (value: string, why: string) => h('p', {}, h('strong', {}, value), label(why));
  return h(
    'div',
    { class: 'contradiction' },
    h('h2', {}, 'Contradiction'),
    side(carried, `is carried along all ${links}`),
    h('strong', {}, '≠'),
    side(required, 'is required by validity'),
  );
}
