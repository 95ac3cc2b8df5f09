import { Editor, type UndoHistory } from '../../editor/editor.js';
import { textButton } from '../../explorer/browser/controls.js';
import { type Child, each, fill, h, set } from '../../explorer/browser/dom.js';
import { save } from '../../explorer/browser/download.js';
import type { FileRemark } from '../program.js';
import { type Example, mainFile, type Session, textFiles, withRenamed } from '../session.js';
import { hintFor, type Tab } from '../tabs.js';
import { languageIn } from './languages.js';
import { questionButtons } from './questions.js';
import type { TabHistory } from './tab-history.js';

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
  open(files: readonly File[]): void;
  reset(): void;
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
  readonly #notice = h('p', { class: 'notice', role: 'status' });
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
    onchange: () => this.#showFile(this.#files.value),
  });
  readonly #picker = h('input', { type: 'file', multiple: true, hidden: true });
  readonly #download = textButton('Download', () =>
    save(this.#file, new Blob([this.#editor.text], { type: 'application/octet-stream' })),
  );
  readonly #undo = textButton('Undo', () => this.actions.undo());
  readonly #redo = textButton('Redo', () => this.actions.redo());
  readonly #toolbar = h('div', { class: 'toolbar' });
  readonly #questions = h('div', { class: 'questions' });
  readonly #remarks = h('ul', { class: 'remarks' });
  readonly #editor: Editor;
  readonly element: HTMLElement;
  #tab: Tab | undefined;
  #session: Session = { line: '', files: {} };
  #file = '';

  constructor(readonly actions: SourceActions) {
    this.#editor = new Editor((text) => this.#type(text), languageIn, actions);
    this.#picker.onchange = () => {
      actions.open([...this.#picker.files!]);
      this.#picker.value = '';
    };
    const toolbar = [
      this.#files,
      this.#name,
      textButton('Open', () => this.#picker.click(), { title: 'Open files from your computer' }),
      this.#download,
      h('span', { class: 'group' }, this.#undo, this.#redo),
      textButton('Reset', () => actions.reset(), { title: 'Restore the example of this tab' }),
    ];
    fill(this.#toolbar, toolbar, this.#picker);
    this.element = h(
      'section',
      { class: 'source', 'aria-label': 'Input' },
      this.#hint,
      this.#toolbar,
      this.#questions,
      this.#editor.element,
      h('p', { class: 'keys' }, 'Tab indents. To leave the editor, press Escape and then Tab.'),
      this.#remarks,
      this.#notice,
    );
  }

  /** `start` is the session with which the tab began. */
  show(tab: Tab, start: Example, history: TabHistory): void {
    const session = history.current;
    const names = textFiles(session);
    const isSameFile = tab === this.#tab && names.includes(this.#file);
    this.#session = session;
    if (isSameFile) this.#editor.update(session.files[this.#file] as string);
    else this.#showFile(mainFile(session) ?? '');
    if (tab !== this.#tab) fill(this.#questions, questionButtons(tab, this.actions.ask));
    this.#tab = tab;
    fill(this.#hint, withCode(hintFor(tab, start, session)));
    fill(this.#files, ...names.map((it) => new Option(it, it, false, it === this.#file)));
    set(this.#files, 'hidden', names.length < 2);
    set(this.#toolbar, 'hidden', names.length === 0 && !history.canUndo && !history.canRedo);
    for (const it of [this.#name, this.#download, this.#editor.element])
      set(it, 'hidden', names.length === 0);
    set(this.#questions, 'hidden', names.length > 0);
    for (const it of this.#questions.querySelectorAll('button'))
      set(it, 'aria-pressed', String(it.value === session.line));
    set(this.#undo, 'aria-disabled', String(!history.canUndo));
    set(this.#redo, 'aria-disabled', String(!history.canRedo));
    this.tell(history.isSaved ? '' : NOT_SAVED);
  }

  /** Shows a sentence until the next change. */
  tell(words: string): void {
    fill(this.#notice, words);
  }

  /** Marks the errors in the open file, and lists those of all files. */
  mark(all: readonly FileRemark[]): void {
    const remarks = all.filter(({ file }) => textFiles(this.#session).includes(file));
    const markOpenFile = (): void =>
      this.#editor.mark(remarks.filter(({ file }) => file === this.#file));
    const goTo = (remark: FileRemark): void => {
      if (remark.file !== this.#file) this.#showFile(remark.file);
      markOpenFile();
      this.#editor.goTo(remark);
    };
    markOpenFile();
    const items = remarks.map((it) => [
      textButton(`${it.file === this.#file ? 'Line' : `${it.file}, line`} ${it.line}`, () =>
        goTo(it),
      ),
      h('span', {}, it.message),
    ]);
    fill(this.#remarks, each('li', items));
  }

  #showFile(name: string): void {
    this.#file = name;
    this.#files.value = name;
    this.#name.value = name;
    this.#editor.open(name, name === '' ? '' : (this.#session.files[name] as string));
  }

  #type(text: string): void {
    this.actions.type({ ...this.#session, files: { ...this.#session.files, [this.#file]: text } });
  }

  /** A name without an extension keeps the old one. */
  #rename(typed: string): void {
    const name = typed.includes('.') ? typed : typed + (/\.\w+$/.exec(this.#file)?.[0] ?? '');
    this.#name.value = this.#file;
    if (name === this.#file) return;
    if (!/^[\p{L}\p{N}_][^#\\]*$/u.test(name))
      this.tell('A file name must start with a letter or a digit, and cannot contain # or \\.');
    else if (Object.hasOwn(this.#session.files, name)) this.tell(`${name} already exists.`);
    else this.actions.change(withRenamed(this.#session, this.#file, name));
  }
}

/** Sets the words between typographic quotes as code. */
function withCode(text: string): Child {
  return text.split(/[“”]/).map((part, i) => (i % 2 === 0 ? part : h('code', {}, part)));
}

const NOT_SAVED = 'This browser does not save your work here. Download it before you leave.';
