import { linkCount } from '../../../draw/model/outline.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { levelTitle } from '../../../lower-bound/levels/level-words.js';
import { count } from '../../../text/count.js';
import { DEFAULT_NAMES, type Names, processName } from '../../../text/names.js';
import { embeddedChain, refutedIn, rejectionOf } from '../../embedded-chain.js';
import type { IndexedChain } from '../../indexed-chain.js';
import { hasLesson } from '../../lesson/scenes.js';
import { positionText } from '../../position.js';
import type { ChainSubject } from '../../subject/subject.js';
import { formatFragment, parseFragment } from '../../url-fragment.js';
import { claimAndProof } from '../../views/level-reasons.js';
import { type Child, each, fill, h, label, set } from '../dom.js';
import type { AddressBar, HistoryMode } from '../frame/address-bar.js';
import { header, type Mode, mainPane } from '../frame/page-frame.js';
import { listenTo, presenterKeys } from '../keys.js';
import { counterexamplePanel } from '../views/counterexample-panel.js';
import { explained } from '../views/glossary-panel.js';
import { GraphView } from '../views/graph-view.js';
import { lengthPanel } from '../views/length-panel.js';
import { linkSentence, motionPanel } from '../views/motion-panel.js';
import { ViewPanel } from '../views/view-panel.js';
import { WhoKnows } from '../views/who-knows.js';
import { PositionBar } from '../widgets/position-bar.js';
import type { Track } from '../widgets/slider.js';
import { LevelNavigator } from './level-navigator.js';
import { LinkView } from './link-view.js';
import type { ChainContext, ChainPosition, Panel, ShownLink } from './panel.js';
import { ReasonPanel } from './reason-panel.js';
import { faultIn, shownLink } from './shown-link.js';
import { sizePicker } from './size-picker.js';
import { verdictLine } from './verdict-line.js';

/**
 * Shows a proof from the top down: the path from the theorem, one ≈ or link, and why it holds.
 *
 * Call `follow` to show the theorem. The `subject` is a chain that the page generates itself, or
 * one from a file, which the checker may have rejected.
 */
