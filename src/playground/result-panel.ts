import { properties } from '../draw/render/svg-style.js';
import type { OfferingFrame, RunnerOffer } from '../explorer/algorithm/runner.js';
import { button } from '../explorer/browser/controls.js';
import { fill, h, set } from '../explorer/browser/dom.js';
import type { ProgramOutput } from './program.js';

/** What exit codes 0 and 1 mean for each command. Other exit codes carry no verdict. */
const JUDGEMENTS: Readonly<Record<string, readonly [good: string, bad: string]>> = {
  check: ['Accepted', 'Rejected'],
  similar: ['Similar', 'Not similar'],
  refute: ['Not refuted', 'Refuted'],
  run: ['No property violated', 'Property violated'],
  recover: ['Recovered', 'Domino effect'],
  replicate: ['Safe', 'Not safe'],
  graph: ['Connected', 'Not connected'],
};

const OTHERS: Readonly<Record<number, string>> = { 2: 'No answer', 3: 'Not finished' };

/** The margin on each side of a diagram, in pixels. */
const MARGIN = 16;

/** Shows a command's output and its diagram. */
export class ResultPanel {
  readonly #verdict = h('p', { class: 'verdict', role: 'status' });
  readonly #picture = h('div', {
    class: 'picture',
    hidden: true,
    tabindex: 0,
    role: 'group',
    'aria-label': 'Diagram',
  });
  readonly #text = h('pre', { tabindex: 0, 'aria-label': 'Command output' });
  readonly element = h(
    'section',
    { class: 'result', 'aria-label': 'Result' },
    this.#verdict,
    this.#picture,
    this.#text,
  );

  constructor() {
    this.#picture.attachShadow({ mode: 'open' });
  }

  /** The maximum width of a diagram, in pixels. */
  get width(): number {
    return this.#text.parentElement!.clientWidth - 2 * MARGIN;
  }

  /** Removes the old verdict and its text immediately. The diagram stays, but is dimmed. */
  wait(words = 'Working …'): void {
    set(this.element, 'aria-busy', 'true');
    this.#verdict.className = 'verdict';
    fill(this.#verdict, words);
  }

  /** `command` is the name of the command that produced the output. */
  show({ exit, stdout, stderr }: ProgramOutput, command = ''): void {
    const isJudged = exit === 0 || exit === 1;
    const words = isJudged
      ? (JUDGEMENTS[command]?.[exit] ?? '')
      : (OTHERS[exit] ?? 'This is a bug in sameview');
    const kind = isJudged ? (exit === 0 ? 'good' : 'bad') : 'unclear';
    const isPicture = stdout.startsWith('<svg');
    this.#tell(words, kind, `${stderr}${isPicture ? '' : stdout}`);
  }

  /** Reports that a command timed out. */
  showStopped(seconds: number): void {
    this.#tell('Stopped', 'unclear', `This took longer than ${seconds} seconds.\n`);
    this.draw(undefined);
  }

  /** Shows an SVG diagram, or hides the diagram if `svg` is undefined. */
  draw(svg: string | undefined): void {
    set(this.#picture, 'hidden', svg === undefined);
    this.#picture.shadowRoot!.innerHTML = svg === undefined ? '' : withColoursOfPage(svg);
  }

  #tell(words: string, kind: string, text: string): void {
    set(this.element, 'aria-busy', undefined);
    this.#verdict.className = `verdict ${kind}`;
    fill(this.#verdict, words);
    this.#text.textContent = text;
    set(this.#text, 'hidden', text === '');
  }
}

/** Replaces the light-theme colours in a diagram's style sheet with the page's current colours. */
function withColoursOfPage(svg: string): string {
  const colours = [...properties('light').matchAll(/(--[\w-]+):(#\w+)/g)];
  return svg.replace(/<style>.*?<\/style>/gs, (style) =>
    colours.reduce(
      (text, [, name, colour = '']) =>
        text.replace(new RegExp(`${colour}(?!\\w)`, 'g'), `var(${name})`),
      style.replace(/@media \(prefers-color-scheme:dark\)\{.*(?=<\/style>)/s, ''),
    ),
  );
}

/** Shows an explorer page in a modal dialog. The page can be saved as a standalone file. */
export class ExplorerDialog {
  readonly #frame: HTMLIFrameElement & OfferingFrame = h('iframe', { title: 'Explorer' });
  readonly #save = h('a', { download: 'sameview.html' }, 'Save this page');
  readonly #close = button('Close', 'Close (Escape)', () => this.element.close());
  readonly element: HTMLDialogElement = h(
    'dialog',
    { 'aria-label': 'Explorer', onclose: () => this.#frame.runners?.close() },
    h('div', {}, this.#save, this.#close),
    this.#frame,
  );

  /** `runners` run the page's algorithm, if the page cannot do that itself. */
  show(html: string, runners?: RunnerOffer): void {
    this.#frame.runners?.close();
    this.#frame.runners = runners;
    const address = URL.createObjectURL(new Blob([html], { type: 'text/html' }));
    this.#frame.src = address;
    this.#save.href = address;
    this.element.showModal();
  }
}
