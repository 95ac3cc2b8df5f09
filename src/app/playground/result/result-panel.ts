import { withColoursOfPage } from '../../../draw/render/svg-style.js';
import { type Child, fill, h, set } from '../../../explorer/browser/dom.js';
import { textButton } from '../../../explorer/browser/widgets/controls.js';
import { type TracedRound, traceTable } from '../../../topics/algorithms/playground-page.js';
import type { Session } from '../session.js';
import type { Evaluation } from './evaluate.js';

/** The margin on each side of a diagram, in pixels. */
const MARGIN = 16;

const MIN_SCALE = 0.6;

/** A report with more lines than this goes below its diagram. */
const MAX_LEADING_LINES = 10;

/** Downloads one of the files that a command line has written. */
export type DownloadFile = (evaluation: Evaluation, name: string, bytes: Uint8Array) => void;

/** Shows a command's report and its diagram. */
export class ResultPanel {
  readonly element = h('section', { class: 'result', 'aria-label': 'Result' });
  #shown: Evaluation | undefined;

  /** `open` is called with an algorithm that the reader wants to edit. */
  constructor(
    readonly open: (session: Session) => void,
    readonly download: DownloadFile,
  ) {}

  /** The maximum width of a diagram, in pixels. On a phone, the panel itself may be hidden. */
  get width(): number {
    return (this.element.clientWidth || document.body.clientWidth) - 2 * MARGIN;
  }

  /** Dims the result, which stays in place until there is a new one. */
  markOutdated(): void {
    set(this.element, 'aria-busy', 'true');
    // Its files no longer belong to the document on the screen.
    for (const button of this.#downloadButtons) button.disabled = true;
  }

  /** Folds the last result away, because no new one will replace it. */
  showStopped(): void {
    const earlier = this.#shown && folded('Result for an earlier version', partsOf(this.#shown));
    set(this.element, 'aria-busy', undefined);
    fill(this.element, h('p', { class: 'note' }, 'This version has no result yet.'), earlier);
  }

  /** `subject` names what the result is about, if that is not the file on the screen. */
  show(evaluation: Evaluation | undefined, subject?: string): void {
    const { missing, algorithm } = evaluation ?? {};
    const focused = this.#downloadButtons.findIndex((button) => button.matches(':focus'));
    this.#shown = evaluation;
    set(this.element, 'aria-busy', undefined);
    fill(
      this.element,
      subject && h('h2', { class: 'subject' }, `Result for ${subject}`),
      missing && h('p', { class: 'note missing' }, missing),
      evaluation && [downloadsOf(evaluation, this.download), partsOf(evaluation)],
      algorithm && this.#sourceOf(algorithm),
    );
    this.#downloadButtons[focused]?.focus();
  }

  get #downloadButtons(): readonly HTMLButtonElement[] {
    return [...this.element.querySelectorAll<HTMLButtonElement>('.downloads button')];
  }

  #sourceOf(algorithm: Session): Child {
    const source = Object.values(algorithm.files).join('');
    return [
      h('h2', {}, 'The algorithm'),
      textButton('Open in the Algorithm tab', () => this.open(algorithm)),
      scrolling('pre', 'algorithm', 'Source code', source),
    ];
  }
}

/** A button for each file that the command line has written, apart from hidden ones. */
function downloadsOf(evaluation: Evaluation, download: DownloadFile): Child {
  const buttons = [...(evaluation.written ?? [])]
    .filter(([path]) => !/(?:^|\/)\.[^./]/.test(path))
    .map(([path, bytes]) => {
      const name = path.replace(/.*\//s, '');
      return textButton(`Download ${name}`, () => download(evaluation, name, bytes));
    });
  return buttons.length === 0 ? undefined : h('p', { class: 'downloads row' }, buttons);
}

function partsOf(evaluation: Evaluation): Child {
  const { stdout, stderr, printed, figure, whyNoFigure, counterexample } = evaluation;
  const text = stderr + stdout;
  const report =
    text === '' ? undefined : scrolling('pre', 'report', 'Command output', linesOf(text));
  const picture = figure === undefined ? undefined : pictureOf(figure);
  const prints = printed ? scrolling('pre', 'printed', 'Printed output', printed) : undefined;
  if (counterexample && picture)
    return [
      picture,
      counterexample.notes.map((note) => h('p', { class: 'note' }, note)),
      counterexample.trace && traceOf(counterexample.trace),
      prints && [h('h2', {}, 'Printed in this execution'), prints],
      folded('Text report', report),
    ];
  const isShort = text.split('\n').length <= MAX_LEADING_LINES;
  return [
    isShort ? [report, picture] : [picture, report],
    whyNoFigure && h('p', { class: 'note' }, `There is no figure: ${whyNoFigure}`),
    prints && [h('h2', {}, 'Printed by your algorithm'), prints],
  ];
}

/** Sentences wrap, but a diagram or a source line with its carets scrolls instead. */
function linesOf(text: string): Child {
  return text
    .split(/((?:^.*[│─].*\n)+)/m)
    .map((part, i) => (i % 2 === 0 ? part : h('span', { class: 'aligned', tabindex: 0 }, part)));
}

function traceOf(trace: readonly TracedRound[]): Child {
  return [
    h('h2', {}, 'Trace'),
    h('p', { class: 'minor' }, 'What led to the violation is ', h('mark', {}, 'marked'), '.'),
    scrolling('div', 'trace', 'Trace', traceTable(trace)),
  ];
}

function pictureOf(svg: string): HTMLElement {
  const picture = scrolling('div', 'picture', 'Diagram', undefined);
  picture.attachShadow({ mode: 'open' }).innerHTML = withColoursOfPage(svg);
  // A diagram shrinks to the panel's width, but only as far as its text stays legible.
  const { style, width } = picture.shadowRoot!.querySelector('svg')!;
  const least = MIN_SCALE * width.baseVal.value;
  style.cssText = `display: block; height: auto; max-width: max(100%, ${least}px)`;
  return picture;
}

/** An element that may scroll, so the keyboard must be able to reach it. */
function scrolling(tag: 'pre' | 'div', kind: string, name: string, content: Child): HTMLElement {
  return h(tag, { class: kind, tabindex: 0, role: 'group', 'aria-label': name }, content);
}

function folded(title: string, content: Child): HTMLElement {
  return h('details', {}, h('summary', {}, title), content);
}
