import { linkCount } from '../../../draw/model/outline.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { textbookCrashes } from '../../../proof/levels/failures-used.js';
import type { ProofLevel } from '../../../proof/levels/level.js';
import { processNames } from '../../../support/text/list.js';
import { processName } from '../../../support/text/names.js';
import { refutedIn } from '../../embedded-chain.js';
import { informerOf } from '../../tour/limit.js';
import type { TourStop } from '../../tour/stop.js';
import { titleOf } from '../../views/level-reasons.js';
import { statusOf } from '../../views/shown-step.js';
import { type Child, fill, h, label, set } from '../dom.js';
import { textButton } from '../widgets/controls.js';
import { decisionLegend, decisionStrips } from './decision-strips.js';
import type { ChainContext, ShownLink } from './panel.js';

/** A longer path is shown with only this many levels at each end. */
const PATH_END = 5;

/** In a bar with more parts, each segment stands for several. */
const MAX_SEGMENTS = 40;

/** With a larger f, the crashes are given as a number. */
const MAX_TOKENS = 8;

/**
 * The map of a proof, with one row for each level from the theorem down to a link. A row's
 * bar enlarges the span that is lit in the row above, and its tokens count the crashes in use.
 * During a tour of steps or statements, it lists those instead, and marks the ones that are done.
 */
export class ProofMap {
  readonly element: HTMLElement;
  readonly #title = h('h2');
  readonly #rows = h('ol', { class: 'levels' });

  constructor(
    readonly page: ChainContext,
    readonly tour: readonly TourStop[],
  ) {
    const { chain, subject } = page;
    const { blamesProcesses } = failuresOf(chain.model);
    const tokens = chain.model.failures?.includes('omission') ? 'faulty' : 'crashes';
    this.element = h(
      'nav',
      { class: 'outline map', 'aria-label': 'Map of the proof' },
      h(
        'div',
        { class: 'map-head row minor' },
        this.#title,
        blamesProcesses ? h('span', {}, tokens) : undefined,
      ),
      this.#rows,
      refutedIn(subject)?.samples.length ? decisionLegend(page.names) : undefined,
    );
  }