export class ChainPage implements Mode, ChainContext {
  readonly element: HTMLElement;
  readonly chain: IndexedChain;
  readonly names: Names;
  readonly #bar: PositionBar;
  readonly #navigator: LevelNavigator;
  readonly #reason: ReasonPanel;
  readonly #panels: readonly Panel[];
  readonly #menu: HTMLSelectElement = h('select', {
    'aria-label': 'View',
    onchange: () => this.go({ tab: this.#menu.value }),
  });
  readonly #linkView = new LinkView();
  readonly #linkTitle = h('h2', { class: 'link-title' });
  readonly #summary = h('div', { class: 'gist', role: 'status' });
  /** Selects the process whose view is highlighted. */
  readonly #viewer: HTMLSelectElement = h('select', {
    onchange: () => {
      const index = this.#viewer.selectedIndex;
      this.go({ process: index === 0 ? undefined : index - 1 });
    },
  });
  readonly #viewerLabel = h(
    'label',
    { class: 'viewer minor' },
    h('span', {}, 'as seen by '),
    this.#viewer,
  );
  /** The browser tab's title. Other modes set their own. */
  readonly #title: string;
  #position: ChainPosition;
  #shown: ShownLink | undefined;

  constructor(
    readonly subject: ChainSubject,
    readonly addressBar: Pick<AddressBar, 'read' | HistoryMode>,
  ) {
    this.chain = embeddedChain(subject);
    this.names = subject.names ?? DEFAULT_NAMES;
    const { whole, model, last } = this.chain;
    // A rejected chain ends at its fault.
    this.#position = { level: rejectionOf(subject) ? whole.link(last) : whole };
    const isBroken = (level: ProofLevel): boolean => faultIn(level, subject) !== undefined;
    this.#navigator = new LevelNavigator(this.names, isBroken, (level, how) =>
      this.go({ level }, how),
    );
    this.#bar = new PositionBar(this.#track(), this.#goToLink, this.#navigator.buttons);
    this.#reason = new ReasonPanel(this.names, this.go);
    this.#panels = this.#availablePanels();
    fill(
      this.#menu,
      this.#panels.map(({ name, title }) => h('option', { value: name }, title)),
    );
    const names = Array.from({ length: model.n }, (_, p) => processName(this.names, p));
    fill(this.#viewer, each('option', ['the witness', ...names]));
    this.element = this.#build();
    this.#title = document.title;
    listenTo(this.element, {
      ...this.#bar.keys,
      ...this.#navigator.keys,
      ',': this.#bar.keys['ArrowLeft']!,
      '.': this.#bar.keys['ArrowRight']!,
      t: () => this.go({ level: whole }),
      w: () => this.go({ process: undefined }),
      v: () => this.go({ tab: this.#position.tab === 'process' ? undefined : 'process' }),
      ...presenterKeys(this.element),
    });
  }

  /** The current link, or the first link of the current ≈. */
  get link(): bigint {
    const { from, to } = this.#position.level;
    return from < to ? from + 1n : to;
  }

  /** Shows what the URL selects. A URL without a position keeps the current one. */
  follow(): void {
    document.title = this.#title;
    const { whole } = this.chain;
    const { link, level: path, process, tab } = parseFragment(this.addressBar.read());
    const level = link === undefined ? path && whole.descend(path) : whole.link(link);
    this.#show({ level: level ?? this.#position.level, process, tab });
  }

  /** Moves to a position. 'push' adds a history entry, and 'write' replaces the current one. */
  readonly go: ChainContext['go'] = (to, how = 'push') => {
    this.#show({ ...this.#position, ...to });
    const { level, ...view } = this.#position;
    const place = level.isLink
      ? { link: level.to }
      : { level: level.path.slice(1).map((it) => it.index) };
    this.addressBar[how](formatFragment({ ...place, ...view }));
  };

  readonly #goToLink = (link: bigint, how?: HistoryMode): void =>
    this.go({ level: this.chain.whole.link(link) }, how);

  /**
   * The slider's range and marks. If the page refutes an algorithm, `samples` are its decisions
   * along the chain, and `tipping` is the link at which they change.
   */
  #track(): Track {
    const { samples = [], tipping } = refutedIn(this.subject) ?? {};
    const { first: start, last, milestones } = this.chain;
    const marks = { milestones, samples, tipping: tipping && BigInt(tipping.link) };
    return { first: start < last ? start + 1n : last, last, start, noun: 'link', ...marks };
  }

  /** The views that have something to show for this chain. */
  #availablePanels(): readonly Panel[] {
    const { graph, algorithm } = this.subject.kind === 'generated' ? this.subject : {};
    return [
      this.#linkView,
      motionPanel(this),
      new WhoKnows(),
      new ViewPanel(this.names),
      lengthPanel(this),
      graph && new GraphView(graph, this.#goToLink),
      algorithm && counterexamplePanel(algorithm, this),
    ].filter((it) => it !== undefined);
  }

  get #panel(): Panel {
    return this.#panels.find(({ name }) => name === this.#position.tab) ?? this.#linkView;
  }

  #build(): HTMLElement {
    const { subject } = this;
    const picker = sizePicker(subject);
    const { path, parts } = this.#navigator;
    const views = this.#panels.map((it) => it.element);
    const main = mainPane(
      [this.#linkTitle, this.#viewerLabel, this.#menu],
      this.#summary,
      parts,
      views,
    );
    const columns = h('div', { class: 'columns' }, path, main, this.#reason.element);
    return h(
      'div',
      { class: 'mode' },
      h(
        'nav',
        { 'aria-label': 'Shortcut' },
        h('a', { class: 'skip', href: '#stage', onclick: skip }, 'Skip to the diagrams'),
      ),
      header({
        title: subject.kind === 'generated' ? subject.theorem : subject.file,
        verdict: verdictLine(subject),
        picker,
        facts: factsOf(subject, this.chain.last).slice(picker ? 2 : 0),
        help: 'chain',
        picture: () => ({
          name: `link-${positionText(this.link).replaceAll(',', '').replace('…', '--')}`,
          figure: this.#panel.figure?.() ?? this.#linkView.figure(),
        }),
        hasLesson: subject.kind === 'generated' && hasLesson(subject.model),
      }),
      h('div', { class: 'proof' }, columns, this.#bar.element),
    );
  }

  #show({ level, process: asked, tab }: ChainPosition): void {
    const process = (asked ?? 0) < this.chain.model.n ? asked : undefined;
    this.#position = { level, process, tab };
    if (this.#shown?.level !== level) this.#shown = shownLink(this, level);
    const [shown, panel] = [{ ...this.#shown, process }, this.#panel];
    this.#showHeader(shown, panel);
    this.#navigator.show(level);
    for (const it of this.#panels) set(it.element, 'hidden', it !== panel);
    this.#reason.show(shown);
    this.#bar.show(this.link, !level.isLink);
    // Always draw both executions, so that they are ready for their view and the download menu.
    this.#linkView.show(shown);
    if (panel !== this.#linkView) panel.show(shown);
  }

  #showHeader(shown: ShownLink, panel: Panel): void {
    const { level, process, names } = shown;
    const title = level.isLink ? `Link ${positionText(level.to)}` : levelTitle(level, names);
    fill(this.#linkTitle, label(level.links === 0n ? 'The only execution' : title));
    fill(this.#summary, summaryOf(shown));
    this.#viewer.selectedIndex = process === undefined ? 0 : process + 1;
    this.#viewer.options[0]!.text = level.isLink ? 'the witness' : 'no process';
    this.#menu.value = panel.name;
    set(
      this.#viewerLabel,
      'hidden',
      !panel.hasViewer || (!level.isLink && panel === this.#linkView && process === undefined),
    );
  }
}

function summaryOf(shown: ShownLink): Child {
  const { level, names, fault } = shown;
  if (level.isLink) return label(linkSentence(shown));
  const paragraphs = Object.entries(claimAndProof(level, names));
  return (
    fault ??
    paragraphs.map(([name, words]) => h('p', {}, h('b', {}, `${name}. `), explained(words)))
  );
}

function factsOf(subject: ChainSubject, links: bigint): readonly string[] {
  const { n, f, rounds, failures = 'crash', values = 2 } = subject.model;
  const strategy = subject.kind === 'generated' ? subject.strategy : 'textbook';
  return [
    `n = ${n}`,
    `f = ${f}`,
    count(rounds, 'round'),
    linkCount(links),
    ...(strategy === 'textbook' ? [] : [`${strategy} chain`]),
    ...(failures === 'crash' ? [] : [`failures: ${failures}`]),
    ...(values === 2 ? [] : [`${values} values`]),
  ];
}

function skip(event: Event): void {
  event.preventDefault();
  document.getElementById('stage')?.focus();
}
