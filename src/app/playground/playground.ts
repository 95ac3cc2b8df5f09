import { unpackText } from '../../explorer/editor/packed-text.js';
import type { DocumentHistory } from '../../explorer/editor/store/document-history.js';
import { Documents } from '../../explorer/editor/store/documents.js';
import '../../explorer/browser/editor-script.js';
import { fill, h, set } from '../../explorer/browser/dom.js';
import { documentMenu, missingDocument } from '../../explorer/browser/editing/source-editor.js';
import { embeddedText } from '../../explorer/browser/frame/embedded.js';
import { menu, textButton, themeButton } from '../../explorer/browser/widgets/controls.js';
import { commandsOf } from '../../scenario/command-line.js';
import type { PlaygroundData } from './html.js';
import { OptionFields } from './options/option-fields.js';
import { exploreCommands } from './result/drawing.js';
import { type PythonSupport, SessionRunner } from './result/session-runner.js';
import {
  type Example,
  formatSession,
  isInLine,
  mainFile,
  parseSession,
  type Session,
  withRenamed,
} from './session.js';
import { textsOf } from './source/opened-files.js';
import { SourcePanel } from './source/source-panel.js';
import { EXAMPLES, TABS, type Tab, tabFor, tabForFile } from './tabs.js';

/**
 * Fills the page. The program and the examples are stored in separate, inert elements. This script
 * is also the editor script of the explorer's pages that the playground writes, and there it does
 * nothing more. That saves a second copy of the editor.
 */
export function openPlayground(python?: PythonSupport): void {
  if (document.getElementById('program') === null) return;
  const data = JSON.parse(unpackText(embeddedText('data'))!) as PlaygroundData;
  const playground = new Playground(data, python);
  document.body.append(playground.element);
  playground.follow();
  window.addEventListener('hashchange', () => playground.follow());
  window.addEventListener('storage', () => playground.catchUp());
}

/** The delay between the last keystroke and the run, in milliseconds. */
const DELAY = { algorithm: 400, other: 150 };

/** The parts of a tab, of which a phone shows one at a time. */
const PANES = ['Input', 'Settings', 'Result'] as const;

/**
 * The page: tabs, each with documents (a command line and its files) and the program's output.
 * Every edit is recorded in the document's history, and then `#show` updates the page.
 */
