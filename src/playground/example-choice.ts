import { h } from '../explorer/browser/dom.js';
import { CHOSEN } from './starts.js';

/** The list of examples. `chosen` gets the name of a scenario. */
export function exampleChoice(chosen: (name: string) => void): HTMLSelectElement {
  const onchange = (): void => {
    chosen(list.value);
    list.value = '';
  };
  const list = h(
    'select',
    { 'aria-label': 'Examples', onchange },
    h('option', { value: '' }, 'More examples …'),
    CHOSEN.map(({ example, title }) => h('option', { value: example }, title)),
  );
  return list;
}
