import type { BoardLayout } from '../../../draw/board/board-layout.js';
import { grouped } from '../../../support/text/count.js';
import type { BoardPair } from '../../lesson/pair.js';
import type { ViewsRow, ViewsTable } from '../../lesson/views.js';
import { each, fill, h, headerRow, label, set } from '../dom.js';
import { BoardView } from '../widgets/board-view.js';
import { textButton } from '../widgets/controls.js';
import { emphasised } from './emphasised.js';

const VERDICTS = { '': '', '=': 'witness', '≠': 'notices' } as const;

/** The reader's request for details lasts from scene to scene. */
let showsDetails = false;

/**
 * The previous and the current execution, with every process's view in both between them. Where
 * that is too much at once, the style sheet shows only the current execution and who notices the
 * change, until the reader asks for the rest.
 */
export class PairView {
  readonly #before: BoardView;
  readonly #after: BoardView;
  readonly #captions = [h('figcaption'), h('figcaption')] as const;
  readonly #between = h('div', { class: 'between' });
  readonly #key = h('p');
  readonly #compare = textButton('Compare the views', () => this.#showDetails(!showsDetails), {
    class: 'compare',
  });
  readonly element: HTMLElement;
  readonly legend: HTMLElement;

  /**
   * `onTouch` gets the name of the input, message or decision that was tapped in the current
   * execution, or undefined for a miss. With `isAlone`, only the current execution is shown.
   */
  constructor(onTouch: (handle: string | undefined) => void, { isAlone = false } = {}) {
    this.#before = new BoardView(onTouch);
    this.#after = new BoardView(onTouch, (layout) => this.#align(layout));
    const previous = h('figure', { class: 'previous' }, this.#captions[0], this.#before.element);
    const current = h('figure', { class: 'current' }, this.#captions[1], this.#after.element);
    this.element = isAlone
      ? h('div', { class: 'both lone' }, current)
      : h('div', { class: 'both' }, previous, this.#between, current);
    const viewKeys = isAlone ? [] : [this.#compare, this.#key];
    this.legend = h('div', { class: 'keys' }, viewKeys, this.#after.legend);
    this.#showDetails(showsDetails);
  }

  show(pair: BoardPair, motion?: Parameters<BoardView['show']>[1]): void {
    const { before, after, captions, outcome, between } = pair;
    const { n, rounds } = after.comparison.model;
    const isEnd = 'links' in between;
    for (const [i, it] of this.#captions.entries()) fill(it, emphasised(captions[i]!));
    const summary = (links: number): HTMLElement =>
      outcome === 'contradiction' ? contradiction(links) : collapsed(links);
    fill(this.#between, isEnd ? summary(between.links) : table(between));
    fill(this.#key, isEnd ? undefined : between.key);
    set(this.element, 'data-outcome', outcome);
    set(this.element, 'data-end', isEnd);
    set(this.element, 'data-deep', !isEnd && rounds > 1 && between.senders.length > 0);
    set(this.element, 'data-large', !isEnd && rounds > 1 && n > 3);
    set(this.element, 'data-playable', after.handles && (rounds > 1 ? 'crowded' : true));
    this.element.style.setProperty('--n', String(n));
    this.#after.show(after, motion);
    this.#before.show(before);
  }

  #showDetails(isShown: boolean): void {
    showsDetails = isShown;
    set(this.element, 'data-brief', !isShown);
    set(this.#compare, 'aria-expanded', String(isShown));
  }

  /** Puts each row of the table at the height of its process's line. */
  #align({ geometry }: BoardLayout): void {
    const lengths = { top: geometry.y(0), row: geometry.rowHeight, height: geometry.height };
    for (const [name, pixels] of Object.entries(lengths))
      this.#between.style.setProperty(`--${name}`, `${pixels / 16}em`);
  }
}

function table({ subject, senders, rows }: ViewsTable): HTMLElement {
  const from = h('span', { class: 'boxes', 'aria-hidden': 'true' }, each('span', senders));
  const hidden = (words: string) => h('span', { class: 'hidden' }, words);
  const side = (when: string) => [h('small', {}, `${subject} ${when}`), from.cloneNode(true)];
  const headers = headerRow([hidden('process'), side('before'), hidden('result'), side('after')]);
  return h('table', {}, h('thead', {}, headers), h('tbody', {}, rows.map(row)));
}

function row({ before, after, sign }: ViewsRow, p: number): HTMLElement {
  return h(
    'tr',
    { 'data-verdict': (before ?? after) ? VERDICTS[sign] : 'crashed' },
    h('th', { scope: 'row' }, `p${p}`),
    view(before, after),
    h('td', {}, h('b', {}, sign), h('small', {}, VERDICTS[sign])),
    view(after, before),
  );
}

/** Marks the boxes that differ from the other view. */
function view(own: ViewsRow['before'], other: ViewsRow['after']): HTMLElement {
  if (own === undefined) return h('td', {}, h('small', {}, 'crashed'));
  const boxes = own.map((box, i) => h(other && other[i] !== box ? 'mark' : 'span', {}, box));
  return h('td', {}, h('span', { class: 'boxes' }, boxes));
}

/** The end of the proof. */
function contradiction(links: number): HTMLElement {
  const side = (value: string, why: string) => h('p', {}, h('strong', {}, value), label(why));
  return h(
    'div',
    { class: 'contradiction' },
    h('h2', {}, 'Contradiction'),
    side('0', `is carried along all ${grouped(links)} links`),
    h('strong', {}, '≠'),
    side('1', 'is required by validity'),
  );
}

function collapsed(links: number): HTMLElement {
  const words = `${grouped(links)} links carry the decision 0`;
  return h('p', { class: 'collapsed' }, h('strong', {}, '≈'), words);
}
