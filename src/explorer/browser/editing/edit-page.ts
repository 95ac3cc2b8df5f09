import { capitalize } from '../../../text/capitalize.js';
import type { ChainSource } from '../../editable-text.js';
import type { ChainSubject } from '../../subject/subject.js';
import { fill, h } from '../dom.js';
import type { AddressBar } from '../frame/address-bar.js';
import { editorParts, embeddedText } from '../frame/embedded.js';
import type { Mode } from '../frame/page-frame.js';
import { ChainPage } from '../proof/chain-page.js';
import { textButton } from '../widgets/controls.js';
import type { SourceEditor } from './source-editor.js';

/** The delay between the last keystroke and checking the chain, in milliseconds. */
const DEBOUNCE_MS = 150;

/**
 * The editor at `#edit=TEXT`, and the explorer for the edited chain at `#edit=TEXT&POSITION`. Both
 * URLs contain the text, so it survives a reload.
 */
export class EditPage implements Mode {
  readonly element = h('div', { class: 'mode' });
  readonly #parts = editorParts();
  readonly #original: ChainSource;
  readonly #editing: SourceEditor;
  readonly #status = h('div', { class: 'row', role: 'status' });
  readonly #leave = textButton('Explore', () =>
    this.#go(this.isEdited ? `${this.#hash()}&proof` : '#proof'),
  );
  readonly #form: HTMLElement;
  #page: ChainPage | undefined;
  #timer: number | undefined;

  /** `linkInProof` returns the link that the reader was viewing before editing. */
  constructor(
    subject: ChainSubject,
    readonly addressBar: AddressBar,
    readonly linkInProof: () => bigint | undefined,
  ) {
    const parts = this.#parts;
    const source = embeddedText('source');
    this.#original = source
      ? JSON.parse(source)
      : { file: 'mine.chain', text: parts.editableText(subject) };
    this.#editing = new parts.SourceEditor(
      new parts.Editor(() => this.#onEdit(), parts.languageOf),
      () => this.#original,
      (text) => this.#go(this.#hash(text)),
    );
    this.#editing.open(this.#original.file, this.#original.text);
    const { file, buttons, body, builder } = this.#editing;
    const toolbar = h('div', { class: 'toolbar row' }, h('h1', {}, file), buttons, this.#leave);
    this.#form = h(
      'main',
      { class: 'workbench edit' },
      h('section', { class: 'source', 'aria-label': 'Your chain' }, toolbar, body),
      h('div', { class: 'answer' }, this.#status, builder.element),
    );
  }

  readonly follow = (): void => {
    const { editor } = this.#editing;
    const [, packed = '', place] = /=([^&]*)(?:&(.*))?/.exec(this.addressBar.read()) ?? [];
    editor.update(this.#parts.unpackText(packed) ?? editor.text);
    // In the playground's frame, the playground edits the chain, because it also stores it.
    if (location.protocol === 'blob:' && parent !== window) parent.postMessage(editor.text, '*');
    else if (place === undefined) this.#showEditor();
    else void this.#explore(place);
  };

  get isEdited(): boolean {
    return this.#source.text !== this.#original.text;
  }

  get #source(): ChainSource {
    return { ...this.#original, text: this.#editing.editor.text };
  }

  #hash(text = this.#source.text): string {
    return `#edit=${this.#parts.packText(text)}`;
  }

  #go(hash: string): void {
    this.addressBar.push(hash);
    this.follow();
  }

  #showEditor(): void {
    const { builder, editor } = this.#editing;
    const { steps = [] } = builder.draft ?? {};
    const link = this.isEdited ? this.#page?.link : this.linkInProof();
    // The explorer also counts the links inside a gap, which have no line.
    const step = steps.some((it) => it.isGap) ? undefined : steps[Number(link)];
    fill(this.element, this.#form);
    if (step) editor.goTo({ ...step.at, message: '' });
    this.#onEdit();
  }

  #onEdit(): void {
    this.addressBar.write(this.#hash());
    window.clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void this.#check(), DEBOUNCE_MS);
  }

  async #check(): Promise<void> {
    const { verdict, tone, words, fault } = await this.#parts.checkSource(this.#source);
    fill(this.#status, h('p', { class: `verdict ${tone}` }, capitalize(verdict)), words);
    this.#leave.disabled = verdict === 'error' || verdict === 'not finished';
    const place = { file: this.#editing.file, line: 1, column: 1, ...fault?.at };
    this.#editing.mark(
      fault ? [{ ...place, hint: fault.hint, message: `${fault.code}: ${fault.message}` }] : [],
    );
  }

  async #explore(place: string): Promise<void> {
    const result = await this.#parts.sourceSubject(this.#source);
    if (result.kind === 'invalid' || result.subject.kind !== 'given') return this.#showEditor();
    const prefix = `${this.#hash()}&`;
    const page = new ChainPage(result.subject, {
      read: () => `#${place}`,
      write: (hash) => this.addressBar.write(prefix + hash.slice(1)),
      push: (hash) => this.addressBar.push(prefix + hash.slice(1)),
    });
    this.#page = page;
    fill(this.element, page.element);
    page.follow();
  }
}
