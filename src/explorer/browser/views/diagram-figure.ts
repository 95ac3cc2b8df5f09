import type { Diagram } from '../../../draw/diagram.js';
import { type Child, fill, h } from '../dom.js';
import { Drawing } from '../drawing.js';

/** A diagram with a caption. It is drawn again whenever its space changes. */
export class DiagramFigure {
  readonly #caption = h('figcaption');
  readonly #drawing = new Drawing();
  readonly element = h('figure', { class: 'execution' }, this.#caption, this.#drawing.element);
  #shown: { readonly diagram: Diagram; readonly words: string } | undefined;

  constructor() {
    new ResizeObserver(() => this.#draw()).observe(this.element);
  }

  /** The words are for readers who do not see the diagram. */
  show(diagram: Diagram, words: string, ...caption: readonly Child[]): void {
    fill(this.#caption, ...caption);
    this.#shown = { diagram, words };
    this.#draw();
  }

  #draw(): void {
    const width = this.element.clientWidth;
    if (this.#shown === undefined || width === 0) return;
    this.#drawing.show(this.#shown.diagram, this.#shown.words, width);
  }
}
