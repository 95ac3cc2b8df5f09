import { unpackText } from '../../explorer/editor/packed-text.js';
import type { DocumentHistory } from '../../explorer/editor/store/document-history.js';
import { Documents } from '../../explorer/editor/store/documents.js';
import '../../explorer/browser/editor-script.js';
import { fill, h, set } from '../../explorer/browser/dom.js';
import {
  CHANGED_ELSEWHERE,
  documentMenu,
  missingDocument,
} from '../../explorer/browser/editing/source-editor.js';
import { embeddedText } from '../../explorer/browser/frame/embedded.js';
import { onKeys } from '../../explorer/browser/keys.js';
import { menu, textButton, themeButton } from '../../explorer/browser/widgets/controls.js';
import { commandsOf } from '../../scenario/command-line.js';
import { newLine, substitutedLine } from './files/checking-line.js';
import { restoreHandedOut } from './files/handed-out.js';
import { planJoin } from './files/joining-files.js';
import { OutputKeeper } from './files/output-keeper.js';
import type { PlaygroundData } from './html.js';
import { linkTo } from './link/link.js';
import {
  isSecret,
  teachingCommandIn,
  withCurrentSecrets,
  withFreshIds,
  withSecrets,
} from './link/secret-files.js';
import { OptionFields } from './options/option-fields.js';
import { SubjectCommands } from './result/drawing.js';
import { type PythonSupport, SessionRunner } from './result/session-runner.js';
import {
  assignmentsIn,
  type DocumentVersion,
  type Example,
  formatSession,
  isInLine,
  type LinkedSession,
  parseSession,
  type Session,
  typeIn,
} from './session.js';
import { contentsOf, type OpenedFiles } from './source/opened-files.js';
import { SourcePanel } from './source/source-panel.js';
import { EXAMPLES, TABS, type Tab, tabFor, tabForType } from './tabs.js';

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

