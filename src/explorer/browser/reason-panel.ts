import { changeSentences, propagationSentences } from '../../lower-bound/link/reason-sentences.js';
import { whyWitnessIn } from '../../lower-bound/problem/deadline-witness.js';
import { processNames } from '../../text/list.js';
import { type Names, processName } from '../../text/names.js';
import type { ChainPart } from '../chain-part.js';
import { positionText } from '../position.js';
import { type ProcessGroup, processGroups } from '../process-groups.js';
import { purposeOf, recursionAt } from '../purpose.js';
import { brokenConclusion, conclusion } from '../views/decisions.js';
import { endText } from '../views/spread.js';
import { sidePane, textButton } from './controls.js';
import { fill, h, label } from './dom.js';
import { KeyedList } from './keyed-list.js';
import type { ShownLink } from './panel.js';
import { explained } from './views/glossary-panel.js';

/** The maximum group size at which each process gets its own button. */
const MAX_BUTTONS = 14;

/** Names whose path has more lemmas than this are shortened. */
const MAX_LEMMAS = 8;

/** A process group as displayed. `chosen` is the process whose view is highlighted. */
interface ShownGroup extends ProcessGroup {
  readonly chosen: number | undefined;
}

/** Explains a link: what changes, which processes notice it, and what follows for the witness. */
export class ReasonPanel {
  readonly #body = h('div', { class: 'body' });
  readonly #groups = new KeyedList<ShownGroup>((group) => this.#group(group));
  readonly #list = h('ul', { class: 'groups' });
  readonly element = sidePane('right', 'Why', this.#body);

  /** `lemmas` are the lemmas of the textbook recursion, if this is the textbook chain. */
  constructor(
    readonly lemmas: ChainPart | undefined,
    readonly names: Names,
    readonly onChoose: (process: number) => void,
  ) {}

  /** `fault`: why the checker rejects the link; undefined if it does not. */
  show(link: ShownLink, fault: string | undefined): void {
    const { after, comparison, reason, witness, process, names } = link;
    const chosen = process ?? witness;
    const groups = processGroups(comparison).map((group) => ({ ...group, chosen }));
    fill(this.#list, ...this.#groups.of(groups));
    const follows = fault === undefined ? conclusionOf(link) : faultText(fault);
    fill(
      this.#body,
      h('p', { class: 'change' }, label(changeSentences(reason, names).join(' '))),
      paragraph(propagationSentences(reason, names)),
      follows,
      this.lemmas && purposeBox(this.lemmas, link),
      this.#list,
      after.name === undefined ? undefined : nameText(after.name),
    );
  }

  #group({ role, processes, words, chosen }: ShownGroup): HTMLElement {
    const names =
      processes.length <= MAX_BUTTONS
        ? h('span', { class: 'who' }, ...processes.map((p) => this.#button(p, p === chosen)))
        : h('span', {}, label(processNames(processes, this.names)));
    return h('li', { class: role }, names, h('div', { class: 'minor' }, label(words)));
  }

  #button(process: number, isPressed: boolean): HTMLElement {
    const name = processName(this.names, process);
    const state = { title: `Show ${name}’s view`, 'aria-pressed': String(isPressed) };
    return textButton(label(name), () => this.onChoose(process), {
      class: 'process',
      ...state,
    });
  }
}

/** Shows a link's purpose and its depth in the recursion. */
function purposeBox(lemmas: ChainPart, link: ShownLink): HTMLElement | undefined {
  const { after, comparison, names } = link;
  const purpose = purposeOf(lemmas, after.index, names);
  if (purpose === undefined) return undefined;
  const levels = recursionAt(lemmas, after.index, names);
  const shown = levels.length > MAX_LEMMAS ? [levels[0], '…', ...levels.slice(-3)] : levels;
  return h(
    'div',
    { class: 'purpose' },
    h('p', {}, h('b', {}, 'Purpose: '), label(purpose)),
    h('p', { class: 'place minor' }, label(`Part of: ${shown.join(', and within that ')}`)),
    h(
      'p',
      { class: 'place minor' },
      `crashes used: ${after.execution.crashes.length} of ${comparison.model.f}`,
    ),
  );
}

function paragraph(sentences: readonly string[]): HTMLElement | undefined {
  return sentences.length === 0 ? undefined : h('p', {}, explained(sentences.join(' ')));
}

function conclusionOf(link: ShownLink): HTMLElement {
  const { before, after, comparison, witness, decisions, names } = link;
  if (witness === undefined || comparison.witnesses.length === 0)
    return faultText(endText(comparison, names));
  const why = comparison.standings[witness]?.faulty
    ? 'is faulty'
    : 'can distinguish the executions';
  if (!comparison.witnesses.includes(witness))
    return faultText(`${processName(names, witness)} is not a witness, because it ${why}.`);
  if (decisions === undefined)
    return h(
      'p',
      {},
      explained(whyWitnessIn(comparison, witness, names) ?? conclusion(witness, names)),
    );
  const [first, second] = [before, after].map(({ index }) => `execution ${positionText(index)}`);
  const sides = [
    { name: first!, decisions: decisions.before },
    { name: second!, decisions: decisions.after },
  ] as const;
  return faultText(brokenConclusion(comparison, witness, sides, names));
}

function faultText(words: string): HTMLElement {
  return h('p', { class: 'fault' }, label(words));
}

/** Shows an execution's name. The middle of a long lemma path is hidden until expanded. */
function nameText(name: string): HTMLElement {
  const lemmas = name.split(' · ');
  if (lemmas.length <= MAX_LEMMAS)
    return h('p', { class: 'place minor' }, 'This is ', label(name), '.');
  const more = `… ${lemmas.length - 6} more …`;
  const short = [...lemmas.slice(0, 3), more, ...lemmas.slice(-3)].join(' · ');
  const full = h('p');
  return h(
    'details',
    { class: 'place minor', ontoggle: () => fill(full, label(name)) },
    h('summary', {}, 'This is ', label(short)),
    full,
  );
}
