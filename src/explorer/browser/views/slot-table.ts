import type { SlotState } from '../../../present/replication/slot-state.js';
import type { RunStep } from '../../subject/subject.js';
import { logPart } from '../../views/log-part.js';
import { type SlotCell, SlotGrid } from '../../views/slot-grid.js';
import { fill, h, label } from '../dom.js';

const MEANINGS: Readonly<Record<SlotState['kind'], string>> = {
  unknown: 'knows nothing',
  accepted: 'has accepted it with this ballot',
  chosen: 'knows that it is chosen',
  executed: 'has executed it',
};

/** Slots by servers: what each server knows of each slot, in colours. */
export class SlotTable {
  readonly #table = h('table', { class: 'slots' });
  readonly element = h(
    'figure',
    { class: 'slot-table' },
    h('div', { class: 'scroll', tabindex: 0, role: 'region', 'aria-label': TITLE }, this.#table),
    legend(),
  );
  /** The slots of the part that is shown, by the last step of it. */
  #part: { readonly last: number; readonly grid: SlotGrid } | undefined;

  constructor(readonly steps: readonly RunStep[]) {}

  #gridAt(step: number): SlotGrid {
    const { last } = logPart(this.steps, step);
    if (this.#part?.last !== last)
      this.#part = { last, grid: new SlotGrid(this.steps.slice(0, last + 1)) };
    return this.#part.grid;
  }

  show(step: number): void {
    const grid = this.#gridAt(step);
    const { slots, earlier } = grid;
    const standings = this.steps[step]!.standings ?? this.steps[0]!.standings ?? [];
    const rows = grid
      .at(step)
      .map(({ cells, hasExecutedEarlier }, server) =>
        h(
          'tr',
          {},
          h('th', { scope: 'row' }, ...label(`p${server}`), h('small', {}, standings[server])),
          earlier.length === 0 ? undefined : earlierCell(hasExecutedEarlier),
          ...cells.map(cellElement),
        ),
      );
    const heads = [...rangeNames(earlier), ...slots.map(String)];
    fill(
      this.#table,
      h('caption', { class: 'hidden' }, TITLE),
      h('thead', {}, h('tr', {}, ...['slot', ...heads].map((it) => h('th', { scope: 'col' }, it)))),
      h('tbody', {}, ...rows),
    );
  }
}

function rangeNames(slots: readonly number[]): readonly string[] {
  if (slots.length < 2) return slots.map(String);
  return [`${slots[0]}–${slots.at(-1)}`];
}

function earlierCell(isExecuted: boolean): HTMLElement {
  return h('td', { class: isExecuted ? 'executed' : 'unknown' }, isExecuted ? '✓' : '…');
}

const TITLE = 'What each server knows of each slot';

function cellElement({ state, isNew }: SlotCell): HTMLElement {
  const kind = isNew ? `${state.kind} new` : state.kind;
  const words = h('span', { class: 'hidden' }, ` ${MEANINGS[state.kind]}`);
  if (state.kind === 'unknown') return h('td', { class: kind }, words);
  const sign = state.kind === 'executed' ? ' ✓' : '';
  const ballot = state.kind === 'accepted' ? h('small', {}, `ballot ${state.ballot}`) : undefined;
  return h('td', { class: kind }, state.value, sign, ballot, words);
}

function legend(): HTMLElement {
  const keys = Object.entries(MEANINGS).map(([kind, words]) =>
    h('span', {}, h('span', { class: `swatch ${kind}` }), words),
  );
  return h('figcaption', { class: 'notes' }, 'The server ', ...keys);
}
