import { layOutDiagram } from '../../../draw/layout/diagram/standalone-diagram.js';
import type { Figure } from '../../../draw/layout/figure.js';
import { layOutPicture } from '../../../draw/layout/lay-out-picture.js';
import { legendOf } from '../../../draw/layout/legend.js';
import { decisionPhrases } from '../../../draw/model/decision.js';
import { defaultMessages, linkDiagrams } from '../../../draw/model/link-diagrams.js';
import {
  namedCell,
  namedRelation,
  type PictureCell,
  picture,
  symbolOf,
} from '../../../draw/model/picture.js';
import {
  containsLink,
  defaultZoom,
  type Viewport,
  viewportOf,
  type Zoom,
} from '../../../draw/model/viewport.js';
import type { NumberedStep } from '../../../similarity/chain/excerpt.js';
import type { ForcedDecision } from '../../../similarity/chain/forced-decision.js';
import { executionSummary, shortNotation } from '../../../similarity/link/execution-summary.js';
import type { Names } from '../../../support/text/names.js';
import { executionTitle } from '../../embedded-chain.js';
import { arrange } from '../../pair-arrangement.js';
import type { ChainSubject } from '../../subject/subject.js';
import { linkRelation } from '../../views/shown-step.js';
import { fill, h, label, set } from '../dom.js';
import { legendItem, legendList, panelElements } from '../widgets/drawing.js';
import { freeRoom, NOTES_HEIGHT } from './free-room.js';
import type { ChainContext, ShownLink } from './panel.js';
import { Minimap, ZoomControls } from './zoom-controls.js';

/**
 * The space-time diagrams of both executions of a link, with their differences marked. If there are
 * too many processes or rounds, only a part is drawn, with a map of the whole.
 */
export class LinkView {
  readonly element: HTMLElement;
  readonly #drawings = [0, 1].map(() => h('div', { class: 'drawing' }));
  readonly #legend = legendList();
  readonly #captions = [h('figcaption'), h('figcaption')] as const;
  readonly #relation = h('div', { class: 'relation' });
  readonly #pair: HTMLElement;
  readonly #notes = h('p', { class: 'notes' });
  readonly #controls = new ZoomControls((zoom) => this.#setZoom(zoom));
  readonly #minimap = new Minimap((round, process) => this.#lookAt(round, process));
  readonly #allMessages = h('input', { type: 'checkbox', onchange: () => this.#draw() });
  readonly #messages = h('label', { class: 'messages' }, this.#allMessages, 'show all messages');
  /**
   * The reader's choice of how much to draw, which round to centre on, and which processes to keep
   * in view (`pinned`). Undefined until the reader changes the default.
   */
  #zoom: Zoom | undefined;
  #shown: ShownLink | undefined;
  #cachedViewport: { readonly key: string; readonly viewport: Viewport } | undefined;
  #availableSize: { readonly width: number; readonly height: number } | undefined;

