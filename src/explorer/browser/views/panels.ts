import { layOutPicture } from '../../../draw/lay-out-picture.js';
import type { Derivation } from '../../../lower-bound/chain/derivation.js';
import { count } from '../../../words/count.js';
import { abbreviated, grouped } from '../../../words/grouped.js';
import { type ChainLevel, type ChainPart, levelsTo } from '../../views/nested-lengths.js';
import { fill, h, label } from '../dom.js';
import type { ChainContext, Panel } from '../panel.js';
import { explained } from './glossary-panel.js';
import { WhoKnows } from './who-knows.js';

export function whoKnowsPanel(): Panel {
  const lesson = new WhoKnows();
  return {
    name: 'who-knows',
    title: 'Who knows',
    element: lesson.element,
    hasViewer: false,
    show: ({ comparison }) => lesson.show(comparison),
    figure: () => layOutPicture(lesson.picture()),
  };
}

/** A chain that the user wrote has no lemmas, and so no parts. */
export function lengthPanel({ chain, go }: ChainContext): Panel | undefined {
  if (chain.derivation === undefined) return undefined;
  const lesson = new LengthBar(chain.derivation, (link) => go({ link }));
  return {
    name: 'length',
    title: 'Length',
    element: lesson.element,
    hasViewer: false,
    show: ({ after }) => lesson.show(after.index),
  };
}

/** Of many levels, this many are shown at the top and at the bottom. */
const [TOP, BOTTOM] = [4, 4];

/** A part that is narrower than this has no title on it. */
const NARROWEST = 0.09;

/**
 * The chain as a bar, and below it the part that is opened, and so on, down to the current link. It
 * says why a chain of 10^192 links fits on a page.
 */
class LengthBar {
  readonly #bars = h('div', { class: 'length-bars' });
  readonly #words = h('p', { class: 'lead' });
  readonly element = h('section', { class: 'lengths' }, this.#words, this.#bars);

  constructor(
    readonly derivation: Derivation,
    readonly onGo: (link: bigint) => void,
  ) {}

  show(link: bigint): void {
    const levels = levelsTo(this.derivation, link);
    fill(this.#words, ...explained(explanation(levels)));
    const isDeep = levels.length > TOP + BOTTOM + 1;
    const hidden = levels.length - TOP - BOTTOM;
    const bars = levels.map((level) => this.#bar(level));
    fill(
      this.#bars,
      isDeep
        ? [...bars.slice(0, TOP), h('p', { class: 'notes' }, `… ${hidden} more levels …`)]
        : bars,
      isDeep ? bars.slice(-BOTTOM) : undefined,
    );
  }

  #bar({ length, parts, opened }: ChainLevel): HTMLElement {
    const heading = h('span', { class: 'length' }, ...label(`${abbreviated(length)} links`));
    const list = parts.map((part, i) => this.#part(part, i === opened));
    return h('div', { class: 'level' }, heading, h('div', { class: 'lemma-parts' }, ...list));
  }

  #part({ title, length, first, share }: ChainPart, isOpened: boolean): HTMLElement {
    const links = `${abbreviated(length)} ${length === 1n ? 'link' : 'links'}`;
    const isNarrow = share < NARROWEST;
    const button = h(
      'button',
      {
        type: 'button',
        title: `${title}: ${links}`,
        'aria-current': isOpened ? 'true' : undefined,
        onclick: () => this.onGo(first),
      },
      ...(isNarrow ? [] : label(title)),
      h('span', { class: 'hidden' }, `${isNarrow ? title : ''}: ${links}`),
    );
    button.style.flexGrow = String(share);
    return button;
  }
}

function explanation(levels: readonly ChainLevel[]): string {
  const parts = levels.reduce((sum, level) => sum + level.parts.length, 0);
  const links = abbreviated(levels[0]?.length ?? 1n);
  return (
    `The chain has ${links} links, but nobody has to list them. It is made of lemmas inside ` +
    `lemmas: ${count(levels.length, 'level')} with ${grouped(parts)} parts lead to this link. ` +
    'Choose a part to zoom into it.'
  );
}
