import { h, set } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { Model } from '../../../kernel/model/model.js';
import type { MessageSlot } from '../../../model/failures/delivery.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { NO_MESSAGE } from '../../../model/notation/forgery-notation.js';
import { type Names, processName } from '../../../support/text/names.js';
import { shortened } from '../../../support/text/shortened.js';
import {
  choiceAt,
  choicesFor,
  type ForgeryChoice,
  nextChoice,
  withByzantineToggled,
  withChoice,
} from './forgeries.js';
import type { MessageLabels, MessageTable } from './messages.js';
import type { RunPlace } from './place.js';
import type { AlgorithmRunner } from './runner.js';
import type { ShownRun } from './shown-run.js';

/** The maximum number of characters of a message in a menu. */
const MAX_OPTION_LENGTH = 80;

/** Lets the reader pick the Byzantine processes and choose their messages. */
export class ByzantineControls {
  readonly element: HTMLElement;
  readonly #buttons: readonly HTMLElement[];
  #run: Execution = { inputs: [], crashes: [] };
  /** What the algorithm would send if nothing were forged, by round, sender and receiver. */
  #honest: ShownRun['honest'];
  /**
   * The messages that the algorithm declares or was seen to send, which are offered as forgeries.
   */
  #known: MessageTable<readonly string[]> = [];
  #labels: MessageLabels = new Map();
  /** The coin for which the known messages were requested, or null before the first request. */
  #coin: number | undefined | null = null;

  /** `onKnown` is called when there are more messages to choose from. */
  constructor(
    readonly model: Model,
    readonly names: Names,
    readonly runner: AlgorithmRunner,
    readonly onEdit: (execution: Execution) => void,
    readonly onKnown: () => void,
  ) {
    this.#buttons = Array.from({ length: model.n }, (_, p) =>
      textButton(processName(names, p), () => onEdit(withByzantineToggled(this.#run, p, model)), {
        'aria-label': `${processName(names, p)} is Byzantine`,
      }),
    );
    this.element = h('div', { class: 'row byzantine' }, 'Byzantine:', this.#buttons);
  }

  open(place: RunPlace): void {
    this.#run = place.execution;
    const byzantine = faultyIn(this.#run);
    for (const [p, it] of this.#buttons.entries())
      set(it, 'aria-pressed', String(byzantine.has(p)));
    if (this.#coin === place.coin) return;
    this.#coin = place.coin;
    this.runner.ask('messages', place, (reply) => {
      if (!('answer' in reply)) return;
      this.#known = reply.answer.known;
      this.#addLabels(reply.answer.labels);
      this.onKnown();
    });
  }

  show({ honest, labels }: ShownRun): void {
    this.#honest = honest;
    if (labels) this.#addLabels(labels);
  }

  /** The messages that a click can change. A correct sender turns Byzantine, if f allows that. */
  changeable(): readonly MessageSlot[] {
    const { n, f, rounds } = this.model;
    const byzantine = faultyIn(this.#run);
    const senders = byzantine.size < f ? [...Array(n).keys()] : [...byzantine];
    return Array.from({ length: rounds }, (_, i) =>
      senders.flatMap((from) => this.slotsOf(from, i + 1)),
    )
      .flat()
      .filter((it) => byzantine.has(it.from) || this.#honestAt(it) !== undefined);
  }

  /** A process's messages in one round for which there is a choice. */
  slotsOf(from: number, round: number): readonly MessageSlot[] {
    return [...this.#run.inputs.keys()]
      .map((to) => ({ from, to, round }))
      .filter((it) => it.to !== from && this.#choicesAt(it).length > 1);
  }

  /** The execution after a click on a message. */
  cycled(slot: MessageSlot): Execution {
    const current = choiceAt(this.#run, slot);
    return this.#with(slot, nextChoice(current, this.#honestAt(slot), this.#knownAt(slot)));
  }

  /** A menu with every choice for a message. */
  menu(slot: MessageSlot): HTMLElement {
    const { from, to } = slot;
    const [sender, receiver] = [processName(this.names, from), processName(this.names, to)];
    const [current, choices] = [choiceAt(this.#run, slot), this.#choicesAt(slot)];
    const honest = this.#labelOf(this.#honestAt(slot) ?? NO_MESSAGE);
    const options = choices.map((it) => {
      const words = it === undefined ? `honest: ${honest}` : this.#labelOf(it);
      return h('option', { selected: it === current }, shortened(words, MAX_OPTION_LENGTH));
    });
    const onchange = () => this.onEdit(this.#with(slot, choices[list.selectedIndex]));
    const name = { id: `reach-${from}-${to}`, 'aria-label': `${sender}’s message to ${receiver}` };
    const list: HTMLSelectElement = h('select', { ...name, onchange }, options);
    return h('label', { class: 'row' }, `to ${receiver}`, list);
  }

  /** Includes a message that the reader has typed. */
  #choicesAt(slot: MessageSlot): readonly ForgeryChoice[] {
    const standard = choicesFor(this.#honestAt(slot), this.#knownAt(slot));
    return [...new Set([...standard, choiceAt(this.#run, slot)])];
  }

  #addLabels(labels: MessageLabels): void {
    this.#labels = new Map([...this.#labels, ...labels]);
  }

  #labelOf(text: string): string {
    return this.#labels.get(text) ?? text;
  }

  #with(slot: MessageSlot, choice: ForgeryChoice): Execution {
    return withChoice(this.#run, slot, choice, this.model);
  }

  #honestAt({ from, to, round }: MessageSlot): string | undefined {
    return this.#honest?.[round]?.[from]?.[to];
  }

  #knownAt({ from, round }: MessageSlot): readonly string[] {
    return this.#known[round]?.[from] ?? [];
  }
}