  constructor(readonly page: ChainContext) {
    const figure = (i: 0 | 1) =>
      h('figure', { class: 'execution' }, this.#captions[i], this.#drawings[i]);
    this.#pair = h('div', { class: 'pair' }, figure(0), this.#relation, figure(1));
    const below = h('div', { class: 'below' }, this.#legend, this.#messages, this.#notes);
    const parts = [this.#pair, below, this.#controls.element, this.#minimap.element];
    this.element = h('div', { class: 'link-view' }, ...parts);
    new ResizeObserver(() => this.#measure()).observe(this.element);
    window.addEventListener('resize', () => this.#measure());
  }

  show(link: ShownLink): void {
    const isNewLink = link.after !== this.#shown?.after;
    if (isNewLink && this.#zoom) this.#zoom = { ...this.#zoom, centre: undefined };
    this.#shown = link;
    const { before, after, names } = link;
    set(this.#pair, 'data-single', before.index === after.index ? 'true' : undefined);
    for (const [i, step] of [before, after].entries()) {
      const name = nameOf(step, i);
      fill(
        this.#captions[i]!,
        captionOf({ ...step, name }, names, this.page.subject),
        forcedText(link.forcedAt(step)),
      );
    }
    this.#showRelation();
    this.#availableSize = undefined;
    this.#measure();
  }

  /** Both diagrams as one figure to download. Call `show` first. */
  figure(): Figure {
    const { level, before, after, names, forcedAt } = this.#link;
    const steps = level.links === 0n ? [before] : [before, after];
    // The page has the decisions in its captions, and the figure has them below its diagrams.
    const cells = this.#cells(this.#viewport()).flatMap((cell, i) => {
      const step = steps[i];
      return step ? { ...cell, diagram: { ...cell.diagram, decision: forcedAt(step) } } : [];
    });
    const summaries = steps.map(({ execution }) => executionSummary(execution, names));
    const both = picture(cells.map((it) => it.name).join(' and '), summaries.join(' and '), cells);
    return layOutPicture(both, { size: 'full', width: 1400 });
  }

  /** Redraws the diagrams if the space for them has changed. */
  #measure(): void {
    const room = freeRoom(this.element);
    const { width, height } = this.#availableSize ?? {};
    if (room?.width === width && room?.height === height) return;
    this.#availableSize = room;
    this.#draw();
  }

  /** Draws both executions as large as space allows. Does nothing while the tab is hidden. */
  #draw(): void {
    if (
      this.#shown === undefined ||
      this.#availableSize === undefined ||
      this.#availableSize.width === 0
    )
      return;
    const { before, after, names } = this.#shown;
    const viewport = this.#viewport();
    const diagrams = this.#cells(viewport).map((it) => it.diagram);
    const height = this.#availableSize.height - (diagrams[1]!.notes.length > 0 ? NOTES_HEIGHT : 0);
    const { isBeside, width, scale, metrics } = arrange(diagrams[0]!, {
      ...this.#availableSize,
      height,
    });
    set(this.#pair, 'data-beside', isBeside);
    for (const [i, step] of [before, after].entries()) {
      const panels = layOutDiagram(diagrams[i]!, { ...metrics, hasFrame: true }, width / scale);
      fill(
        this.#drawings[i]!,
        panelElements(panels, describe(step, names, this.page.subject), scale),
      );
    }
    fill(this.#legend, legendOf(diagrams).map(legendItem));
    this.#notes.textContent = diagrams[1]!.notes.join('; ');
    this.#showZoom(viewport);
  }

  /** @throws if nothing is shown yet */
  get #link(): ShownLink {
    if (this.#shown === undefined) throw new Error('nothing is shown yet');
    return this.#shown;
  }

  #currentZoom(): Zoom {
    return this.#zoom ?? defaultZoom(this.#link.comparison.model);
  }

  /**
   * The processes and rounds to draw. They stay the same until the zoom or the selected process
   * changes, or a link no longer fits.
   */
  #viewport(): Viewport {
    const { comparison, reason, process, witness, decisions } = this.#link;
    const zoom = this.#currentZoom();
    const pinned = process === undefined ? zoom.pinned : [process, ...zoom.pinned];
    const key = JSON.stringify({ ...zoom, pinned, decisions });
    const cached = this.#cachedViewport;
    if (cached?.key === key && containsLink(cached.viewport, reason, witness))
      return cached.viewport;
    const wanted = witness === undefined ? pinned : [...pinned, witness];
    const focus = decisions && {
      processes: wanted,
      decisions: [decisions.before, decisions.after],
    };
    const viewport = viewportOf(comparison, { ...zoom, pinned: wanted }, focus);
    this.#cachedViewport = { key, viewport };
    return viewport;
  }

  #cells(viewport: Viewport): readonly PictureCell[] {
    const { before, after, comparison, process, witness, decisions, names } = this.#link;
    // A single execution is compared with nothing.
    const reason = this.#link.level.links === 0n ? undefined : this.#link.reason;
    const defaults = defaultMessages(comparison.model.n);
    const messages = this.#allMessages.checked ? 'all' : defaults;
    set(this.#messages, 'hidden', defaults === 'all');
    const viewer = process ?? witness;
    const diagrams = linkDiagrams({
      comparison,
      reason,
      viewer,
      viewport,
      messages,
      decisions,
    });
    const relation = linkRelation(comparison, this.#link.claimedWitness);
    return [before, after].map((step, i) => {
      const cell = { diagram: diagrams[i]!, name: nameOf(step, i) };
      return namedCell({ ...cell, relation: i === 0 ? undefined : relation }, names);
    });
  }

  /** Shows the minimap and zoom controls only if part of the diagram is out of view. */
  #showZoom(viewport: Viewport): void {
    const { comparison, witness } = this.#link;
    const { n, rounds } = comparison.model;
    const showsEverything =
      viewport.processes.length === n && viewport.to - viewport.from + 1 === rounds;
    set(this.#minimap.element, 'hidden', showsEverything);
    set(this.#controls.element, 'hidden', showsEverything);
    if (showsEverything) return;
    this.#minimap.show(comparison, viewport, witness);
    this.#controls.show(comparison, this.#currentZoom(), viewport);
  }

  /** Centres on a round and pins a process. Only the three latest pins are kept. */
  #lookAt(round: number, process: number): void {
    const zoom = this.#currentZoom();
    const pinned = [process, ...zoom.pinned.filter((p) => p !== process)].slice(0, 3);
    this.#setZoom({ ...zoom, centre: round, pinned });
  }

  #setZoom(zoom: Zoom): void {
    this.#zoom = zoom;
    this.#draw();
  }

  #showRelation(): void {
    const { comparison, claimedWitness, names } = this.#link;
    const relation = linkRelation(comparison, claimedWitness);
    const { sign, witness } = symbolOf(namedRelation(relation, names));
    set(this.#relation, 'class', `relation ${relation.kind}`);
    fill(
      this.#relation,
      h('span', { class: 'sign' }, sign),
      h('span', { class: 'who' }, label(witness)),
    );
  }
}

/** The execution's own name, or else its side of the pair. */
function nameOf({ name }: NumberedStep, side: number): string {
  return name ?? (side === 0 ? 'before' : 'after');
}

function captionOf(
  { index, execution, name = '' }: NumberedStep,
  names: Names,
  subject: ChainSubject,
): readonly Node[] {
  const summary = executionSummary(execution, names);
  const isNotation = shortNotation(execution, names) !== undefined;
  return [
    h('span', { class: 'name' }, label(name)),
    h('span', { class: 'notation' }, executionTitle(subject, index)),
    isNotation
      ? h('code', { class: 'notation' }, summary)
      : h('span', { class: 'brief' }, label(summary)),
  ];
}

function forcedText(decision: ForcedDecision<string> | undefined): HTMLElement | undefined {
  const look = { class: 'forced', 'data-wrong': decision?.required !== undefined };
  return decision && h('span', look, decisionPhrases(decision).join(' '));
}

function describe({ index, execution }: NumberedStep, names: Names, subject: ChainSubject): string {
  const title = executionTitle(subject, index);
  return `Space-time diagram of ${title}: ${executionSummary(execution, names)}`;
}
