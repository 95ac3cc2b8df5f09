import type { Figure } from '../../draw/layout/figure.js';
import type { Decisions } from '../../draw/model/execution-diagram.js';
import type { Names } from '../../text/names.js';
import type { ComparedLink, IndexedChain } from '../indexed-chain.js';
import type { ChainSubject } from '../subject/subject.js';
import type { PageFragment } from '../url-fragment.js';
import type { HistoryMode } from './address-bar.js';
import { textButton } from './controls.js';
import { fill, h, set } from './dom.js';
import { arrowKeys, onKeys } from './keys.js';

/** A tab on the chain page, showing one aspect of the current link. */
export interface Panel {
  /** The tab's name in the URL. */
  readonly name: string;
  /** The tab's label. */
  readonly title: string;
  readonly element: HTMLElement;
  /** Whether the panel highlights the view of one process, which the reader can select. */
  readonly hasViewer: boolean;
  show(link: ShownLink): void;
  /** The figure to download. Defaults to both executions. */
  figure?(): Figure;
}

/** A link of the chain as it is shown. */
export interface ShownLink extends ComparedLink {
  readonly names: Names;
  readonly witness: number | undefined;
  /** The process whose view is highlighted, if it is not the witness. */
  readonly process: number | undefined;
  /** What an algorithm decides in both executions, if that is known. */
  readonly decisions: { readonly before: Decisions; readonly after: Decisions } | undefined;
}

/** The parts of the page that a panel can access. */
export interface ChainContext {
  readonly subject: ChainSubject;
  readonly chain: IndexedChain;
  readonly names: Names;
  /**
   * Navigates to a position, keeping omitted fields unchanged. Back undoes a jump (the default).
   */
  readonly go: (to: Partial<PageFragment>, how?: HistoryMode) => void;
}

/** A row of tabs and their panels. One panel is visible at a time. */
export class Tabs {
  readonly element = h('div', {
    class: 'tabs group',
    role: 'tablist',
    'aria-label': 'What to show',
  });
  readonly elements: readonly HTMLElement[];
  readonly #buttons: readonly HTMLElement[];
  #chosen: Panel | undefined;

  constructor(
    readonly panels: readonly Panel[],
    onChoose: (name: string) => void,
  ) {
    const choose = (i: number): void => {
      onChoose(panels.at(i % panels.length)!.name);
      this.#buttons.at(i % panels.length)!.focus();
    };
    this.#buttons = panels.map(({ name, title }, i) =>
      textButton(title, () => onChoose(name), {
        role: 'tab',
        id: `tab-${name}`,
        'aria-controls': `panel-${name}`,
        onkeydown: onKeys(arrowKeys((by) => choose(i + by))),
      }),
    );
    fill(this.element, this.#buttons);
    this.elements = panels.map(({ name, element }) =>
      h(
        'div',
        { role: 'tabpanel', id: `panel-${name}`, 'aria-labelledby': `tab-${name}` },
        element,
      ),
    );
  }

  show(chosen: Panel): void {
    if (chosen === this.#chosen) return;
    this.#chosen = chosen;
    for (const [i, button] of this.#buttons.entries()) {
      const isChosen = this.panels[i] === chosen;
      set(button, 'aria-selected', String(isChosen));
      button.tabIndex = isChosen ? 0 : -1;
      set(this.elements[i]!, 'hidden', !isChosen);
      if (isChosen) requestAnimationFrame(() => this.#reveal(button));
    }
  }

  /** In a narrow window the row scrolls sideways. This centres a tab without moving the page. */
  #reveal(button: HTMLElement): void {
    const [row, tab] = [this.element.getBoundingClientRect(), button.getBoundingClientRect()];
    this.element.scrollLeft += (tab.left + tab.right - row.left - row.right) / 2;
  }
}