  show({ level, stop }: ShownLink): void {
    const hadFocus = this.#rows.contains(document.activeElement);
    const isListed = stop !== undefined && this.tour.some((it) => it.entry);
    const listed = this.tour.some((it) => it.entry && it.name) ? 'Steps' : 'Statements';
    const rows = isListed ? this.#entries(stop) : this.#path(level);
    fill(this.#title, isListed ? listed : 'Map');
    set(this.element, 'data-statements', isListed && listed === 'Statements');
    fill(this.#rows, rows, stop?.kind === 'limit' ? this.#deadEndRow(level) : undefined);
    if (hadFocus) this.#rows.querySelector<HTMLElement>('[aria-current]')?.focus();
  }

  /** An algorithm's decisions along the whole chain stay above the moves. */
  #entries(current: TourStop): Child {
    const { subject, chain, go } = this.page;
    const currentIndex = this.tour.indexOf(current);
    // The stops that prepare a step count as that step.
    const isPreparing = current.kind === 'move' || current.name === 'attempt';
    const position = Math.max(
      currentIndex,
      this.tour.findIndex((it, i) => isPreparing && i >= currentIndex && it.entry),
    );
    const entries = this.tour.map(({ entry, level }, stop) => {
      if (entry === undefined) return undefined;
      const { words, crashes, isGap } = entry;
      const done = h('b', { role: 'img', 'aria-label': 'done' }, '\u00a0✓');
      const content = [
        h('span', {}, label(words), stop < position && !isGap ? done : undefined),
        crashes === undefined ? undefined : this.#tokens(crashes),
      ];
      const look = { 'aria-current': stop === position && 'step' };
      const button = textButton(content, () => go({ level, stop }), look);
      return h('li', { class: 'entry', 'data-ahead': stop > position }, button);
    });
    return [refutedIn(subject) && this.#row(chain.whole, -1), entries];
  }

  #path(level: ProofLevel): Child {
    const { path } = level.deepest;
    const depth = level.path.length - 1;
    const isShown = (i: number): boolean =>
      i < PATH_END || i >= path.length - PATH_END || i === depth || path.length <= 2 * PATH_END + 1;
    return path.map((it, i): Child => {
      if (isShown(i)) return this.#row(it, i - depth);
      const hidden = path.findIndex((_, j) => j > i && isShown(j)) - i;
      return isShown(i - 1) ? h('li', { class: 'minor' }, `… ${hidden} more levels`) : undefined;
    });
  }

  /** `offset` is the number of levels by which the row lies below the current one. */
  #row(level: ProofLevel, offset: number): HTMLElement {
    const { subject, moves, go } = this.page;
    const statusText = (it: ProofLevel): string | undefined => {
      const found = statusOf(it, subject);
      return found === 'invalid' && !it.isLink ? `(link ${it.to} is invalid)` : found;
    };
    const own = statusText(level);
    const status = level.parent && statusText(level.parent) === own ? undefined : own;
    const content = [
      h('span', {}, label(titleOf(level, subject)), status && h('small', {}, ` ${status}`)),
      moves ? this.#tokens(textbookCrashes(level)) : this.#tokensOf(faultyAtOnce(level)),
    ];
    const [from, to] = level.parent ? litSpan(level.parent) : [0, 1];
    return h(
      'li',
      { 'data-ahead': offset > 0, style: `--from: ${100 * from}%; --to: ${100 * to}%` },
      textButton(content, () => go({ level }), {
        title: linkCount(level.links),
        'aria-current': offset === 0 && 'step',
      }),
      h('div', { class: 'span', 'aria-hidden': 'true' }, this.#segments(level)),
    );
  }

  /** The level and its neighbours. The whole chain shows an algorithm's decisions instead. */
  #segments(level: ProofLevel): Child {
    const { subject, chain, go } = this.page;
    const { parent } = level;
    const algorithm = refutedIn(subject);
    if (!parent) return algorithm ? decisionStrips(algorithm, chain) : h('i', { class: 'lit' });
    const length = Math.min(parent.size, MAX_SEGMENTS);
    return Array.from({ length }, (_, i) => {
      const isLit = i === segmentOf(level);
      // A part is built only when it is needed, because a level can have thousands.
      const part = (): ProofLevel =>
        isLit ? level : parent.part(Math.ceil((i * parent.size) / length));
      const segment: HTMLElement = h('i', {
        class: isLit && 'lit',
        'data-status': subject.kind === 'given' && statusOf(part(), subject),
        onclick: () => go({ level: part() }),
        onpointerenter: () => set(segment, 'title', titleOf(part(), subject)),
      });
      return segment;
    });
  }

  #deadEndRow(link: ProofLevel): HTMLElement {
    const { names, chain } = this.page;
    const informer = informerOf(link)!;
    const step = `silence ${processName(names, informer)} from round ${chain.model.rounds + 1}`;
    const words = h('span', {}, label(`${step}: no crash left`));
    return h('li', { class: 'dead-end' }, words, this.#tokensOf([...link.faulty, informer]));
  }

  #tokensOf(faulty: readonly number[]): HTMLElement | undefined {
    const who = faulty.length === 0 ? '' : `: ${processNames(faulty, this.page.names)}`;
    return this.#tokens(faulty.length, who);
  }

  #tokens(faulty: number, who = ''): HTMLElement | undefined {
    const { model } = this.page.chain;
    if (!failuresOf(model).blamesProcesses) return undefined;
    const used = `${faulty} of ${model.f}`;
    const tokens = Array.from({ length: Math.max(model.f, faulty) }, (_, i) =>
      h('i', { class: i >= model.f ? 'missing' : i < faulty && 'used' }),
    );
    const title = `${used} faulty${who}`;
    const look = { class: 'tokens', role: 'img', title, 'aria-label': title };
    return h('span', look, model.f > MAX_TOKENS ? used : tokens);
  }
}

/** The faulty processes of the end that has more. Both ends together can have more than f. */
function faultyAtOnce({ first, last }: ProofLevel): readonly number[] {
  const [before, after] = [faultyIn(first), faultyIn(last)];
  return [...(after.size > before.size ? after : before)];
}

function segmentOf({ parent, index }: ProofLevel): number {
  return Math.floor((index * Math.min(parent!.size, MAX_SEGMENTS)) / parent!.size);
}

/** The start and end of the lit segment in a level's row, as fractions of the bar. */
function litSpan(level: ProofLevel): readonly [number, number] {
  if (!level.parent) return [0, 1];
  const segments = Math.min(level.parent.size, MAX_SEGMENTS);
  return [segmentOf(level) / segments, (segmentOf(level) + 1) / segments];
}
