import { type Child, fill, h, headerRow } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import { crashRound, lossAt, type MessageSlot } from '../../../model/failures/delivery.js';
import {
  withCrash,
  withMessageToggled,
  withNextInput,
  withRevived,
} from '../../../model/failures/edits.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { type Names, processName, valueName } from '../../../support/text/names.js';
import { shortened } from '../../../support/text/shortened.js';
import type { TracedMessage, TracedRound } from '../engine/runtime/simulator/trace.js';
import { messageTexts } from '../report/refute/trace.js';
import type { ByzantineControls } from './byzantine-controls.js';

const HEADERS = ['Process', 'Sends', 'Receives', 'New state', 'Decides'];

const MARK = '←';

/** A message, state or decision, and whether it led to the violation. */
interface TableEntry {
  readonly text: string | undefined;
  readonly isMarked: boolean | undefined;
}

/** Shows what each process does in one round. Expanded values stay expanded in the next round. */
export class RoundTable {
  readonly #body = h('tbody');
  readonly #opened = new Set<string>();
  readonly #headers: readonly string[];
  readonly element: HTMLElement;
  readonly legend = h('p', { class: 'how' }, `${MARK} marks what led to the violation.`);

  /** Without `onEdit`, the table has no controls. */
  constructor(
    readonly model: Model,
    readonly names: Names,
    readonly onEdit: ((execution: Execution) => void) | undefined,
    readonly byzantine?: ByzantineControls,
  ) {
    const controls = byzantine ? ['Change'] : ['Reaches', 'Change'];
    this.#headers = [...HEADERS, ...(onEdit ? controls : [])];
    this.element = h('table', {}, h('thead', {}, headerRow(this.#headers)), this.#body);
    this.legend.hidden = true;
  }

  show(run: Execution, { round, steps }: TracedRound, processes: readonly number[]): void {
    const focused = document.activeElement?.id;
    const rows = processes.map((p) => {
      const step = steps.find(({ process }) => process === p);
      const { sends = [], receives = [], state, decides, marks } = step ?? {};
      const crash = crashRound(run, p);
      const crashed = crash <= round ? `crashed in round ${crash}` : undefined;
      const cells = [
        messageEntries(sends, marks?.sends ?? [], this.model.n, this.names),
        messageEntries(receives, marks?.receives ?? [], this.model.n, this.names),
        [{ text: state ?? crashed, isMarked: marks?.state }],
        [{ text: decides, isMarked: marks?.decides }],
      ].map((entries, column) => entries.map((it, i) => this.#entry(it, `${p} ${column} ${i}`)));
      const controls = this.onEdit ? this.#controls(run, p, round, sends) : [];
      const all = [...cells, ...controls].map((it, i) =>
        h('td', { 'data-head': this.#headers[i + 1] }, it),
      );
      return h('tr', {}, h('th', { scope: 'row' }, processName(this.names, p)), all);
    });
    fill(this.#body, rows);
    this.legend.hidden = steps.every(({ marks }) => marks === undefined);
    if (focused) document.getElementById(focused)?.focus();
  }

  #entry({ text, isMarked }: TableEntry, key: string): Child {
    if (!text) return undefined;
    const value = this.#value(text, key);
    return isMarked ? h('div', { class: 'marked' }, value, MARK) : value;
  }

  #controls(
    run: Execution,
    from: number,
    round: number,
    sends: readonly TracedMessage[],
  ): readonly Child[] {
    const change = this.#change(run, from, round);
    if (this.byzantine) return [change];
    const receivers = [...run.inputs.keys()].filter(
      (to) => round < crashRound(run, to) && sends.some(({ peers }) => peers.includes(to)),
    );
    return [receivers.map((to) => this.#delivery(run, { from, to, round })), change];
  }

  #value(text: string, key: string): HTMLElement {
    if (text.length <= 60 && !text.includes('\n')) return h('code', {}, text);
    const ontoggle = () => (details.open ? this.#opened.add(key) : this.#opened.delete(key));
    const brief = h('summary', {}, shortened(text, 41));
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
    const [sender, receiver] = [processName(this.names, from), processName(this.names, to)];
    return textButton(receiver, () => this.onEdit?.(withMessageToggled(run, slot, this.model)), {
      id: `reach-${from}-${to}`,
      'aria-label': `${sender} reaches ${receiver}`,
      'aria-pressed': String(!lossAt(run, slot)),
    });
  }

  #change(run: Execution, p: number, round: number): Child {
    const offer = (words: string, next: Execution) =>
      textButton(words, () => this.onEdit?.(next), { id: `change-${p}` });
    const name = processName(this.names, p);
    const other = withNextInput(run, p, this.model);
    const input = valueName(this.names, other.inputs[p]!);
    if (round === 0) return offer(`Give ${name} input ${input}`, other);
    const { byzantine } = this;
    if (byzantine)
      return faultyIn(run).has(p)
        ? byzantine.slotsOf(p, round).map((it) => byzantine.menu(it))
        : [];
    if (failuresOf(this.model).mostFailing(this.model) === 0) return undefined;
    return crashRound(run, p) <= round
      ? offer(`Revive ${name}`, withRevived(run, p, this.model))
      : offer(`Crash ${name}`, withCrash(withRevived(run, p, this.model), p, round));
  }
}

/** Lists the messages of the `marked` peers first, including those that are missing. */
function messageEntries(
  all: readonly TracedMessage[],
  marked: readonly number[],
  n: number,
  names: Names,
): readonly TableEntry[] {
  const missing = marked.filter((p) => !all.some(({ peers }) => peers.includes(p)));
  return [true, false].flatMap((isMarked) => {
    const messages = [...all, { message: '(missing)', peers: missing }]
      .map((it) => ({ ...it, peers: it.peers.filter((p) => marked.includes(p) === isMarked) }))
      .filter(({ peers }) => peers.length > 0);
    return messageTexts(messages, n, names).map((text) => ({ text, isMarked }));
  });
}
