import type { StreamParser } from '@codemirror/language';
import { typescript } from '@codemirror/legacy-modes/mode/javascript';
import type { Extension } from '@codemirror/state';
import { unpackText } from '../editor/packed-text.js';
import type { RunnerOffer } from '../explorer/algorithm/runner.js';
import { menu, textButton, themeButton } from '../explorer/browser/controls.js';
import { each, fill, h, set } from '../explorer/browser/dom.js';
import { editorParts, embeddedText } from '../explorer/browser/embedded.js';
import type { PythonAssets } from '../isolation/browser/python-assets.js';
import { isPython } from '../isolation/load/modules.js';
import { commandLineFault, commandsOf } from '../scenario/command-line.js';
import { drawingOf, exploringOf } from './drawing.js';
import { notationWords } from './notation-words.js';
import { OptionFields } from './option-fields.js';
import { type FileRemark, PlaygroundProgram, type ProgramInput, timeLimitOf } from './program.js';
import { ExplorerDialog, ResultPanel } from './result-panel.js';
import { type Example, formatSession, parseSession, type Session } from './session.js';
import { CHOSEN, QUESTIONS, STARTS, type TabStart } from './starts.js';

/** What the site's playground adds to run Python. */
export interface PythonSupport {
  /** Replaces the tab with the same name. */
  readonly start: TabStart;
  readonly mode: StreamParser<unknown>;
  download(): Promise<PythonAssets>;
  /** Runs the algorithm of the explorer's page that these commands write. */
  runners(input: ProgramInput, assets: PythonAssets): RunnerOffer;
}

/** Fills the page. The program and the examples are stored in separate, inert elements. */
export function openPlayground(python?: PythonSupport): void {
  const examples = JSON.parse(unpackText(embeddedText('examples')) ?? '[]') as readonly Example[];
  document.body.append(new Playground(examples, python).element, h('div'));
}

const { Editor, languageOf, codeMirror } = editorParts();

/** Every file that is not an algorithm uses one of sameview's own formats. */
function languageIn(name: string, python: PythonSupport | undefined): Extension {
  if (isPython(name)) return python ? codeMirror.StreamLanguage.define(python.mode) : [];
  return /\.[cm]?[jt]s$/.test(name)
    ? codeMirror.StreamLanguage.define(typescript)
    : [languageOf(name), notationOnHover(name)];
}

function notationOnHover(name: string): Extension {
  return codeMirror.hoverTooltip(({ state }, pos) => {
    const { text, from } = state.doc.lineAt(pos);
    const words = notationWords(name, text, pos - from);
    return words
      ? { pos, create: () => ({ dom: h('div', { class: 'cm-diagnostic' }, words) }) }
      : null;
  });
}

/** Wrapped lines would hide Python's indentation. */
const UNWRAPPED = 'div.cm-content[data-language=python] { white-space: pre; flex-shrink: 0 }';

function usesPython(commands: ProgramInput['commands']): boolean {
  return commands.flat().some(isPython);
}

/** The delay between the last keystroke and checking the text, in milliseconds. */
const PAUSE = 150;

/** The virtual directory that contains the files. */
const FOLDER = '/playground/here';

