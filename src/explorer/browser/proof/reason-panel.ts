import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { crashPerRound, levelPlan } from '../../../lower-bound/levels/level-words.js';
import { whyWitnessIn } from '../../../lower-bound/link/deadline-witness.js';
import {
  changeSentences,
  propagationSentences,
} from '../../../lower-bound/link/reason-sentences.js';
import { processNames } from '../../../text/list.js';
import { type Names, processName } from '../../../text/names.js';
import { positionText } from '../../position.js';
import { type ProcessGroup, processGroups } from '../../process-groups.js';
import { purposeOf } from '../../purpose.js';
import { brokenConclusion, conclusion } from '../../views/decisions.js';
import { LIMIT_HEADING, levelReasons } from '../../views/level-reasons.js';
import { endText } from '../../views/spread.js';
import { type Child, fill, h, label } from '../dom.js';
import { explained } from '../views/glossary-panel.js';
import { sidePane, textButton } from '../widgets/controls.js';
import type { ChainContext, ShownLink } from './panel.js';

/** The maximum group size at which each process gets its own button. */
const MAX_BUTTONS = 14;

/** Explains a ≈, or a link: what changes, who notices it, and what follows for the witness. */
export class ReasonPanel {
  readonly #body = h('div', { class: 'body' });
  readonly #list = h('ul', { class: 'groups' });
  readonly element = sidePane('right', 'Why', this.#body);

  constructor(
    readonly names: Names,
    readonly go: ChainContext['go'],
  ) {}

  show(link: ShownLink): void {
    const { level, names, fault } = link;
    if (level.isLink) this.#showLink(link);
    else fill(this.#body, fault ? faultText(fault) : sections(levelReasons(level, link, names)));
    if (!fault && crashPerRound(level.deepest, names))
      this.#body.append(textButton('Try one more round', () => this.#showLeak(level)));
    if (level.isLink) this.#body.append(this.#list);
  }

  /** Opens a last-round link that has all its crashes on both sides, and adds a round to it. */
  #showLeak({ deepest }: ProofLevel): void {
    const link = deepest.parent!.ownLinks.find(
      (it) => it.first.crashes.length === it.last.crashes.length,
    );
    this.go({ level: link ?? deepest, tab: 'who-knows' });
  }

  #showLink(link: ShownLink): void {
    const { level, comparison, reason, witness, process, names, fault } = link;
    const groups = processGroups(comparison).map((it) => this.#group(it, process ?? witness));
    fill(this.#list, groups);
    const follows = fault === undefined ? conclusionOf(link) : faultText(fault);
    fill(
      this.#body,
      h('p', { class: 'change' }, label(changeSentences(reason, names).join(' '))),
      paragraph(propagationSentences(reason, names)),
      follows,
      sections({
        Purpose: level.parent && levelPlan(level.parent, names) && purposeOf(level, names),
      }),
      fault ? undefined : sections({ [LIMIT_HEADING]: crashPerRound(level, names) }),
    );
  }

  /** `chosen` is the process whose view is highlighted. */
  #group({ role, processes, words }: ProcessGroup, chosen: number | undefined): HTMLElement {
    const names =
      processes.length <= MAX_BUTTONS
        ? h('span', { class: 'who' }, ...processes.map((p) => this.#button(p, p === chosen)))
        : h('span', {}, label(processNames(processes, this.names)));
    return h('li', { class: role }, names, h('div', { class: 'minor' }, label(words)));
  }

  #button(process: number, isPressed: boolean): HTMLElement {
    const name = processName(this.names, process);
    const state = { title: `Show ${name}’s view`, 'aria-pressed': String(isPressed) };
    return textButton(label(name), () => this.go({ process, tab: 'process' }), {
      class: 'process',
      ...state,
    });
  }
}

function sections(paragraphs: Readonly<Record<string, string | undefined>>): Child {
  return Object.entries(paragraphs).map(
    ([heading, words]) => words && h('div', {}, h('h3', {}, heading), paragraph([words])),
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
