import source from '../../../../docs/explanation/glossary.md';
import type { SimpleItem } from '../../../draw/figure.js';
import { box, line, text } from '../../../draw/items.js';
import { elements } from '../../../draw/svg.js';
import { Explainer, parseGlossary, type Term } from '../../views/glossary.js';
import { button } from '../button.js';
import { h, label, svgElement } from '../dom.js';

const GROUPS = parseGlossary(source);

/** The legend of the pictures and the glossary, which stay open while the reader goes on. */
class GlossaryPanel {
  readonly #entries = new Map<string, HTMLElement>();
  readonly #title = h('h2', { tabindex: -1 }, 'What the pictures and words mean');
  readonly #element: HTMLElement;
  #opener: Element | null = null;

  constructor() {
    const close = button('×', 'Close (Escape)', () => this.close());
    this.#element = h(
      'aside',
      { class: 'glossary', 'aria-label': 'Legend and glossary', hidden: true },
      h('div', { class: 'glossary-head' }, this.#title, close),
      pictureLegend(),
      ...GROUPS.flatMap(({ title, terms }) => [
        h('h3', {}, title),
        h('dl', {}, ...terms.map((term) => this.#entry(term))),
      ]),
    );
    this.#element.addEventListener('keydown', ({ key }) => {
      if (key === 'Escape') this.close();
    });
    document.body.append(this.#element);
  }

  #entry({ names, meaning }: Term): HTMLElement {
    const name = h('dt', { tabindex: -1 }, ...label(names.join(', ')));
    this.#entries.set(names[0]!, name);
    return h('div', {}, name, h('dd', {}, ...label(meaning)));
  }

  toggle(): void {
    if (this.#element.hidden) this.open(undefined);
    else this.close();
  }

  /** Shows a term, or the beginning. */
  open(term: string | undefined): void {
    this.#opener = document.activeElement;
    this.#element.hidden = false;
    const target = (term === undefined ? undefined : this.#entries.get(term)) ?? this.#title;
    target.scrollIntoView({ block: 'center' });
    target.focus();
  }

  /** The focus goes back to where it was. */
  close(): void {
    this.#element.hidden = true;
    if (this.#opener instanceof HTMLElement) this.#opener.focus();
  }
}

let panel: GlossaryPanel | undefined;

function thePanel(): GlossaryPanel {
  panel ??= new GlossaryPanel();
  return panel;
}

export function toggleGlossary(): void {
  thePanel().toggle();
}

export function wordsButton(): HTMLElement {
  const words = button('Words', 'Words: legend and glossary (g)', toggleGlossary);
  words.className = 'words';
  return words;
}

const EXPLAINER = new Explainer(GROUPS.flatMap(({ terms }) => terms));

/**
 * A text in which the words of the glossary are explained where they stand: by a tooltip, and by a
 * click, which opens the glossary. Symbols are written as by `label`.
 */
export function explained(text: string): readonly Node[] {
  return EXPLAINER.parts(text).flatMap(({ text: words, term }) => {
    if (term === undefined) return label(words);
    const onclick = (): void => thePanel().open(term.names[0]);
    return [h('button', { type: 'button', class: 'term', title: term.meaning, onclick }, words)];
  });
}

const [LEFT, MIDDLE, RIGHT] = [
  { x: 4, y: 11 },
  { x: 22, y: 11 },
  { x: 40, y: 11 },
];

/** The signs of the space-time diagrams, drawn as the diagrams draw them. */
const SIGNS: readonly (readonly [words: string, ...items: readonly SimpleItem[]])[] = [
  ['a message', { ...line(LEFT, RIGHT, 'message'), head: true }],
  [
    'what the chosen process has seen, or what is kept',
    { ...line(LEFT, RIGHT, 'message', 'lit'), head: true },
  ],
  ['what differs between the two pictures', line(LEFT, RIGHT, 'change')],
  [
    'a lost message',
    line(LEFT, RIGHT, 'lost'),
    { kind: 'cross', at: RIGHT, radius: 4, role: 'lost', emphasis: 'plain' },
  ],
  ['nobody is there any more who sends or receives it', line(LEFT, RIGHT, 'unseen')],
  [
    'a crash',
    line(LEFT, MIDDLE, 'process'),
    { kind: 'cross', at: MIDDLE, radius: 5.5, role: 'crash', emphasis: 'plain' },
  ],
  ['a message that tells somebody of the change', line(LEFT, RIGHT, 'reason')],
  [
    'a crash that hides the change: nobody hears of it',
    line(LEFT, MIDDLE, 'process'),
    box(MIDDLE, 17, 17, 8.5, 'reason'),
    { kind: 'cross', at: MIDDLE, radius: 5.5, role: 'crash', emphasis: 'plain' },
  ],
  ['a proposed value', box(MIDDLE, 20, 20, 10, 'value'), text(MIDDLE, 'middle', '0', 12, 'value')],
  ['a decision', box(MIDDLE, 20, 20, 3, 'decide'), text(MIDDLE, 'middle', '0', 12, 'value')],
  ['a checkpoint', line(LEFT, RIGHT, 'process'), box(MIDDLE, 10, 16, 1, 'checkpoint')],
  ['the recovery line, or how far a run has come', line(LEFT, RIGHT, 'cut')],
];

function pictureLegend(): HTMLElement {
  return h(
    'ul',
    { class: 'signs' },
    ...SIGNS.map(([words, ...items]) => {
      const sign = svgElement('svg', { viewBox: '0 0 44 22', width: '44', height: '22' });
      sign.setAttribute('aria-hidden', 'true');
      // This markup comes from our own renderer, which escapes all text in it.
      sign.innerHTML = elements(items);
      const entry = h('li', {}, words);
      entry.prepend(sign);
      return entry;
    }),
  );
}
