import type { Editor, ErrorMark } from '../../editor/editor.js';
import type { Diagnostic } from '../../input/diagnostic.js';
import { rejectionOf } from '../embedded-chain.js';
import type { ChainSubject, GivenChain } from '../subject/subject.js';
import type { AddressBar } from './address-bar.js';
import { ChainPage } from './chain-page.js';
import { fill, h, set } from './dom.js';
import { editorParts } from './embedded.js';
import { type Mode, modeLink } from './page-frame.js';

/** The delay between the last keystroke and checking the chain, in milliseconds. */
const DEBOUNCE_MS = 250;

/** Filling gaps blocks the page, so the editor allows only this part of the usual limit. */
const FILLED_SHARE = 0.01;

/** The line number of execution 0 in the text. */
const FIRST_LINE = 4;

/** An editor for the chain, next to a live page for the edited chain. */
export class EditPage implements Mode {
  readonly element = h('div', { class: 'mode edit' });
  readonly #parts = editorParts();
  readonly #editor: Editor;
  readonly #status = h('p', { class: 'remark', role: 'status' });
  readonly #result = h('div', { class: 'edited' });
  #page: ChainPage | undefined;
  #timer: number | undefined;

  /** `linkInProof` returns the link that the reader was viewing before editing. */
  constructor(
    readonly subject: ChainSubject,
    readonly addressBar: AddressBar,
    readonly linkInProof: () => bigint | undefined,
  ) {
    const { Editor: Component, languageOf } = this.#parts;
    this.#editor = new Component((text) => this.#edit(text), languageOf);
    const source = h(
      'section',
      { class: 'source', 'aria-label': 'Your chain' },
      h('p', {}, 'The chain is checked as you type.', modeLink('proof', 'Done')),
      this.#editor.element,
      this.#status,
    );
    this.element.append(source, this.#result);
  }

  readonly follow = (): void => {
    const packed = new URLSearchParams(this.addressBar.read().slice(1)).get('edit') ?? '';
    const text = this.#parts.unpackText(packed) ?? this.#parts.editableText(this.subject);
    this.#editor.open('mine.chain', text);
    const link = this.linkInProof();
    if (link !== undefined)
      this.#editor.goTo({ line: FIRST_LINE + Number(link), column: 1, message: '' });
    void this.#check(text, link);
  };

  #edit(text: string): void {
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => {
      this.addressBar.write(`#edit=${this.#parts.packText(text)}`);
      void this.#check(text);
    }, DEBOUNCE_MS);
  }

  /** If the text cannot be displayed as a chain, the previous page stays in place. */
  async #check(text: string, link = this.#page?.link): Promise<void> {
    const result = await this.#parts.givenChainSubject(
      [new TextEncoder().encode(text)],
      'mine.chain',
      {},
      { share: FILLED_SHARE },
    );
    if (text !== this.#editor.text) return;
    if (result.kind === 'invalid') this.#show(result.diagnostic);
    else if (result.subject.kind === 'given') {
      this.#show(rejectionOf(result.subject));
      this.#open(result.subject, link);
    }
  }

  #show(fault: Diagnostic | undefined): void {
    const remark = fault && errorMarkOf(fault);
    this.#editor.mark(remark === undefined ? [] : [remark]);
    fill(this.#status, remark === undefined ? '' : `Line ${remark.line}: ${remark.message}`);
    set(this.#result, 'data-old', remark !== undefined && this.#page !== undefined);
  }

  /** A rejected chain opens at its error. */
  #open(subject: GivenChain, link: bigint | undefined): void {
    const place = subject.verdict.kind !== 'rejected' ? `#link=${link ?? ''}` : '';
    // The page next to the editor does not update the URL.
    this.#page = new ChainPage(subject, { read: () => place, write() {}, push() {} });
    set(this.#result, 'data-old', undefined);
    fill(this.#result, this.#page.element);
    this.#page.follow();
  }
}

function errorMarkOf({ at = { line: 1, column: 1 }, code, message, hint }: Diagnostic): ErrorMark {
  const words = `${code}: ${message}`;
  return { ...at, message: hint === undefined ? words : `${words}. Hint: ${hint}` };
}
