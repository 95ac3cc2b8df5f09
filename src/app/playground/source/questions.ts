import { type Child, each, h, headerRow } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { BOUNDS, PROBLEMS } from '../bounds-table.js';
import type { Tab } from '../tabs.js';

/** A tab's ready-made command lines, as buttons whose value is the line. */
export function questionButtons({ id, questions = [] }: Tab, ask: (line: string) => void): Child {
  const button = (content: Child, line: string): HTMLElement =>
    textButton(content, () => ask(line), { value: line });
  if (id !== 'bounds') {
    const all = questions.map(({ title, line }) =>
      button([title, h('small', {}, h('code', {}, line))], line),
    );
    return h('ul', {}, each('li', all));
  }
  const rows = BOUNDS.map(({ title, cells }) =>
    h(
      'tr',
      {},
      h('th', { scope: 'row' }, title),
      cells.map((it) => h('td', {}, it ? button(it.title, it.line) : 'not defined')),
    ),
  );
  const head = headerRow(['Rounds for', ...PROBLEMS.map(({ title }) => title)]);
  return h('table', {}, h('thead', {}, head), h('tbody', {}, rows));
}
