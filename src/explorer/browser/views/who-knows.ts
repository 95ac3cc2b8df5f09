import { Geometry } from '../../../draw/layout/diagram/geometry.js';
import { METRICS } from '../../../draw/layout/diagram/metrics.js';
import type { Figure } from '../../../draw/layout/figure.js';
import { layOutPicture } from '../../../draw/layout/lay-out-picture.js';
import { namedCell, type PictureCell, picture } from '../../../draw/model/picture.js';
import { defaultZoom, firstDifference, viewportOf } from '../../../draw/model/viewport.js';
import type { Comparison } from '../../../similarity/link/comparison.js';
import type { Names } from '../../../support/text/names.js';
import {
  endText,
  hidingText,
  type Leak,
  leakOf,
  spreadDiagram,
  spreadText,
} from '../../views/spread.js';
import { fill, h, label, set } from '../dom.js';
import type { Panel, ShownLink } from '../proof/panel.js';
import { Drawing, MAX_SCALE, MIN_SCALE } from '../widgets/drawing.js';
import { Player } from '../widgets/player.js';

/**
 * Shows which processes can distinguish a link's two executions, round by round. One diagram shows
 * how the link hides the difference, and the other shows how it could leak.
 */
export class WhoKnows implements Panel {
  readonly name = 'who-knows';
  readonly title = 'Who knows';
  readonly hasViewer = false;
  readonly #hidden = new Spread('Where it stays hidden');
  readonly #leaking = new Spread('Where it leaks');
  readonly #lead = h('p', { class: 'lead' });
  readonly #when = h('output');
  readonly #round: HTMLInputElement = h('input', {
    type: 'range',
    'aria-label': 'Rounds',
    oninput: () => {
      this.#player.stop();
      this.#go(this.#round.valueAsNumber);
    },
  });
  readonly #player = new Player('Play round by round', {
    begin: () => {
      if (this.#round.value === this.#round.max) this.#go(Number(this.#round.min));
      return true;
    },
    step: () => this.#go(this.#round.valueAsNumber + 1),
    pause: () => 1100,
  });
  readonly element = h(
    'section',
    { class: 'who-knows' },
    this.#lead,
    h('div', { class: 'stepper row' }, this.#player.button, this.#when, this.#round),
    h('div', { class: 'beside' }, this.#hidden.element, this.#leaking.element),
  );
  #last = 0;
  #shown: (ShownLink & { readonly leak: Leak | undefined }) | undefined;

  show(link: ShownLink): void {
    const { comparison } = link;
    if (this.#shown?.comparison === comparison) return;
    const leak = leakOf(comparison);
    this.#shown = { ...link, leak };
    fill(this.#lead, link.row && !link.isLink ? ENDS_LEAD : LEAD);
    set(this.#leaking.element, 'hidden', leak === undefined);
    this.#leaking.element.style.order = this.#isLeakFirst ? '-1' : '';
    const { rounds } = (leak?.comparison ?? comparison).model;
    const changed = firstDifference(comparison);
    this.#last = Math.min(changed + 1, rounds);
    set(this.#round, 'min', changed - 1);
    set(this.#round, 'max', this.#last);
    this.#go(this.#last);
  }

  figure(): Figure {
    const spreads = [this.#hidden, this.#leaking].filter(({ element }) => !element.hidden);
    if (this.#isLeakFirst) spreads.reverse();
    const cells = spreads.map(({ cell }) => cell!);
    // A note about one diagram starts with its name, for which a whole title is too long.
    const named = spreads.map(({ cell, name }) => ({ ...cell!, name }));
    const lead = this.#lead.textContent;
    return layOutPicture({ ...picture(lead, lead, named, this.#when.value), cells });
  }

  /** The extra round is the point of the comparison, so it must not be scrolled out of view. */
  get #isLeakFirst(): boolean {
    return this.#shown?.leak?.kind === 'longer';
  }

  /** A difference spreads within one round, so nothing changes after the last step. */
  #go(step: number): void {
    if (this.#shown === undefined) return;
    const { comparison, leak, names } = this.#shown;
    this.#round.value = String(step);
    this.#when.value = step === 0 ? 'At the start' : `After round ${step}`;
    if (step > comparison.model.rounds) this.#when.value += ', if there were one';
    set(this.#round, 'aria-valuetext', this.#when.value);
    if (step >= this.#last) this.#player.stop();
    const round = step === this.#last ? Number.POSITIVE_INFINITY : step;
    this.#hidden.show(hidingText(comparison, names), comparison, round, names);
    if (leak !== undefined) this.#leaking.show(LEAKS[leak.kind], leak.comparison, round, names);
  }
}

const LEAD = 'Something changes. Which processes notice, and how does the news spread?';
const ENDS_LEAD =
  'This view compares only the two ends of the ≈, and skips the links between them.';

const LEAKS: Readonly<Record<Leak['kind'], string>> = {
  unhidden: 'It leaks if no other process is silent',
  longer: 'What if this link had one more round? It leaks, unless one more process fails',
};

/** Two rounds are drawn: the round of the change and the next one. */
const ROUNDS = 2;

/** Shows how one difference spreads, with a diagram and a sentence. */
class Spread {
  readonly #figure = new Drawing();
  readonly #title = h('h3');
  readonly #words = h('p', { 'aria-live': 'polite' });
  readonly element = h('div', { class: 'spread' }, this.#title, this.#figure.element, this.#words);
  cell: PictureCell | undefined;

  /** `name` identifies the diagram in the notes of a download. */
  constructor(readonly name: string) {}

  show(title: string, comparison: Comparison, asked: number, names: Names): void {
    const { model } = comparison;
    const round = Math.min(asked, model.rounds);
    const centre = firstDifference(comparison) + 1;
    const viewport = viewportOf(comparison, { ...defaultZoom(model), rounds: ROUNDS, centre });
    const words = spreadText(comparison, round, names);
    fill(this.#title, label(title));
    const diagram = spreadDiagram(comparison, round, viewport);
    // Stack the diagrams if their text would be too small side by side.
    const { width } = new Geometry(diagram, { ...METRICS.full, tail: 20 });
    this.element.style.flexBasis = `${Math.ceil(MIN_SCALE * width)}px`;
    this.element.style.maxWidth = `${Math.round(MAX_SCALE * width)}px`;
    this.cell = namedCell({ diagram, name: title, relation: undefined }, names);
    this.#figure.show(this.cell.diagram, words);
    const end = round < model.rounds ? '' : ` ${endText(comparison, names)}`;
    fill(this.#words, label(words + end));
  }
}
