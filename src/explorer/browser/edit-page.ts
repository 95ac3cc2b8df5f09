import type { Editor, Remark } from '../../editor/editor.js';
import type { Position } from '../../input/diagnostic.js';
import type { GeneratedChain, GivenChain } from '../subject/subject.js';
import { AddressBar } from './address-bar.js';
import { ChainPage } from './chain-page.js';
import { fill, h, set } from './dom.js';
import { editorParts } from './embedded.js';
import { modeLink } from './header.js';
import type { Mode } from './mode-switch.js';

/** Milliseconds without a key after which the chain is checked. */
const PAUSE = 250;

/** The line of the text in which execution 0 stands. */
const FIRST_LINE = 4;

/** An editor for the chain, and beside it the page of the edited chain. */
export class EditPage implements Mode {
  readonly element = h('div', { class: 'mode edit' });
  readonly #parts = editorParts();
  readonly #editor: Editor;
  readonly #remark = h('p', { class: 'remark', role: 'status' });
  readonly #result = h('div', { class: 'edited' });
  #page: ChainPage | undefined;
  #timer: number | undefined;

  /** `linkInProof`: where the reader was before editing. */
  constructor(
    readonly subject: GeneratedChain | GivenChain,
    readonly addressBar: AddressBar,
    readonly linkInProof: () => bigint | undefined,
  ) {
    const { Editor: Component, languageOf } = this.#parts;
    this.#editor = new Component((text) => this.#edit(text), languageOf);
    const source = h(
      'section',
      { class: 'source', 'aria-label': 'Your chain' },
      h('p', {}, 'Change the chain: it is checked as you type.', modeLink('proof', 'Done')),
      this.#editor.element,
      this.#remark,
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
    }, PAUSE);
  }

  /** What cannot be shown leaves the page as it was before. */
  async #check(text: string, link = this.#page?.link): Promise<void> {
    const bytes = new Blob([text]).arrayBuffer();
    const chunks = (async function* () {
      yield new Uint8Array(await bytes);
    })();
    const result = await this.#parts.givenChainSubject(chunks, 'mine.chain');
    if (text !== this.#editor.text) return;
    if (result.kind === 'invalid') this.#show(remarkOf(result.diagnostic));
    else if (result.subject.kind === 'given') {
      this.#show(remarkIn(result.subject));
      this.#open(result.subject, link);
    }
  }

  #show(remark: Remark | undefined): void {
    this.#editor.mark(remark === undefined ? [] : [remark]);
    fill(this.#remark, remark === undefined ? '' : `Line ${remark.line}: ${remark.message}`);
    set(this.#result, 'data-old', remark !== undefined && this.#page !== undefined);
  }

  /** A chain that is rejected opens at its fault. */
  #open(subject: GivenChain, link: bigint | undefined): void {
    const place = subject.verdict.kind === 'accepted' ? `#link=${link ?? ''}` : '';
    this.#page = new ChainPage(subject, new NoAddress(() => place));
    set(this.#result, 'data-old', undefined);
    fill(this.#result, this.#page.element);
    this.#page.follow();
  }
}

/** The page beside the editor has no address of its own. */
class NoAddress extends AddressBar {
  override write(): void {}
  override push(): void {}
}

/** What a diagnostic and a verdict have in common. */
interface Reason {
  readonly at?: Position | undefined;
  readonly code: string;
  readonly message: string;
  readonly hint?: string | undefined;
}

function remarkOf({ at = { line: 1, column: 1 }, code, message, hint }: Reason): Remark {
  const words = `${code}: ${message}`;
  return { ...at, message: hint === undefined ? words : `${words}. Hint: ${hint}` };
}

/** Why a chain is rejected, at its place: `mine.chain:6:2`. */
function remarkIn({ verdict }: GivenChain): Remark | undefined {
  if (verdict.kind === 'accepted') return undefined;
  const [, line, column] = /:(\d+):(\d+)$/.exec(verdict.place) ?? [];
  return remarkOf({ ...verdict, at: { line: Number(line ?? 1), column: Number(column ?? 1) } });
}
