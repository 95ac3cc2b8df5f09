import { once } from '../../../support/collections/lazy.js';
import { Explainer, type Term, type TermGroup, termsOf } from '../../views/glossary.js';
import { h, label } from '../dom.js';
import { onKeys } from '../keys.js';
import { button, textButton } from '../widgets/controls.js';

let groups: readonly TermGroup[] = [];

/** Chooses the page's terms. Call it before anything is rendered. */
export function setGlossary(glossary: readonly TermGroup[]): void {
  groups = glossary;
}

/** The glossary panel, which stays open while the reader navigates. */
class GlossaryPanel {
  readonly #entries = new Map<string, HTMLElement>();
  readonly #title = h('h2', { tabindex: -1 }, 'Glossary');
  readonly #element: HTMLElement;
  #opener: Element | null = null;

  constructor() {
    const close = button('×', 'Close (Escape)', () => this.close());
    this.#element = h(
      'aside',
      { class: 'glossary', 'aria-label': 'Glossary', hidden: true },
      h('div', { class: 'glossary-head' }, this.#title, close),
      ...groups.flatMap((group) => [
        h('h3', {}, group.title),
        h('dl', {}, ...termsOf(group).map((term) => this.#entry(term))),
      ]),
    );
    this.#element.addEventListener('keydown', onKeys({ Escape: () => this.close() }));
    document.body.append(this.#element);
  }

  #entry({ names, meaning }: Term): HTMLElement {
    const name = h('dt', { tabindex: -1 }, label(names.join(', ')));
    this.#entries.set(names[0]!, name);
    return h('div', {}, name, h('dd', {}, label(meaning)));
  }

  toggle(): void {
    if (this.#element.hidden) this.open(undefined);
    else this.close();
  }

  /** Opens the glossary at a term, or at the top. */
  open(term: string | undefined): void {
    this.#opener = document.activeElement;
    this.#element.hidden = false;
    const target = (term === undefined ? undefined : this.#entries.get(term)) ?? this.#title;
    target.scrollIntoView({ block: 'center' });
    target.focus();
  }

  /** Closes the glossary and restores the previous focus. */
  close(): void {
    if (this.#element.hidden) return;
    this.#element.hidden = true;
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  }
}

const thePanel = once(() => new GlossaryPanel());

export function toggleGlossary(): void {
  thePanel().toggle();
}

export function closeGlossary(): void {
  thePanel().close();
}

const theExplainer = once(() => new Explainer(groups.flatMap(termsOf)));

/**
 * Renders text in which glossary terms have a tooltip and open the glossary when clicked. Symbols
 * are formatted with `label`.
 */
export function explained(text: string): readonly Node[] {
  return theExplainer()
    .parts(text)
    .flatMap(({ text: words, term, opening, closing }) => {
      if (term === undefined) return label(words);
      const onclick = (): void => thePanel().open(term.names[0]);
      const opener = textButton(words, onclick, { class: 'term', title: term.meaning });
      return [h('span', { class: 'unbroken' }, opening, opener, closing)];
    });
}
