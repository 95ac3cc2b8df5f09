import type { Figure } from '../../../draw/layout/figure.js';
import { fill, h } from '../dom.js';
import { LinkView } from './link-view.js';
import type { ChainContext, Panel, ShownLink } from './panel.js';
import { RowView } from './row-view.js';

/** The default view, which draws a link as a pair of executions, and a ≈ as a row of them. */
export class ExecutionsPanel implements Panel {
  readonly name = 'link';
  readonly title = 'Executions';
  readonly hasViewer = true;
  readonly element = h('div', { class: 'executions' });
  readonly #pair: LinkView;
  readonly #row: RowView;
  #view: LinkView | RowView;

  constructor(page: ChainContext) {
    this.#pair = new LinkView(page);
    this.#row = new RowView(page);
    this.#view = this.#pair;
  }

  show(link: ShownLink): void {
    this.#view = link.row ? this.#row : this.#pair;
    const hadFocus = this.element.contains(document.activeElement);
    fill(this.element, this.#view.element);
    this.#view.show(link);
    if (hadFocus && !this.element.contains(document.activeElement))
      this.element.closest('main')?.focus({ preventScroll: true });
  }

  /** Call `show` first. */
  figure(): Figure {
    return this.#view.figure();
  }
}