class Playground {
  readonly #source = new SourcePanel({
    type: (session) => this.#onTyped(session),
    change: (session) => this.#change(session),
    ask: (line) => {
      this.#change({ line, files: {} });
      this.#showPane('Result');
    },
    undo: () => this.#undoOrRedo('undo'),
    redo: () => this.#undoOrRedo('redo'),
    open: (files) => void this.#open(files),
    openChain: (text) => this.#load({ line: 'check mine.chain', files: { 'mine.chain': text } }),
    discard: () => this.#discard(),
  });
  readonly #line = h('input', {
    class: 'line',
    'aria-label': 'Command line',
    spellcheck: 'false',
    autocapitalize: 'off',
    oninput: () => this.#onTyped({ ...this.#session, line: this.#line.value }),
  });
  readonly #tabButtons = TABS.map((tab) => textButton(tab.title, () => this.#show(tab)));
  readonly #tabMenu: HTMLSelectElement = h(
    'select',
    { 'aria-label': 'Tab', onchange: () => this.#show(TABS[this.#tabMenu.selectedIndex]!) },
    TABS.map(({ title }) => h('option', {}, title)),
  );
  readonly #paneButtons = PANES.map((pane) => textButton(pane, () => this.#showPane(pane)));
  readonly #explore = textButton(
    'Explore',
    () =>
      void this.#runner.explore(this.#session, exploreCommands(commandsOf(this.#session.line))!),
    { title: 'Step through this in the explorer' },
  );
  readonly #examples: ReadonlyMap<string, Example>;
  readonly #documents: ReadonlyMap<Tab, Documents>;
  readonly #documentMenu = h('span');
  readonly #copy = textButton('Copy URL', () => void this.#share(), {
    title: 'Copy a link to your work',
  });
  readonly #workbench = h('main', { class: 'workbench' });
  readonly #missing = missingDocument('#');
  readonly #options: OptionFields;
  readonly #runner: SessionRunner;
  readonly element: HTMLElement;
  #tab = TABS[0]!;
  #shown: DocumentHistory | undefined;

  constructor({ examples, options }: PlaygroundData, python: PythonSupport | undefined) {
    this.#examples = new Map(examples.map((it) => [it.name, it]));
    this.#documents = new Map(TABS.map((tab) => [tab, new Documents(tab.id, this.#startOf(tab))]));
    this.#options = new OptionFields(options, (line) => this.#onTyped({ ...this.#session, line }));
    this.#runner = new SessionRunner(
      python,
      (remarks, goals) => {
        this.#source.mark(remarks);
        this.#source.showGoals(goals, () => this.#askForNextLine());
      },
      (session) => this.#load(session),
    );
    this.#runner.explorer.onEdit = (source) => {
      const text = String(Object.values(source.files)).trim();
      const isOpen = Object.values(this.#session.files).some((it) => String(it).trim() === text);
      if (!isOpen) this.#load(source);
      this.#showPane('Input');
    };
    this.element = this.#build();
    this.#showPane('Input');
  }

  /**
   * Opens the document that the URL names, or loads the session that it contains. `#last-or-TAB`
   * names the document that was edited last, or a tab if there is none.
   */
  follow(): void {
    const fragment = location.hash.slice(1) || `last-or-${TABS[0]!.id}`;
    const [, tab] = /^last-or-(.*)/.exec(fragment) ?? [];
    const shared = parseSession(fragment);
    if (shared) this.#load(shared);
    else this.#select(tab === undefined ? fragment : (this.#lastEdited() ?? tab));
  }

  /** Keeps this window in step with another one that has saved the same document. */
  catchUp(): void {
    const show = (): void => this.#show(this.#tab, DELAY.algorithm);
    if (this.#missing.hidden) this.#source.editing.catchUp(this.#documents.get(this.#tab)!, show);
  }

  get #history(): DocumentHistory {
    return this.#documents.get(this.#tab)!.history();
  }

  get #session(): Session {
    return this.#history.current;
  }

  #lastEdited(): string | undefined {
    const edited = [...this.#documents.values()].filter((it) => it.history().isEdited);
    return edited.sort((a, b) => b.history().editedAt - a.history().editedAt)[0]?.id;
  }

  #select(id: string): void {
    const tab = TABS.find((it) => this.#documents.get(it)!.ids.includes(id));
    if (tab) {
      this.#documents.get(tab)!.id = id;
      this.#show(tab);
    } else this.#showTab(undefined);
  }

  /** Without a tab, the page says only that the link's document is missing. */
  #showTab(tab: Tab | undefined): void {
    set(this.#missing, 'hidden', tab !== undefined);
    for (const it of [this.#workbench, this.#copy]) set(it, 'hidden', tab === undefined);
    this.#tabMenu.value = tab?.title ?? '';
    for (const [i, it] of this.#tabButtons.entries())
      set(it, 'aria-pressed', String(TABS[i] === tab));
  }

  #build(): HTMLElement {
    const { status, result, explorer, saveFigure } = this.#runner;
    const prompt = h('span', { 'aria-hidden': 'true' }, 'sameview');
    const command = h('div', { class: 'command row' }, prompt, this.#line);
    const settings = h('div', { class: 'settings' }, command, this.#options.element);
    const panes = h('span', { class: 'panes group' }, this.#paneButtons);
    status.element.append(h('span', { class: 'actions row' }, saveFigure, this.#explore), panes);
    const answer = [settings, status.element, this.#source.editing.builder.element, result.element];
    fill(this.#workbench, this.#source.element, h('div', { class: 'answer' }, answer));
    return h(
      'div',
      { class: 'playground' },
      this.#header(),
      h('nav', { 'aria-label': 'What to try' }, this.#tabButtons, this.#tabMenu, this.#tools()),
      this.#workbench,
      this.#missing,
      explorer.element,
    );
  }

  /** The site's copy has the site's header instead. */
  #header(): HTMLElement {
    return h(
      'header',
      { class: 'own-header row' },
      h('h1', {}, 'sameview'),
      h('p', {}, 'Checked as you type, and saved in your browser. Nothing is uploaded.'),
      textButton('Lesson', () => void this.#runner.explore(this.#session, [['lesson', '-o', '-']])),
      themeButton(),
    );
  }

  #tools(): HTMLElement {
    const offered = EXAMPLES.filter(({ example }) => this.#examples.has(example));
    const choose = ({ example }: (typeof EXAMPLES)[number]): void =>
      this.#load(this.#examples.get(example)!);
    return h(
      'span',
      { class: 'tools row' },
      this.#documentMenu,
      menu('Examples', 'Examples', offered, (it) => it.title, choose),
      this.#copy,
    );
  }

  #showPane(pane: (typeof PANES)[number]): void {
    set(this.element, 'data-pane', pane);
    for (const [i, it] of this.#paneButtons.entries())
      set(it, 'aria-pressed', String(PANES[i] === pane));
  }

  #startOf({ starts = [], questions = [] }: Tab): Example {
    const [example] = starts.flatMap((it) => this.#examples.get(it.example) ?? []);
    return example ?? { name: '', line: questions[0]!.line, files: {} };
  }

  /** Checks once with `--next`. The command line stays, so each line has to be asked for. */
  #askForNextLine(): void {
    this.#runner.run({ ...this.#session, line: `${this.#session.line} --next` });
  }

  /** Displays a tab's current session, and runs it after `delay` milliseconds. */
  #show(tab: Tab, delay = 0): void {
    const documents = this.#documents.get(tab)!;
    if (documents.history() !== this.#shown) {
      this.#shown = documents.history();
      this.#shown.catchUp();
      this.#runner.result.show(undefined);
      this.#source.mark([]);
      this.#showPane('Input');
    }
    this.#tab = tab;
    this.#showTab(tab);
    const { ids, id } = documents;
    // A document that is not stored yet can only be opened again from its contents.
    const fragment = id === tab.id || this.#history.isEdited ? id : formatSession(this.#session);
    if (location.hash !== `#${fragment}`) history.replaceState(undefined, '', `#${fragment}`);
    fill(
      this.#documentMenu,
      documentMenu(documents, ids, (it) => this.#select(it)),
    );
    set(this.#documentMenu, 'hidden', ids.length < 2);
    const { line } = this.#session;
    if (this.#line.value !== line) this.#line.value = line;
    this.#options.follow(line);
    set(this.#explore, 'hidden', exploreCommands(commandsOf(line)) === undefined);
    this.#source.show(tab, this.#startOf(tab), documents);
    this.#runner.run(this.#session, delay);
  }

  #onTyped(session: Session): void {
    this.#history.change(session, Date.now());
    this.#show(this.#tab, this.#tab.id === 'algorithm' ? DELAY.algorithm : DELAY.other);
  }

  #undoOrRedo(direction: 'undo' | 'redo'): void {
    this.#history[direction]();
    this.#show(this.#tab, DELAY.other);
  }

  #change(session: Session): void {
    this.#history.change(session);
    this.#show(this.#tab);
  }

  /** Opens a session as a document of its own. */
  #load(session: Session, tab = tabFor(session)): void {
    this.#documents.get(tab)!.open(session);
    this.#show(tab);
  }

  #discard(): void {
    const documents = this.#documents.get(this.#tab)!;
    if (documents.id === this.#tab.id) this.#history.change(documents.start);
    else documents.delete();
    this.#show(this.#tab);
  }

  /**
   * Opens files from the user's computer. The first file that belongs to a tab selects
   * that tab and becomes the main file of a new document. If there is no such file, all are added
   * to the current document.
   */
  async #open(chosen: readonly File[]): Promise<void> {
    const files = await textsOf(chosen);
    // A string is an error message.
    if (typeof files === 'string') return this.#source.editing.tell(files);
    const [tab, name] =
      Object.entries(files)
        .map(([file, text]) => [tabForFile(file, text), file] as const)
        .find(([tab]) => tab !== undefined) ?? [];
    if (tab === undefined || name === undefined)
      return this.#change({ ...this.#session, files: { ...this.#session.files, ...files } });
    const { current } = this.#documents.get(tab)!.history();
    // A command line that names no file would give a verdict on something else.
    const base = isInLine(current, mainFile(current) ?? '') ? current : this.#startOf(tab);
    const { line } = withRenamed(base, mainFile(base)!, name);
    this.#load({ line, files }, tab);
  }

  async #share(): Promise<void> {
    const url = new URL(`#${formatSession(this.#session)}`, location.href).href;
    try {
      await navigator.clipboard.writeText(url);
      this.#source.editing.tell(
        'Copied a link that contains this document’s files and command line.',
      );
    } catch {
      window.prompt('Copy this link:', url);
    }
  }
}
