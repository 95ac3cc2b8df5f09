import { h } from '../../../explorer/browser/dom.js';
import { button } from '../../../explorer/browser/widgets/controls.js';
import { type Session, sessionIn } from '../../../explorer/editor/store/session.js';
import type { OfferingFrame, RunnerOffer } from '../../../topics/algorithms/playground-page.js';

/** Shows an explorer page in a modal dialog. The page can be saved as a standalone file. */
export class ExplorerDialog {
  readonly #frame: HTMLIFrameElement & OfferingFrame = h('iframe', { title: 'Explorer' });
  readonly #save = h('a', { download: 'sameview.html' }, 'Save this page');
  readonly #close = button('Close', 'Close (Escape)', () => this.element.close());
  readonly element: HTMLDialogElement = h(
    'dialog',
    { 'aria-label': 'Explorer', onclose: () => this.#frame.runners?.close() },
    h('div', { class: 'row' }, this.#save, this.#close),
    this.#frame,
  );
  /** Called with the page's source when the reader chooses Edit in the explorer. */
  onEdit: ((source: Session) => void) | undefined;

  constructor() {
    window.addEventListener('message', ({ source, data }) => {
      const session = sessionIn(data);
      if (source !== this.#frame.contentWindow || session === undefined) return;
      this.element.close();
      this.onEdit?.(session);
    });
    window.addEventListener('popstate', () => this.element.close());
  }

  /** `runners` run the page's algorithm, if the page cannot do that itself. */
  show(html: string, runners?: RunnerOffer): void {
    this.#frame.runners?.close();
    this.#frame.runners = runners;
    const address = URL.createObjectURL(new Blob([html], { type: 'text/html' }));
    this.#frame.src = address;
    this.#save.href = address;
    this.element.showModal();
    // The dialog looks like a new page, so Back closes it instead of leaving the playground.
    if (history.state !== 'explorer') history.pushState('explorer', '');
  }
}
