import { errorSentences } from '../../../report/chain/error-sentences.js';
import type { Diagnostic } from '../../../support/input/diagnostic.js';
import { capitalize } from '../../../support/text/capitalize.js';
import { type ChainSource, writtenSource } from '../../editable-text.js';
import {
  checkSource,
  formatOf,
  type SourceStatus,
  sourceSubject,
} from '../../editing/check-source.js';
import { Editor } from '../../editor/editor.js';
import { languageOf } from '../../editor/language.js';
import { packText, unpackText } from '../../editor/packed-text.js';
import { Documents } from '../../editor/store/documents.js';
import { isSameSession, mayHaveSecrets, type Session } from '../../editor/store/session.js';
import { rejectionOf } from '../../embedded-chain.js';
import type { ChainSubject } from '../../subject/subject.js';
import { hintSentence } from '../../views/rejection-words.js';
import { type Child, fill, h, set } from '../dom.js';
import type { AddressBar } from '../frame/address-bar.js';
import { embeddedText } from '../frame/embedded.js';
import type { Mode } from '../frame/page-frame.js';
import type { Presentation } from '../frame/presentation.js';
import type { ChainPage } from '../proof/chain-page.js';
import type { BoardView } from '../widgets/board-view.js';
import { textButton } from '../widgets/controls.js';
import {
  CHANGED_ELSEWHERE,
  documentMenu,
  type FileRemark,
  missingDocument,
  SourceEditor,
} from './source-editor.js';

/** The delay between the last keystroke and checking the chain, in milliseconds. */
const DEBOUNCE_MS = 150;

/** The documents outlive a change of size, in case the browser does not store them. */
let keptDocuments: Documents | undefined;

/**
 * The editor at `#edit=TEXT`, and the explorer for the edited chain at `#edit=TEXT&POSITION`.
 * `#edit` opens the source of what was on the screen. Every edit is stored in a document, and the
 * URL contains the text as well, so that it can be shared.
 */