const NOT_OPENED = 'Nothing was opened yet, because this document has another version. ';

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
    askForNextLine: () => this.#askForNextLine(),
    open: (files) => void this.#open(files),
    switched: () => {
      this.#followFile();
      this.#runner.refresh();
    },
    openChain: (text) => this.#load({ line: 'check mine.chain', files: { 'mine.chain': text } }),
    discard: () => this.#discard(),
  });
  readonly #line = h('input', {
    class: 'line',
    'aria-label': 'Command line',
    spellcheck: 'false',
    autocapitalize: 'off',
    enterkeyhint: 'go',
    oninput: () => this.#onTyped({ ...this.#session, line: this.#line.value, holdsOutput: true }),
    onkeydown: onKeys({ Enter: () => this.#output.request(this.#runner.evaluation) }),
  });
  readonly #tabButtons = TABS.map((tab) => textButton(tab.title, () => this.#show(tab)));
  readonly #tabMenu: HTMLSelectElement = h(
    'select',
    { 'aria-label': 'Tab', onchange: () => this.#show(TABS[this.#tabMenu.selectedIndex]!) },
    TABS.map(({ title }) => h('option', {}, title)),
  );
  readonly #paneButtons = PANES.map((pane) => textButton(pane, () => this.#showPane(pane)));
  readonly #explore = textButton('Explore', () => void this.#runner.explore(this.#session), {
    title: 'Step through this in the explorer',
  });
  readonly #examples: ReadonlyMap<string, Example>;
  readonly #documents: ReadonlyMap<Tab, Documents>;
  readonly #documentMenu = h('span');
  readonly #copy = textButton('Copy URL', () => void this.#share(), {
    title: 'Copy a link to your work',
  });
  readonly #workbench = h('main', { class: 'workbench' });
  readonly #missing = missingDocument('#');
  readonly #output = new OutputKeeper({
    history: () => this.#history,
    change: (next, news) => {
      this.#runner.carryOver(next);
      this.#change(next, news);
    },
    offer: (label, accept) => this.#runner.status.offerOutput(label, accept),
    reject: (reason) => this.#runner.status.showRejection(reason),
  });
  readonly #options: OptionFields;
  readonly #runner: SessionRunner;
  readonly element: HTMLElement;
  #tab = TABS[0]!;
  #shown: DocumentHistory | undefined;

  constructor({ examples, options, flags }: PlaygroundData, python: PythonSupport | undefined) {
    this.#examples = new Map(examples.map((it) => [it.name, it]));
    this.#documents = new Map(TABS.map((tab) => [tab, new Documents(tab.id, this.#startOf(tab))]));
    this.#options = new OptionFields(options, (line) => this.#onTyped({ ...this.#session, line }));
    this.#runner = new SessionRunner(python, new SubjectCommands(flags), {
      mark: (remarks, goals) => this.#source.mark(remarks, goals),
      open: (session) => this.#load(session),
      read: (name) => {
        if (teachingCommandIn(this.#session.line)) this.#amend(withSecrets(this.#session, [name]));
      },
      shown: (evaluation) => this.#output.handle(evaluation),
      isSaved: (evaluation) => this.#output.isSaved(evaluation),
      download: (evaluation, name, bytes) => this.#output.download(evaluation, name, bytes),
    });
    this.#runner.explorer.onEdit = (source) => {
      const text = String(Object.values(source.files)).trim();
      const isOpen = Object.values(this.#session.files).some((it) => String(it).trim() === text);
      if (!isOpen) this.#loadFromExplorer(source);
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
    if (!this.#missing.hidden || !this.#history.catchUp()) return;
    this.#show(this.#tab, DELAY.algorithm, CHANGED_ELSEWHERE);
  }

  get #history(): DocumentHistory {
    return this.#documents.get(this.#tab)!.history();
  }

  get #session(): DocumentVersion {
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

  /** Displays a tab's current session with a notice, and runs it after `delay` milliseconds. */
  #show(tab: Tab, delay = 0, news = ''): void {
    const documents = this.#documents.get(tab)!;
    if (documents.history() !== this.#shown) {
      this.#shown = documents.history();
      this.#shown.catchUp();
      this.#runner.result.show(undefined);
      this.#source.mark([]);
      this.#showPane('Input');
    }
    this.#tab = tab;
    this.#output.reset();
    const { session, copies } = restoreHandedOut(this.#session);
    this.#amend(withCurrentSecrets(session, [...this.#history.sessions, session]));
    this.#showTab(tab);
    const { ids } = documents;
    fill(
      this.#documentMenu,
      documentMenu(documents, ids, (it) => this.#select(it)),
    );
    set(this.#documentMenu, 'hidden', ids.length < 2);
    const { line } = this.#session;
    if (this.#line.value !== line) this.#line.value = line;
    this.#options.follow(line);
    set(this.#explore, 'hidden', this.#runner.subjects.explore(commandsOf(line)) === undefined);
    this.#source.show(tab, this.#startOf(tab), documents, [news, ...copies.map(copyNews)]);
    this.#followFile();
    this.#runner.run(this.#session, delay);
  }

  /** Updates what depends on the file on the screen, which is the URL and the verdict's badge. */
  #followFile(): void {
    const session = this.#session;
    const name = this.#source.file;
    const { id } = this.#documents.get(this.#tab)!;
    // A document that is not stored yet can only be opened again from its contents.
    const isStored = id === this.#tab.id || this.#history.isEdited;
    const fragment = isStored ? id : formatSession({ ...session, shown: name });
    if (location.hash !== `#${fragment}`) history.replaceState(undefined, '', `#${fragment}`);

    const isUnchecked = name !== undefined && !isInLine(session, name);
    this.#runner.status.offerCheck(
      isUnchecked ? { name, check: () => this.#check(name) } : undefined,
    );
    this.#runner.setFile(name);
  }

  #check(name: string): void {
    const session = this.#session;
    const line = substitutedLine(session, name) ?? this.#newLine(session, name);
    this.#change({ ...session, line });
  }

  #newLine(session: Session, name: string): string {
    const tab = tabForType(typeIn(session, name) ?? 'chain');
    const earlier = [session, this.#documents.get(tab)!.history().current, this.#startOf(tab)];
    return newLine(session, name, earlier, this.#options.declared);
  }

  #onTyped(session: DocumentVersion): void {
    this.#history.change(session, Date.now());
    this.#show(this.#tab, this.#tab.id === 'algorithm' ? DELAY.algorithm : DELAY.other);
  }

  #undoOrRedo(direction: 'undo' | 'redo'): void {
    this.#history[direction]();
    this.#show(this.#tab, DELAY.other);
  }

  #change(session: DocumentVersion, news?: string): void {
    this.#history.change(session);
    this.#show(this.#tab, 0, news);
  }

  /** Updates what the document records about its files, which needs no run and no undo step. */
  #amend(session: DocumentVersion): void {
    if (session !== this.#session) this.#history.amend(session);
  }

  /** Opens a session as a document of its own. */
  #load({ line, files, shown }: LinkedSession, tab = tabFor({ line, files })): void {
    const session: DocumentVersion = { line, files, secretIds: [] };
    this.#documents.get(tab)!.open(session);
    this.#show(tab);
    if (shown !== undefined) this.#source.select(shown);
    // Without a file, the input has only the tab's own questions.
    if (Object.keys(files).length === 0) this.#showPane('Result');
  }

  /** Opens a stored document, because the URL contains any other until its first change. */
  #loadPrivately(session: Session, tab = tabFor(session)): void {
    this.#load({ line: session.line, files: {} }, tab);
    this.#change({ secretIds: [], ...session });
    this.#showPane('Input');
  }

  /** The explorer's source is as secret as the files that it was made from. */
  #loadFromExplorer(source: Session): void {
    const session = this.#session;
    const hasSecrets = Object.keys(session.files).some((name) => isSecret(session, name));
    if (hasSecrets) this.#loadPrivately(withSecrets(source, Object.keys(source.files)));
    else this.#load(source);
  }

  #discard(): void {
    const documents = this.#documents.get(this.#tab)!;
    if (documents.id === this.#tab.id) this.#history.change(withFreshIds(documents.start));
    else documents.delete();
    this.#show(this.#tab);
  }

  /**
   * Opens files from the user's computer as a new document, and checks the first that has a known
   * type. They join the current document instead if that has an assignment, or if none has a type.
   */
  async #open(chosen: readonly File[]): Promise<void> {
    const contents = await contentsOf(chosen);
    // A string is an error message.
    if (typeof contents === 'string') return this.#source.editing.tell(contents);
    if (assignmentsIn(this.#session).length > 0) return this.#join(contents);

    const opened = { line: '', files: contents.files };
    for (const name of [...assignmentsIn(opened), ...Object.keys(opened.files)]) {
      const type = typeIn(opened, name);
      if (type === undefined) continue;
      this.#loadPrivately({ ...opened, line: this.#newLine(opened, name) }, tabForType(type));
      return this.#source.select(name);
    }
    this.#join(contents);
  }

  /** Adds files to the current document, and asks first if they replace some of the user's. */
  #join(opened: OpenedFiles): void {
    const [first] = Object.keys(opened.files);
    if (first === undefined) return;

    const add = (): void => {
      const { next, news } = planJoin(this.#session, opened);
      this.#change(next, news);
      this.#source.select(first);
    };
    const { action } = planJoin(this.#session, opened);
    if (action === undefined) add();
    else this.#source.editing.tell([NOT_OPENED, textButton(action, add)]);
  }

  async #share(): Promise<void> {
    const run = await this.#runner.settled();
    const link = linkTo(this.#session, run, this.#source.file);
    this.#showPane('Input');
    if (link.kind === 'refused') return this.#source.editing.tell(link.reason);

    const url = new URL(`#${link.fragment}`, location.href).href;
    try {
      await navigator.clipboard.writeText(url);
      this.#source.editing.tell(`Copied a link. ${link.contents}`);
    } catch {
      window.prompt(`Copy this link. ${link.contents}`, url);
    }
  }
}

function copyNews(name: string): string {
  return `A worksheet that you have downloaded needs the earlier file, so it is kept as ${name}.`;
}