/** The page: a command line, its files, and the program's output. */
class Playground {
  readonly #program = new PlaygroundProgram();
  readonly #result = new ResultPanel();
  readonly #explorer = new ExplorerDialog();
  readonly #editor = new Editor(
    (text) => this.#edit(text),
    (name) => languageIn(name, this.python),
  );
  readonly #options = new OptionFields((line) => this.#change({ ...this.#session, line }));
  readonly #line = h('input', {
    class: 'line',
    'aria-label': 'Command line',
    spellcheck: 'false',
    autocapitalize: 'off',
    oninput: () => this.#change({ ...this.#session, line: this.#line.value }),
  });
  readonly #starts: readonly TabStart[];
  readonly #tabs: readonly HTMLButtonElement[];
  readonly #hint = h('p', { class: 'hint' });
  readonly #files = h('select', {
    'aria-label': 'File',
    onchange: () => this.#open(this.#files.value),
  });
  readonly #remarks = h('ul', { class: 'remarks' });
  readonly #questions = h('ul', { class: 'questions' });
  readonly #exploring = textButton('Explore', () => void this.#explore());
  readonly #examples: ReadonlyMap<string, Example>;
  readonly element: HTMLElement;
  #session: Session = { line: '', files: {} };
  #file = '';
  #timer: number | undefined;
  #turn = 0;
  #pythonAssets: PythonAssets | undefined;

  constructor(
    examples: readonly Example[],
    readonly python: PythonSupport | undefined,
  ) {
    this.#starts = STARTS.map((it) => (it.tab === python?.start.tab ? python.start : it));
    this.#examples = new Map(examples.map((it) => [it.name, it]));
    this.#tabs = [...STARTS.map(({ tab }) => tab), 'Any n and f'].map((name, i) =>
      textButton(name, () => this.#startTab(i)),
    );
    const questions = QUESTIONS.map(({ title, line }) =>
      textButton([title, h('code', {}, line)], () =>
        this.#start({ line, files: {} }, STARTS.length),
      ),
    );
    fill(this.#questions, each('li', questions));
    this.#editor.element.shadowRoot!.append(h('style', {}, UNWRAPPED));
    this.element = this.#build();
    window.addEventListener('hashchange', () => this.#follow());
    this.#follow();
  }

  #build(): HTMLElement {
    const input = [this.#hint, this.#files, this.#questions, this.#editor.element, this.#remarks];
    const prompt = h('span', { 'aria-hidden': 'true' }, 'sameview');
    const command = h('div', { class: 'command' }, prompt, this.#line, this.#exploring);
    const answer = h(
      'div',
      { class: 'answer' },
      command,
      this.#options.element,
      this.#result.element,
    );
    return h(
      'div',
      { class: 'playground' },
      this.#header(),
      h('nav', { 'aria-label': 'What to try' }, this.#tabs),
      h('main', {}, h('section', { class: 'source', 'aria-label': 'Input' }, input), answer),
      this.#explorer.element,
    );
  }

  #header(): HTMLElement {
    // Only the copy on the website has a link to the documentation.
    const docs = document.querySelector<HTMLLinkElement>('link[rel=help]')?.href;
    const share = textButton('Copy URL', () => {
      void navigator.clipboard?.writeText(location.href).then(() => fill(share, 'Copied'));
      setTimeout(() => fill(share, 'Copy URL'), 1500);
    });
    const choose = (it: (typeof CHOSEN)[number]) => this.#start(this.#examples.get(it.example)!);
    return h(
      'header',
      {},
      h('h1', {}, 'sameview'),
      h('p', {}, 'Everything is checked as you type. Nothing leaves your browser.'),
      textButton('Lesson', () => void this.#explore([['explore', '-o', '-']])),
      docs && h('a', { href: docs }, 'Documentation'),
      menu('Examples', 'More examples …', CHOSEN, (it) => it.title, choose),
      share,
      themeButton(),
    );
  }

  /** Shows the session in the URL, or else the first tab. */
  #follow(): void {
    const packed = location.hash.slice(1);
    if (packed !== '' && packed === formatSession(this.#session)) return;
    const shared = parseSession(packed);
    if (shared) this.#start(shared);
    else this.#startTab(0);
  }

  #startTab(index: number): void {
    const example = this.#examples.get(this.#starts[index]?.example ?? '');
    this.#start(example ?? { line: QUESTIONS[0]!.line, files: {} }, index);
  }

  #start(session: Session, tab = -1): void {
    for (const [i, it] of this.#tabs.entries()) set(it, 'aria-pressed', String(i === tab));
    fill(this.#hint, this.#starts[tab]?.hint ?? '');
    const names = Object.keys(session.files);
    const texts = names.filter((name) => typeof session.files[name] === 'string');
    fill(
      this.#files,
      texts.map((name) => h('option', { value: name }, name)),
    );
    set(this.#files, 'hidden', texts.length < 2);
    set(this.#editor.element, 'hidden', texts.length === 0);
    set(this.#questions, 'hidden', texts.length > 0);
    this.#session = session;
    this.#result.draw(undefined);
    this.#open(texts.find((name) => session.line.includes(name)) ?? texts[0] ?? '');
    this.#change(session, 0);
  }

  #open(name: string): void {
    const text = this.#session.files[name];
    this.#file = name;
    this.#files.value = name;
    this.#editor.open(name, typeof text === 'string' ? text : '');
  }

  #edit(text: string): void {
    const files = { ...this.#session.files, [this.#file]: text };
    this.#change({ ...this.#session, files });
  }

  /** Applies the user's edit, and runs the command line after a delay. */
  #change(session: Session, pause = PAUSE): void {
    this.#session = session;
    if (this.#line.value !== session.line) this.#line.value = session.line;
    this.#options.follow(session.line);
    // Any pending result is now stale.
    this.#turn++;
    this.#result.wait();
    fill(this.#remarks);
    clearTimeout(this.#timer);
    this.#timer = window.setTimeout(() => void this.#run(), pause);
  }

  async #run(): Promise<void> {
    const turn = this.#turn;
    const { line } = this.#session;
    history.replaceState(undefined, '', `#${formatSession(this.#session)}`);
    const commands = commandsOf(line);
    set(this.#exploring, 'hidden', exploringOf(commands) === undefined);
    const fault = commandLineFault(line) ?? (await this.#prepare(commands));
    if (turn !== this.#turn) return;
    if (fault !== undefined) {
      this.#result.draw(undefined);
      this.#result.show({ exit: 2, stdout: '', stderr: `${fault}\n` });
      return;
    }
    this.#result.wait();
    const run = this.#program.begin();
    const output = await run(this.#input(commands));
    if (turn !== this.#turn) return;
    if (output === undefined) {
      this.#result.showStopped(timeLimitOf(this.#input(commands)));
      return;
    }
    this.#result.show(output, commands.at(-1)?.[0]);
    this.#remark(output.remarks ?? []);
    const drawing = drawingOf(commands, output.again, this.#result.width);
    const drawn = drawing && (await run(this.#input(drawing)));
    if (turn !== this.#turn) return;
    this.#result.draw(drawn?.stdout.startsWith('<svg') ? drawn.stdout : undefined);
  }

  /** Downloads Python when a command first needs it. Returns the error message if that fails. */
  async #prepare(commands: ProgramInput['commands']): Promise<string | undefined> {
    if (!this.python || this.#pythonAssets || !usesPython(commands)) return undefined;
    this.#result.wait('Loading Python …');
    try {
      this.#pythonAssets = await this.python.download();
      return undefined;
    } catch (error) {
      return `Cannot download Python (${(error as Error).message}). Check your connection.`;
    }
  }

  #remark(all: readonly FileRemark[]): void {
    const remarks = all.filter(({ file }) => file === this.#file);
    this.#editor.mark(remarks);
    const items = remarks.map((it) => [
      textButton(`Line ${it.line}`, () => this.#editor.goTo(it)),
      h('span', {}, it.message),
    ]);
    fill(this.#remarks, each('li', items));
  }

  async #explore(commands = exploringOf(commandsOf(this.#session.line))): Promise<void> {
    if (commands === undefined) return;
    fill(this.#exploring, 'Opening …');
    await this.#prepare(commands);
    const input = this.#input(commands);
    const page = await this.#program.aside(input).finally(() => fill(this.#exploring, 'Explore'));
    if (page?.exit === 0)
      this.#explorer.show(page.stdout, input.python && this.python?.runners(input, input.python));
    else if (page) this.#result.show(page);
  }

  #input(commands: ProgramInput['commands']): ProgramInput {
    const files = Object.entries(this.#session.files).map(
      ([name, content]) =>
        [
          `${FOLDER}/${name}`,
          typeof content === 'string' ? content : Uint8Array.from(content),
        ] as const,
    );
    const python = usesPython(commands) ? this.#pythonAssets : undefined;
    return { commands, files, folder: FOLDER, python };
  }
}