export class EditPage implements Mode {
  readonly element = h('div', { class: 'mode' });
  readonly #original: ChainSource;
  readonly #documents: Documents;
  readonly #editing: SourceEditor;
  readonly #status = h('div', { class: 'row', role: 'status' });
  readonly #menu = h('span');
  readonly #delete = textButton('Delete', () => {
    if (this.#documents.delete()) this.#go(this.#hash(this.#original.text));
  });
  readonly #leave = textButton('Explore', () =>
    this.#source.text === this.#original.text
      ? location.assign('#proof')
      : this.#go(`${this.#hash()}&proof`),
  );
  readonly #form: HTMLElement;
  /** The source of the chain that was on the screen before editing. */
  #viewed: ChainSource;
  #page: ChainPage | undefined;
  #check = new AbortController();

  /** `page` has the classes of the page's own script, so that this script needs no copy. */
  constructor(
    subject: ChainSubject | undefined,
    readonly addressBar: AddressBar,
    readonly presentation: Presentation,
    readonly page: { readonly ChainPage: typeof ChainPage; readonly BoardView: typeof BoardView },
  ) {
    this.#original = this.#viewed = sourceOf(subject);
    const { file, text } = this.#original;
    keptDocuments ??= new Documents(formatOf(this.#original), this.#sessionOf(text));
    this.#documents = keptDocuments;
    const step = (direction: 'undo' | 'redo') => (): void => {
      this.#documents.history()[direction]();
      this.#show();
    };
    const onEdit = (edited: string, isTyped: boolean): void => {
      this.#documents.history().change(this.#sessionOf(edited), isTyped ? Date.now() : undefined);
      this.#show();
    };
    this.#editing = new SourceEditor(
      new Editor(onEdit, languageOf, { undo: step('undo'), redo: step('redo') }),
      page.BoardView,
      () => (formatOf(this.#source) === 'chain' ? this.#original : undefined),
      (empty) => this.#go(this.#hash(empty)),
    );
    const { buttons, body, builder } = this.#editing;
    const tools = [h('h1', {}, file), this.#menu, buttons, this.#delete, this.#leave];
    const toolbar = h('div', { class: 'toolbar row' }, tools);
    this.#form = h(
      'main',
      { class: 'workbench edit' },
      h('section', { class: 'source', 'aria-label': 'Your chain' }, toolbar, body),
      h('div', { class: 'answer' }, this.#status, builder.element),
    );
    window.onstorage = () => {
      if (this.#form.isConnected) this.#catchUp();
    };
  }

  readonly follow = (before?: Mode): void => {
    const [, packed, place] = /=([^&]*)(?:&(.*))?/.exec(this.addressBar.read()) ?? [];
    if (before?.subject) this.#viewed = sourceOf(before.subject);
    const isExplored = before === this && this.#page?.element.isConnected;
    const [shown, page] = isExplored ? [this.#source, this.#page] : [this.#viewed, before];
    const text = packed ? unpackText(packed) : shown.text;
    if (text === undefined) this.#showInstead(missingDocument('#edit'));
    // In the playground's frame, the playground edits the chain, because it has more commands.
    else if (location.protocol === 'blob:' && parent !== window)
      parent.postMessage(this.#sessionOf(text), '*');
    else {
      this.#select(text);
      if (place === undefined) this.#showEditor(page);
      else void this.#explore(place);
    }
  };

  get #source(): ChainSource {
    const { files } = this.#documents.history().current;
    return { ...this.#original, text: String(files[this.#original.file] ?? '') };
  }

  /**
   * The edited documents that this page checks as their command line says. Those with secret files
   * are left to the playground, because this page puts its text into the URL.
   */
  get #editedIds(): readonly string[] {
    return this.#documents.ids.filter((id) => {
      const { isEdited, current, sessions } = this.#documents.history(id);
      return isEdited && current.line === this.#original.line && !sessions.some(mayHaveSecrets);
    });
  }

  /** Follows another window, unless that has made the document secret. */
  #catchUp(): void {
    const { text } = this.#source;
    const history = this.#documents.history();
    if (!history.catchUp()) return;

    const isSecret = history.sessions.some(mayHaveSecrets);
    if (isSecret) this.#documents.open(this.#sessionOf(text));
    this.#show();
    if (!isSecret) this.#editing.tell(CHANGED_ELSEWHERE);
  }

  #sessionOf(text: string): Session {
    return { line: this.#original.line, files: { [this.#original.file]: text } };
  }

  /** Continues the document that has this text, or else opens a new one. */
  #select(text: string): void {
    const documents = this.#documents;
    const session = this.#sessionOf(text);
    for (const id of documents.ids) documents.history(id).catchUp();
    const same = this.#editedIds.filter((id) =>
      isSameSession(documents.history(id).current, session),
    );
    if (same.length === 0) documents.open(session);
    else if (!same.includes(documents.id)) documents.id = same.at(-1)!;
  }

  #hash(text = this.#source.text): string {
    return `#edit=${packText(text)}`;
  }

  #go(hash: string): void {
    this.addressBar.push(hash);
    this.follow();
  }

  /** Shows something other than the explorer, which ends a presentation. */
  #showInstead(content: HTMLElement): void {
    this.presentation.follow(undefined);
    fill(this.element, content);
  }

  /** Opens the current document. `before` is the page from which the reader comes. */
  #showEditor(before?: Mode): void {
    this.#showInstead(this.#form);
    this.#editing.open(this.#original.file, this.#source.text);
    this.#placeCursor(before);
    this.#show({ searchesFix: true });
  }

  /** Puts the cursor at the end of an unfinished chain, or else at the link that was on screen. */
  #placeCursor(before: Mode | undefined): void {
    const isRejected = before?.subject && rejectionOf(before.subject);
    if (!isRejected && this.#editing.goToOpenEnd()) return;

    const { builder, editor } = this.#editing;
    const { steps = [] } = builder.draft ?? {};
    // The explorer also counts the links inside a gap, which have no line.
    const step = steps.some((it) => it.isGap) ? undefined : steps[Number(before?.link)];
    if (step) editor.goTo({ ...step.at, message: '' });
  }

  /**
   * Brings the page and the URL up to date with the current document.
   * @param searchesFix whether to search for the fix that `check` names in its hint. That blocks
   * the page, so after an edit it waits for "Find a fix".
   */
  #show({ searchesFix = false } = {}): void {
    const history = this.#documents.history();
    const { text } = this.#source;
    const ids = this.#editedIds;
    const hasOthers = ids.some((it) => it !== this.#documents.id);
    this.#editing.editor.update(text);
    this.#editing.showHistory(history, [
      text === this.#viewed.text ? this.#viewed.notice : undefined,
      hasOthers && !history.isEdited ? 'Your earlier work is under Documents.' : undefined,
    ]);
    const choose = (id: string): void => {
      this.#documents.id = id;
      this.#go(this.#hash());
    };
    fill(this.#menu, documentMenu(this.#documents, ids, choose));
    set(this.#menu, 'hidden', !hasOthers);
    set(this.#delete, 'hidden', !history.isEdited);
    this.addressBar.write(this.#hash());
    const signal = this.#restartCheck();
    setTimeout(() => signal.aborted || void this.#showStatus(signal, { searchesFix }), DEBOUNCE_MS);
  }

  #restartCheck(): AbortSignal {
    this.#check.abort();
    this.#check = new AbortController();
    return this.#check.signal;
  }

  async #showStatus(signal: AbortSignal, { searchesFix = false }): Promise<void> {
    const status = await checkSource(this.#source, signal);
    if (signal.aborted) return;
    const { verdict, tone, words, hints = [], fault } = status;
    const sentences = [words ?? [], hints.map(hintSentence)].flat().join(' ');
    const badge = h('p', { class: `verdict ${tone}` }, capitalize(verdict));
    fill(this.#status, badge, sentences, this.#completionButton(status, signal));
    // A rejected proof has no chain to show.
    const hasLinks = verdict === 'rejected' && formatOf(this.#source) === 'chain';
    this.#leave.disabled = fault !== undefined && !hasLinks;
    const findFix = this.#showGoals(status, signal);
    if (fault === undefined) return this.#editing.mark([]);

    const found = searchesFix ? await status.findFix?.() : undefined;
    if (signal.aborted) {
      return;
    }

    const { hint, fix } = found ?? fault;
    const first = this.#remarkOn(fault, status.sentences);
    const later = (fault.others ?? []).map((other) => this.#remarkOn(other));
    this.#editing.mark([{ ...first, hint, fix, findFix }, ...later]);
  }

  #remarkOn(error: Diagnostic, sentences = errorSentences(error)): FileRemark {
    const place = { file: this.#editing.file, line: 1, column: 1, ...error.at };
    return { ...place, code: error.code, message: sentences.join(' ') };
  }

  #completionButton({ findCompletion }: SourceStatus, signal: AbortSignal): Child {
    const search = async (): Promise<void> => {
      const found = await findCompletion?.();
      if (signal.aborted) return;
      if (found === undefined) {
        this.#editing.tell('No small edit was found that completes this chain.');
        return;
      }

      const { at, message, hint, fix } = found;
      this.#editing.mark([
        { file: this.#editing.file, line: 1, column: 1, ...at, message, hint, fix },
      ]);
    };
    return findCompletion && textButton('Find a fix', search);
  }

  /** Shows the open goals. Returns a search for a fix that shows them too if it finds none. */
  #showGoals({ next, plan, findFix }: SourceStatus, signal: AbortSignal): SourceStatus['findFix'] {
    const { builder } = this.#editing;
    const askForLine = async (): Promise<void> => {
      const planned = await plan?.({ withLine: true });
      if (signal.aborted) return;
      builder.showGoals(planned);
      if (!planned?.fix) this.#editing.tell('No next line was found for this chain.');
    };
    builder.showGoals(next, askForLine);
    if (findFix === undefined) return undefined;

    return async () => {
      const found = await findFix();
      const planned = found.fix ? undefined : await plan?.({ withLine: false });
      if (!signal.aborted) builder.showGoals(planned, askForLine);
      return found;
    };
  }

  async #explore(place: string): Promise<void> {
    const signal = this.#restartCheck();
    const result = await sourceSubject(this.#source, signal);
    if (signal.aborted) return;
    if (result.kind === 'invalid' || result.subject.kind !== 'given') return this.#showEditor();
    const prefix = `${this.#hash()}&`;
    const addressBar: ChainPage['addressBar'] = {
      read: () => `#${place}`,
      write: (hash) => this.addressBar.write(prefix + hash.slice(1)),
      push: (hash) => this.addressBar.push(prefix + hash.slice(1)),
    };
    const page = new this.page.ChainPage(result.subject, addressBar, this.presentation);
    this.#page = page;
    fill(this.element, page.element);
    page.follow();
  }
}

/** The file that the page was made from, or else its chain written out. */
function sourceOf(subject: ChainSubject | undefined): ChainSource {
  const embedded = embeddedText('source');
  return subject && !embedded ? writtenSource(subject) : JSON.parse(embedded);
}
