import type { Figure } from '../../../draw/layout/figure.js';
import { each, fill, h, headerRow } from '../../../explorer/browser/dom.js';
import { DownloadMenu } from '../../../explorer/browser/widgets/download.js';
import { blockElement } from '../../../explorer/browser/widgets/drawing.js';
import { slotFigure } from '../report/figures/slot-figure.js';
import { cellText, type SlotTables } from '../report/figures/slot-tables.js';
import { PAXOS_WORDS, slotTables } from '../report/slot-grid.js';
import { logPart } from './log-part.js';
import type { LogSubject } from './log-subject.js';

/** Figures are laid out for print, so they are enlarged by this factor on large screens. */
const ZOOM = 1.25;

/** In less room than this, in pixels, an enlarged table would crowd out the diagram below it. */
const LARGE = { width: 600, height: 960 };

/** Shows slots by server, as a downloadable figure and as a table for screen readers. */
export class SlotView {
  readonly element = h('figure', { class: 'slot-table' });
  readonly #menu = new DownloadMenu(
    () => ({ name: `slots-${this.#step}`, figure: this.figure() }),
    'Save the table',
  );
  #step = 0;
  #width: number | undefined;

  constructor(readonly subject: LogSubject) {}

  show(step: number, room: number): void {
    const zoom = room < LARGE.width || window.innerHeight < LARGE.height ? 1 : ZOOM;
    [this.#step, this.#width] = [step, room / zoom];
    const tables = this.#tables();
    // Omit the caption, because the page already uses it as its heading.
    const bare = { ...tables, tables: [{ ...tables.tables[0]!, caption: '' }] };
    const figure = slotFigure(bare, this.#width);
    const scale = Math.min(zoom, room / figure.width);
    const table = h('div', { class: 'hidden' }, h('table', { class: 'slots' }, rowsOf(tables)));
    fill(
      this.element,
      blockElement(figure, scale, { 'aria-hidden': 'true' }),
      table,
      this.#menu.element,
    );
  }

  figure(): Figure {
    return slotFigure(this.#tables(), this.#width);
  }

  #tables(): SlotTables {
    const { title, run, steps, slotWords: words = PAXOS_WORDS } = this.subject;
    const { names = run.events.map((_, p) => `p${p}`) } = this.subject;
    const part = steps.slice(0, logPart(this.subject, this.#step).last + 1);
    return slotTables({ title, names, words, steps: part }, [this.#step]);
  }
}

function rowsOf({ words, servers, columns, tables }: SlotTables): readonly HTMLElement[] {
  const rows = tables[0]!.rows.map(({ standing, cells }, server) => [
    h('th', { scope: 'row' }, `${servers[server]} ${standing}`),
    ...cells.map((it) => h('td', { class: `${it.kind} ${it.mark ?? ''}` }, cellText(it, words))),
  ]);
  return [headerRow([words.slot, ...columns]), ...each('tr', rows)];
}
