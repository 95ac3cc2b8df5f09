import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { crashRound, lossAt, type MessageSlot } from '../../lower-bound/failures/delivery.js';
import { failuresOf } from '../../lower-bound/failures/failure-kinds.js';
import { faultyIn } from '../../lower-bound/failures/omissions.js';
import type { TracedRound } from '../../refute/simulator/trace.js';
import { messageTexts } from '../../report/refute/trace.js';
import { textButton } from '../browser/controls.js';
import { type Child, fill, h, headRow } from '../browser/dom.js';
import type { ByzantineControls } from './byzantine-controls.js';
import { withCrash, withMessageToggled, withNextInput, withRevived } from './edits.js';

const HEADS = ['Process', 'Sends', 'Receives', 'New state', 'Decides'];

/** Shows what each process does in one round. Expanded values stay expanded in the next round. */
export class RoundTable {
  readonly #body = h('tbody');
  readonly #opened = new Set<string>();
  readonly #heads: readonly string[];
  readonly element: HTMLElement;

  constructor(
    readonly model: Model,
    readonly onEdit: (execution: Execution) => void,
    readonly byzantine?: ByzantineControls,
  ) {
    this.#heads = [...HEADS, ...(byzantine ? [] : ['Reaches']), 'Change'];
    this.element = h('table', {}, h('thead', {}, headRow(this.#heads)), this.#body);
  }

  show(run: Execution, { round, steps }: TracedRound): void {
    const focused = document.activeElement?.id;
    const rows = run.inputs.map((_, p) => {
      const {
        sends = [],
        receives = [],
        state,
        decides,
      } = steps.find(({ process }) => process === p) ?? {};
      const crash = crashRound(run, p);
      const receivers = [...run.inputs.keys()].filter(
        (to) => round < crashRound(run, to) && sends.some(({ peers }) => peers.includes(to)),
      );
      const cells = [
        messageTexts(sends, this.model.n),
        messageTexts(receives, this.model.n),
        [state ?? (crash <= round ? `crashed in round ${crash}` : '')],
        [decides ?? ''],
      ].map((texts, column) =>
        texts.filter(Boolean).map((text, i) => this.#value(text, `${p} ${column} ${i}`)),
      );
      const deliveries = receivers.map((to) => this.#delivery(run, { from: p, to, round }));
      const controls = [...(this.byzantine ? [] : [deliveries]), this.#change(run, p, round)];
      const all = [...cells, ...controls].map((it, i) =>
        h('td', { 'data-head': this.#heads[i + 1] }, it),
      );
      return h('tr', {}, h('th', { scope: 'row' }, `p${p}`), all);
    });
    fill(this.#body, rows);
    if (focused) document.getElementById(focused)?.focus();
  }

  #value(text: string, key: string): HTMLElement {
    if (text.length <= 60 && !text.includes('\n')) return h('code', {}, text);
    const ontoggle = () => (details.open ? this.#opened.add(key) : this.#opened.delete(key));
    const brief = h('summary', {}, `${text.replace(/\s+/g, ' ').slice(0, 40)}…`);
    const details: HTMLDetailsElement = h(
      'details',
      { open: this.#opened.has(key), ontoggle },
      brief,
      h('code', {}, text),
    );
    return details;
  }

  /** With many processes, this button is easier to click than the message on the board. */
  #delivery(run: Execution, slot: MessageSlot): HTMLElement {
    const { from, to } = slot;
    return textButton(`p${to}`, () => this.onEdit(withMessageToggled(run, slot, this.model)), {
      id: `reach-${from}-${to}`,
      'aria-label': `p${from} reaches p${to}`,
      'aria-pressed': String(!lossAt(run, slot)),
    });
  }

  #change(run: Execution, p: number, round: number): Child {
    const offer = (words: string, next: Execution) =>
      textButton(words, () => this.onEdit(next), { id: `change-${p}` });
    const other = withNextInput(run, p, this.model);
    if (round === 0) return offer(`Give p${p} input ${other.inputs[p]}`, other);
    const { byzantine } = this;
    if (byzantine)
      return faultyIn(run).has(p)
        ? byzantine.slotsOf(p, round).map((it) => byzantine.menu(it))
        : [];
    if (failuresOf(this.model).mostFailing(this.model) === 0) return undefined;
    return crashRound(run, p) <= round
      ? offer(`Revive p${p}`, withRevived(run, p, this.model))
      : offer(`Crash p${p}`, withCrash(withRevived(run, p, this.model), p, round));
  }
}
