import { unpackText } from '../editor/packed-text.js';
import { menu, textButton, themeButton } from '../explorer/browser/controls.js';
import { h, set } from '../explorer/browser/dom.js';
import { embeddedText } from '../explorer/browser/embedded.js';
import { commandsOf } from '../scenario/command-line.js';
import type { PlaygroundData } from './html.js';
import { OptionFields } from './options/option-fields.js';
import { exploreCommands } from './result/drawing.js';
import { type PythonSupport, SessionRunner } from './result/session-runner.js';
import {
  type Example,
  formatSession,
  isInLine,
  isSameSession,
  mainFile,
  parseSession,
  type Session,
  withRenamed,
} from './session.js';
import { textsOf } from './source/opened-files.js';
import { SourcePanel } from './source/source-panel.js';
import { type SessionStore, TabHistory } from './source/tab-history.js';
import { EXAMPLES, TABS, type Tab, tabFor } from './tabs.js';

/** Fills the page. The program and the examples are stored in separate, inert elements. */
export function openPlayground(python?: PythonSupport): void {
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

/** Even naming `localStorage` throws if the user has blocked it. */
const STORE: SessionStore = {
  getItem: (key) => localStorage.getItem(key),
  setItem: (key, value) => localStorage.setItem(key, value),
};

/**
 * The page: tabs, each with a session (a command line and its files) and the program's output.
 * Every edit is recorded in the tab's history, and then `#show` updates the page from there.
 */
class Playground {
  readonly #source = new SourcePanel({
    type: (session) => this.#onTyped(session),
    change: (session) => this.#load(this.#tab, session),
    ask: (line) => {
      this.#load(this.#tab, { line, files: {} });
      this.#showPane('Result');
    },
    undo: () => this.#undoOrRedo('undo'),
    redo: () => this.#undoOrRedo('redo'),
    open: (files) => void this.#open(files),
    reset: () => this.#load(this.#tab, this.#startOf(this.#tab), 'The example'),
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
  readonly #histories: ReadonlyMap<Tab, TabHistory>;
  readonly #options: OptionFields;
  readonly #runner: SessionRunner;
  readonly element: HTMLElement;
  #tab = TABS[0]!;

  constructor({ examples, options }: PlaygroundData, python: PythonSupport | undefined) {
    this.#examples = new Map(examples.map((it) => [it.name, it]));
    this.#histories = new Map(
      TABS.map((tab) => [tab, new TabHistory(STORE, `sameview/${tab.id}`, this.#startOf(tab))]),
    );
    this.#options = new OptionFields(options, (line) => this.#onTyped({ ...this.#session, line }));
    this.#runner = new SessionRunner(
      python,
      (remarks) => this.#source.mark(remarks),
      (session) => this.#load(tabFor(session), session, 'The algorithm'),
    );
    this.element = this.#build();
    this.#showPane('Input');
  }

  /** Opens the tab that the URL names, or loads the session that it contains. */
  follow(): void {
    const fragment = location.hash.slice(1);
    const named = TABS.find(({ id }) => id === fragment);
    const shared = named ? undefined : parseSession(fragment);
    if (shared) this.#load(tabFor(shared), shared, 'The link');
    else this.#show(named ?? TABS[0]!);
    if (!shared && !named && fragment !== '')
      this.#source.tell('The link is incomplete, so its content could not be loaded.');
  }

  /** Keeps this window in step with another one that has saved its work. */
  catchUp(): void {
    for (const [tab, versions] of this.#histories) {
      if (!versions.catchUp() || tab !== this.#tab) continue;
      this.#show(tab, DELAY.algorithm);
      this.#source.tell('This tab was changed in another window. Undo takes that change back.');
    }
  }

  get #session(): Session {
    return this.#histories.get(this.#tab)!.current;
  }

  #build(): HTMLElement {
    const { status, result, explorer, saveFigure } = this.#runner;
    const prompt = h('span', { 'aria-hidden': 'true' }, 'sameview');
    const command = h('div', { class: 'command' }, prompt, this.#line);
    const settings = h('div', { class: 'settings' }, command, this.#options.element);
    const panes = h('span', { class: 'panes group' }, this.#paneButtons);
    status.element.append(h('span', { class: 'actions' }, saveFigure, this.#explore), panes);
    const answer = [settings, status.element, result.element];
    return h(
      'div',
      { class: 'playground' },
      this.#header(),
      h('nav', { 'aria-label': 'What to try' }, this.#tabButtons, this.#tabMenu, this.#tools()),
      h('main', {}, this.#source.element, h('div', { class: 'answer' }, answer)),
      explorer.element,
    );
  }

  /** The site's copy has the site's header instead. */
  #header(): HTMLElement {
    return h(
      'header',
      { class: 'own-header' },
      h('h1', {}, 'sameview'),
      h('p', {}, 'Checked as you type, and saved in your browser. Nothing is uploaded.'),
      textButton('Lesson', () => void this.#runner.explore(this.#session, [['lesson', '-o', '-']])),
      themeButton(),
    );
  }

  #tools(): HTMLElement {
    const offered = EXAMPLES.filter(({ example }) => this.#examples.has(example));
    const choose = ({ example }: (typeof EXAMPLES)[number]): void => {
      const session = this.#examples.get(example)!;
      this.#load(tabFor(session), session, 'The example');
    };
    return h(
      'span',
      { class: 'tools' },
      menu('Examples', 'Examples', offered, (it) => it.title, choose),
      textButton('Copy URL', () => void this.#share(), { title: 'Copy a link to your work' }),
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

  /** Displays a tab's current session, and runs it after `delay` milliseconds. */
  #show(tab: Tab, delay = 0): void {
    if (tab !== this.#tab) {
      this.#runner.result.show(undefined);
      this.#source.mark([]);
      this.#showPane('Input');
    }
    this.#tab = tab;
    this.#tabMenu.selectedIndex = TABS.indexOf(tab);
    if (location.hash !== `#${tab.id}`) history.replaceState(undefined, '', `#${tab.id}`);
    for (const [i, it] of this.#tabButtons.entries())
      set(it, 'aria-pressed', String(TABS[i] === tab));
    const { line } = this.#session;
    if (this.#line.value !== line) this.#line.value = line;
    this.#options.follow(line);
    set(this.#explore, 'hidden', exploreCommands(commandsOf(line)) === undefined);
    this.#source.show(tab, this.#startOf(tab), this.#histories.get(tab)!);
    this.#runner.run(this.#session, delay);
  }

  #onTyped(session: Session): void {
    this.#histories.get(this.#tab)!.change(session, Date.now());
    this.#show(this.#tab, this.#tab.id === 'algorithm' ? DELAY.algorithm : DELAY.other);
  }

  #undoOrRedo(direction: 'undo' | 'redo'): void {
    this.#histories.get(this.#tab)![direction]();
    this.#show(this.#tab, DELAY.other);
  }

  /**
   * Replaces a tab's session. If that overwrites the user's work, and there is an `originLabel`
   * such as "The link", a notice says how to get the work back.
   */
  #load(tab: Tab, session: Session, originLabel?: string): void {
    const versions = this.#histories.get(tab)!;
    const losesWork = [session, this.#startOf(tab)].every(
      (it) => !isSameSession(it, versions.current),
    );
    versions.change(session);
    this.#show(tab);
    if (originLabel && losesWork && versions.isSaved)
      this.#source.tell(`${originLabel} has replaced what was in this tab. Undo brings it back.`);
  }

  /**
   * Opens files from the user's computer. The first file whose extension belongs to a tab selects
   * that tab and becomes its main file, and the tab's old files are replaced. If there is no such
   * file, all are added to the current tab.
   */
  async #open(chosen: readonly File[]): Promise<void> {
    const files = await textsOf(chosen);
    // A string is an error message.
    if (typeof files === 'string') return this.#source.tell(files);
    const [tab, name] =
      Object.keys(files).flatMap((file) =>
        TABS.filter((it) => it.files?.test(file)).map((it) => [it, file] as const),
      )[0] ?? [];
    if (tab === undefined || name === undefined)
      return this.#load(this.#tab, {
        ...this.#session,
        files: { ...this.#session.files, ...files },
      });
    const { current } = this.#histories.get(tab)!;
    // A command line that names no file would give a verdict on something else.
    const base = isInLine(current, mainFile(current) ?? '') ? current : this.#startOf(tab);
    const { line } = withRenamed(base, mainFile(base)!, name);
    this.#load(tab, { line, files }, name);
  }

  async #share(): Promise<void> {
    const url = new URL(`#${formatSession(this.#session)}`, location.href).href;
    try {
      await navigator.clipboard.writeText(url);
      this.#source.tell('Copied a link that contains this tab’s files and command line.');
    } catch {
      window.prompt('Copy this link:', url);
    }
  }
}
