import { type Child, fill, h, set } from '../../../explorer/browser/dom.js';
import { type FileRemark, SourceEditor } from '../../../explorer/browser/editing/source-editor.js';
import { BoardView } from '../../../explorer/browser/widgets/board-view.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import type { ChainOptions } from '../../../explorer/editable-text.js';
import { Editor, type UndoHistory } from '../../../explorer/editor/editor.js';
import type { DocumentHistory } from '../../../explorer/editor/store/document-history.js';
import type { Documents } from '../../../explorer/editor/store/documents.js';
import type { ProgramOutput } from '../program.js';
import {
  assignmentsIn,
  type Example,
  isInLine,
  mainFile,
  type Session,
  textFiles,
  withEdited,
  withoutFile,
  withRenamed,
} from '../session.js';
import { hintFor, type Tab } from '../tabs.js';
import { languageIn } from './languages.js';
import { questionButtons } from './questions.js';
import { rememberedFile, rememberFile } from './shown-file.js';

/**
 * What the user can do in the panel. The owner applies each action and then calls `show`. A session
 * is a command line and its files.
 */
export interface SourceActions extends UndoHistory {
  /** An edit by a keystroke. Several in quick succession are undone together. */
  type(session: Session): void;
  /** An edit that is an undo step of its own, such as renaming a file. */
  change(session: Session): void;
  /** Runs one of the tab's ready-made command lines. */
  readonly ask: (line: string) => void;
  readonly askForNextLine: () => void;
  open(files: readonly File[]): void;
  /** Reports that another file is on the screen. It needs no call of `show`. */
  switched(): void;
  readonly openChain: (text: string) => void;
  /** Resets the tab's first document, or deletes another one. */
  discard(): void;
}

/**
 * The playground's editor for a tab's files, with its toolbar and error list. A tab without files
 * shows its questions instead, which are ready-made command lines.
 */
