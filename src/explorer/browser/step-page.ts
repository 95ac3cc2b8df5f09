import { formatAddress, parseAddress } from '../address.js';
import { clamp, type PositionRange } from '../position.js';
import type { SteppedSubject } from '../subject/subject.js';
import type { AddressBar, Movement } from './address-bar.js';
import { fill, h, label, set } from './dom.js';
import { header } from './header.js';
import { listenTo, openHelp } from './help.js';
import type { Mode } from './mode-switch.js';
import { PositionBar } from './position-bar.js';
import type { StepView } from './step-views.js';
import { explained } from './views/glossary-panel.js';

/** Left and right of the diagram, in pixels. */
const PADDING = 40;

/** The page of a run, or of a proof in windows, which shows it step by step. */
export class StepPage implements Mode {
  readonly element = h('div', { class: 'mode' });
  readonly #steps: PositionRange;
  readonly #bar: PositionBar;
  readonly #title = h('h2', { class: 'link-title', 'aria-live': 'polite' });
  readonly #main: HTMLElement;
  readonly #buttons: readonly HTMLElement[];
  #current = 0n;

  constructor(
    readonly subject: SteppedSubject,
    readonly view: StepView,
    readonly addressBar: AddressBar,
  ) {
    this.#steps = { first: 0n, last: BigInt(subject.steps.length - 1) };
    this.#bar = new PositionBar(
      { ...this.#steps, start: 0n, noun: 'step', milestones: [], samples: [], tipping: undefined },
      (step, how) => this.#go(step, how),
    );
    this.#buttons = subject.steps.map(({ words }, i) =>
      h('button', { type: 'button', onclick: () => this.#go(BigInt(i)) }, ...label(words)),
    );
    this.#main = h(
      'main',
      { id: 'stage', tabindex: -1 },
      h('div', { class: 'head' }, this.#title),
      view.elements,
    );
    this.#build();
    this.#listen();
  }

  readonly follow = (): void => {
    this.#current = clamp(parseAddress(this.addressBar.read()).link ?? 0n, this.#steps);
    this.#render();
  };

  #build(): void {
    const { title, file, verdict } = this.subject;
    const words = h('p', {}, ...explained(verdict.words));
    document.title = `sameview: ${title}`;
    this.element.append(
      header({
        title,
        verdict: h('div', { class: 'verdict', 'data-tone': verdict.tone }, words),
        facts: [file],
        help: 'run',
        picture: () => ({
          name: `step-${this.#current}`,
          figure: () => this.view.figure(Number(this.#current)),
        }),
      }),
      h('div', { class: 'columns run' }, this.#outline(), this.#main),
      this.#bar.element,
    );
  }

  #outline(): HTMLElement {
    const items = this.#buttons.map((button) => h('li', {}, button));
    return h(
      'nav',
      { class: 'outline', 'aria-labelledby': 'outline-title' },
      h('h2', { id: 'outline-title' }, 'Steps'),
      h('ol', { class: 'steps', start: 0 }, ...items),
    );
  }

  #listen(): void {
    listenTo(this.element, { ...this.#bar.keys, '?': () => openHelp('run') });
    new ResizeObserver(() => this.#draw()).observe(this.#main);
  }

  #go(step: bigint, how: Movement = 'push'): void {
    this.#current = step;
    this.#render();
    this.addressBar[how](formatAddress({ link: step, process: undefined, tab: undefined }));
  }

  #render(): void {
    fill(this.#title, ...label(this.subject.steps[Number(this.#current)]!.words));
    this.view.show(Number(this.#current));
    for (const [i, button] of this.#buttons.entries())
      set(button, 'aria-current', BigInt(i) === this.#current ? 'step' : undefined);
    this.#bar.show(this.#current);
    this.#draw();
    // In a narrow window this would scroll the whole page away from the diagram.
    if (!isNarrow()) this.#buttons[Number(this.#current)]?.scrollIntoView({ block: 'nearest' });
  }

  #draw(): void {
    const width = this.#main.clientWidth - PADDING;
    if (width > 0) this.view.draw?.(Number(this.#current), width);
  }
}

/** The style sheet has the same width in its media query. */
const NARROW = 960;

/** In a narrow window everything stands below each other, and the page scrolls as a whole. */
function isNarrow(): boolean {
  return window.innerWidth <= NARROW;
}
