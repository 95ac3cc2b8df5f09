import type { Figure } from '../../../draw/figure.js';
import { slotFigure } from '../../../draw/slots/slot-figure.js';
import { cellWords, type SlotTables } from '../../../draw/slots/slot-tables.js';
import { elements } from '../../../draw/svg.js';
import { PAXOS_WORDS, slotTables } from '../../../present/replication/slot-grid.js';
import type { AnnotatedRun } from '../../subject/subject.js';
import { logPart } from '../../views/log-part.js';
import { fill, h, set, svgElement } from '../dom.js';
import { downloadMenu } from '../download.js';

/** A figure is laid out for print. On a wide screen it is this much larger. */
const ZOOM = 1.25;

/** Slots by servers: the figure that can be saved, and a table for screen readers. */
export class SlotView {
  readonly #picture = svgElement('svg', { 'aria-hidden': 'true' });
  readonly #table = h('table', { class: 'slots' });
  readonly element = h(
    'figure',
    { class: 'slot-table' },
    this.#picture,
    h('div', { class: 'hidden' }, this.#table),
  );
  #step = 0;
  #width: number | undefined;

  constructor(readonly subject: AnnotatedRun) {
    const menu = downloadMenu(() => ({ name: `slots-${this.#step}`, figure: () => this.figure() }));
    menu.querySelector('summary')!.textContent = 'Save the table';
    this.element.append(menu);
  }

  show(step: number, room: number): void {
    const zoom = room < 600 ? 1 : ZOOM;
    [this.#step, this.#width] = [step, room / zoom];
    const tables = this.#tables();
    // The page has the caption as its heading.
    const bare = { ...tables, tables: [{ ...tables.tables[0]!, caption: '' }] };
    const { width, height, items } = slotFigure(bare, this.#width);
    set(this.#picture, 'viewBox', `0 0 ${width} ${height}`);
    set(this.#picture, 'width', Math.min(room, width * zoom));
    this.#picture.innerHTML = elements(items);
    fill(this.#table, ...rowsOf(tables));
  }

  figure(): Figure {
    return slotFigure(this.#tables(), this.#width);
  }

  #tables(): SlotTables {
    const { title, run, steps, slotWords: words = PAXOS_WORDS } = this.subject;
    const { names = run.events.map((_, p) => `p${p}`) } = this.subject;
    const part = steps.slice(0, logPart(steps, this.#step).last + 1);
    return slotTables({ title, names, words, steps: part }, [this.#step]);
  }
}

function rowsOf({ words, servers, columns, tables }: SlotTables): readonly HTMLElement[] {
  const heads = [words.slot, ...columns].map((it) => h('th', { scope: 'col' }, it));
  const rows = tables[0]!.rows.map(({ standing, cells }, server) => [
    h('th', { scope: 'row' }, `${servers[server]} ${standing}`),
    ...cells.map((it) => h('td', { class: `${it.kind} ${it.mark ?? ''}` }, cellWords(it, words))),
  ]);
  return [heads, ...rows].map((cells) => h('tr', {}, ...cells));
}