export class SourcePanel {
  readonly #hint = h('p', {
    class: 'hint',
    // A phone shows only its first line until it is tapped.
    onclick: (): boolean => this.#hint.classList.toggle('open'),
  });
  readonly #name = h('input', {
    class: 'name',
    'aria-label': 'File name',
    title: 'Rename the file',
    spellcheck: 'false',
    autocapitalize: 'off',
    onchange: () => this.#rename(this.#name.value.trim()),
  });
  readonly #files = h('select', {
    'aria-label': 'File',
    onchange: () => this.select(this.#files.value),
  });
  readonly #picker = h('input', { type: 'file', multiple: true, hidden: true });
  readonly #openFolder = this.#openButton('Open folder', 'a folder');
  readonly #remove = textButton('Remove file', () => this.#removeFile(), {
    title: 'Remove this file from the document',
  });
  readonly #discard = textButton('', () => this.actions.discard());
  readonly #toolbar = h('div', { class: 'toolbar row' });
  readonly #questions = h('div', { class: 'questions' });
  readonly editing: SourceEditor;
  readonly element: HTMLElement;
  #history: DocumentHistory | undefined;
  #documentId = '';
  #session: Session = { line: '', files: {} };
  #remarks: readonly FileRemark[] = [];
  #goals: ProgramOutput['goals'];

  constructor(readonly actions: SourceActions) {
    const editor = new Editor((text, isTyped) => this.#edit(text, isTyped), languageIn, actions);
    this.editing = new SourceEditor(
      editor,
      BoardView,
      () => this.#chainOptions(),
      actions.openChain,
    );
    this.#picker.onchange = () => {
      actions.open([...this.#picker.files!]);
      this.#picker.value = '';
    };
    const toolbar = [
      this.#files,
      this.#name,
      this.#remove,
      this.#openButton('Open', 'files'),
      this.#openFolder,
      this.editing.buttons,
      this.#discard,
    ];
    fill(this.#toolbar, toolbar, this.#picker);
    this.element = h(
      'section',
      { class: 'source', 'aria-label': 'Input' },
      this.#hint,
      this.#questions,
      this.#toolbar,
      this.editing.body,
    );
  }

  /** The name of the file on the screen. Undefined if the session has no text file. */
  get file(): string | undefined {
    return this.editing.file || undefined;
  }

  /** `start` is the session with which the tab began. `news` is shown if the document is saved. */
  show(tab: Tab, start: Example, documents: Documents, news: readonly string[]): void {
    const history = documents.history();
    const session = history.current;
    const { editor, builder, download } = this.editing;
    const isSameLine = session.line === this.#session.line;
    const names = textFiles(session);
    const { file } = this.editing;
    const main = mainFile(session) ?? '';
    // The editor follows a command line that turns to another file.
    const isLeftBehind =
      isInLine(session, main) && !isInLine(this.#session, main) && !isInLine(session, file);
    const isSameFile = history === this.#history && names.includes(file) && !isLeftBehind;
    this.#session = session;
    if (isSameFile) editor.update(session.files[this.editing.file] as string);
    else if (history === this.#history) this.#showFile(main);
    else this.#showDocument(documents.id);
    if (!isSameLine) builder.show(this.#chainOptions());
    if (history !== this.#history) fill(this.#questions, questionButtons(tab, this.actions.ask));
    this.#history = history;
    fill(this.#discard, documents.id === tab.id ? 'Reset' : 'Delete');
    fill(this.#hint, withCode(hintFor(tab, start, session)));
    fill(this.#files, ...names.map((it) => new Option(it, it, false, it === this.editing.file)));
    set(this.#files, 'hidden', names.length < 2);
    // A tab with examples needs a file. Its last one goes with the document.
    set(this.#remove, 'hidden', names.length < (tab.questions ? 1 : 2));
    this.#openFolder.classList.toggle('wide-only', assignmentsIn(session).length === 0);
    set(this.#toolbar, 'hidden', names.length === 0 && !history.isEdited);
    for (const it of [this.#name, download, editor.element]) set(it, 'hidden', names.length === 0);
    set(this.#questions, 'hidden', names.length > 0);
    set(this.#hint, 'hidden', names.length > 0 && tab.questions !== undefined);
    for (const it of this.#questions.querySelectorAll('button'))
      set(it, 'aria-pressed', String(it.value === session.line));
    this.editing.showHistory(history, news);
  }

  /** Shows a result's errors and goals. */
  mark(remarks: readonly FileRemark[], goals?: ProgramOutput['goals']): void {
    const { builder, file } = this.editing;
    this.#remarks = remarks.filter((it) => textFiles(this.#session).includes(it.file));
    this.#goals = goals;
    this.editing.mark(this.#remarks, (name) => this.select(name));
    builder.showGoals(goals?.file === file ? goals.next : undefined, this.actions.askForNextLine);
  }

  /** Shows one of the session's text files, if it has that one. */
  select(name: string): void {
    if (!textFiles(this.#session).includes(name)) return;
    this.#showFile(name);
    this.mark(this.#remarks, this.#goals);
    this.actions.switched();
  }

  /** A browser's dialog selects either files or a folder, so each needs a button. */
  #openButton(label: string, choice: 'files' | 'a folder'): HTMLElement {
    const choose = (): void => {
      this.#picker.webkitdirectory = choice === 'a folder';
      this.#picker.click();
    };
    return textButton(label, choose, { title: `Open ${choice} from your computer` });
  }

  #chainOptions(): ChainOptions | string | undefined {
    const { file, editor } = this.editing;
    if (!file.endsWith('.chain') && !editor.text.startsWith('sameview/chain')) return undefined;
    const [option] = /--(first|problem|validity|uniform|deadline)\b/.exec(this.#session.line) ?? [];
    return option ? `To tap, remove ${option} and state it in the file’s header instead.` : {};
  }

  /** Opens a document on the file that this window showed last, or else on its main file. */
  #showDocument(id: string): void {
    const remembered = rememberedFile(id);
    const file = textFiles(this.#session).find((name) => name === remembered);
    this.#documentId = id;
    this.#showFile(file ?? mainFile(this.#session) ?? '');
  }

  #showFile(name: string): void {
    rememberFile(this.#documentId, name);
    this.#files.value = name;
    this.#name.value = name;
    this.#name.style.setProperty('--length', `${name.length}`);
    this.editing.open(name, name === '' ? '' : (this.#session.files[name] as string));
    this.editing.goToOpenEnd();
  }

  /** The session on the screen, with whatever its document has recorded since it was shown. */
  get #current(): Session {
    return this.#history?.current ?? this.#session;
  }

  #edit(text: string, isTyped: boolean): void {
    const edited = withEdited(this.#current, { [this.editing.file]: text });
    this.actions[isTyped ? 'type' : 'change'](edited);
  }

  #removeFile(): void {
    const { file } = this.editing;
    this.actions.change(withoutFile(this.#current, file));
    if (this.#history?.isSaved) this.editing.tell(`Removed ${file}. Undo brings it back.`);
  }

  /** A name without an extension keeps the old one. */
  #rename(typed: string): void {
    const name = typed.includes('.')
      ? typed
      : typed + (/\.\w+$/.exec(this.editing.file)?.[0] ?? '');
    this.#name.value = this.editing.file;
    if (name === this.editing.file) return;
    if (!/^[\p{L}\p{N}_][^#\\]*$/u.test(name))
      this.editing.tell(
        'A file name must start with a letter or a digit, and cannot contain # or \\.',
      );
    else if (Object.hasOwn(this.#session.files, name)) this.editing.tell(`${name} already exists.`);
    else {
      this.actions.change(withRenamed(this.#current, this.editing.file, name));
      this.select(name);
    }
  }
}

/** Sets the words between typographic quotes as code. */
function withCode(text: string): Child {
  return text.split(/[“”]/).map((part, i) => (i % 2 === 0 ? part : h('code', {}, part)));
}
