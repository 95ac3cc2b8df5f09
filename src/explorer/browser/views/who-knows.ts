import { Geometry } from '../../../draw/geometry.js';
import { METRICS } from '../../../draw/metrics.js';
import { defaultZoom, firstDifference, viewportOf } from '../../../draw/viewport.js';
import type { Comparison } from '../../../lower-bound/link/comparison.js';
import { type Leak, leakOf } from '../../views/leak.js';
import { endWords, hidingWords, spreadDiagram, spreadWords } from '../../views/spread.js';
import { button } from '../button.js';
import { fill, h, label, set } from '../dom.js';
import { Drawing, LARGEST, SMALLEST } from '../drawing.js';
import { icon } from '../icon.js';

/**
 * Which processes can tell the two executions of a link apart, round by round: once as the link
 * hides the difference, and once as it leaks.
 */
export class WhoKnows {
  readonly #hidden = new Spread();
  readonly #leaking = new Spread();
  readonly #rounds = new Stepper('Rounds', whenWords, (round) => this.#render(round));
  readonly element = h(
    'section',
    { class: 'who-knows' },
    h('p', { class: 'lead' }, LEAD),
    this.#rounds.element,
    h('div', { class: 'beside' }, this.#hidden.element, this.#leaking.element),
  );
  #last = 0;
  #shown: { readonly comparison: Comparison; readonly leak: Leak | undefined } | undefined;

  show(comparison: Comparison): void {
    if (this.#shown?.comparison === comparison) return;
    const leak = leakOf(comparison);
    this.#shown = { comparison, leak };
    set(this.#leaking.element, 'hidden', leak === undefined);
    const { rounds } = (leak?.comparison ?? comparison).model;
    const changed = firstDifference(comparison);
    this.#last = Math.min(changed + 1, rounds);
    this.#rounds.show(this.#last, { first: changed - 1, last: this.#last });
  }

  /** A difference spreads within one round, so nothing new comes after the last step. */
  #render(step: number): void {
    if (this.#shown === undefined) return;
    const { comparison, leak } = this.#shown;
    const round = step === this.#last ? Number.POSITIVE_INFINITY : step;
    this.#hidden.show(hidingWords(comparison), comparison, round);
    if (leak !== undefined) this.#leaking.show(LEAKS[leak.kind], leak.comparison, round);
  }
}

function whenWords(round: number): string {
  return round === 0 ? 'At the start' : `After round ${round}`;
}

const LEAD = 'Something changes. Who notices it, and whom do they tell?';

const LEAKS: Readonly<Record<Leak['kind'], string>> = {
  unhidden: 'It leaks if nobody else is silent',
  longer: 'It leaks if there is one more round',
};

/** The round of the change is drawn, and the next one. */
const ROUNDS = 2;

/** The spread of one difference: a picture and a sentence. */
class Spread {
  readonly #figure = new Drawing();
  readonly #title = h('h3');
  readonly #words = h('p', { 'aria-live': 'polite' });
  readonly element = h('div', { class: 'spread' }, this.#title, this.#figure.element, this.#words);

  show(title: string, comparison: Comparison, asked: number): void {
    const { model } = comparison;
    const round = Math.min(asked, model.rounds);
    const centre = firstDifference(comparison) + 1;
    const viewport = viewportOf(comparison, { ...defaultZoom(model), rounds: ROUNDS, centre });
    const words = spreadWords(comparison, round);
    fill(this.#title, ...label(title));
    const diagram = spreadDiagram(comparison, round, viewport);
    // Below each other, if their texts would be too small beside each other.
    const { width } = new Geometry(diagram, { ...METRICS.full, tail: 20 });
    this.element.style.flexBasis = `${Math.ceil(SMALLEST * width)}px`;
    this.element.style.maxWidth = `${Math.round(LARGEST * width)}px`;
    this.#figure.show(diagram, words);
    const end = round < model.rounds ? '' : ` ${endWords(comparison)}`;
    fill(this.#words, ...label(words + end));
  }
}

/** Between two steps, in milliseconds. */
const PAUSE = 1100;

/** A slider with few steps, and a button that goes through them by itself. */
class Stepper {
  readonly #input: HTMLInputElement;
  readonly #output = h('output');
  readonly #button = button(icon('play'), 'Show it step by step', () => this.#toggle());
  readonly element: HTMLElement;
  #timer: number | undefined;

  constructor(
    name: string,
    readonly words: (step: number) => string,
    readonly onStep: (step: number) => void,
  ) {
    this.#input = h('input', { type: 'range', step: 1, 'aria-label': name });
    this.#input.addEventListener('input', () => {
      this.#stop();
      this.#go(this.#input.valueAsNumber);
    });
    this.element = h('div', { class: 'stepper' }, this.#button, this.#output, this.#input);
  }

  /** Begins at a step, of the steps from `first` to `last`. */
  show(step: number, { first, last }: { readonly first: number; readonly last: number }): void {
    this.#stop();
    set(this.#input, 'min', first);
    set(this.#input, 'max', last);
    this.#go(step);
  }

  #go(step: number): void {
    this.#input.value = String(step);
    this.#output.textContent = this.words(step);
    set(this.#input, 'aria-valuetext', this.words(step));
    this.onStep(step);
  }

  #toggle(): void {
    if (this.#timer === undefined) this.#play();
    else this.#stop();
  }

  #play(): void {
    if (this.#input.value === this.#input.max) this.#go(Number(this.#input.min));
    this.#button.replaceChildren(icon('pause'));
    this.#timer = window.setInterval(() => {
      this.#go(this.#input.valueAsNumber + 1);
      if (this.#input.value === this.#input.max) this.#stop();
    }, PAUSE);
  }

  #stop(): void {
    window.clearInterval(this.#timer);
    this.#timer = undefined;
    this.#button.replaceChildren(icon('play'));
  }
}
