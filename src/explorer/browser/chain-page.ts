import { linkCount } from '../../draw/model/outline.js';
import { count } from '../../text/count.js';
import { DEFAULT_NAMES, type Names, processName } from '../../text/names.js';
import { embeddedChain, refutedIn, rejectionOf } from '../embedded-chain.js';
import { type ComparedLink, ComparedLinks, type IndexedChain } from '../indexed-chain.js';
import { hasLesson } from '../lesson/scenes.js';
import { clamp, positionText } from '../position.js';
import type { ChainSubject, PageRejection } from '../subject/subject.js';
import { formatFragment, type PageFragment, parseFragment } from '../url-fragment.js';
import type { AddressBar, HistoryMode } from './address-bar.js';
import { each, fill, h, label, set } from './dom.js';
import { listenTo, presenterKeys } from './keys.js';
import { LinkView, MAX_NAME_LENGTH } from './link-view.js';
import { OutlinePanel } from './outline-panel.js';
import { header, type Mode, mainPane } from './page-frame.js';
import { type ChainContext, type Panel, type ShownLink, Tabs } from './panel.js';
import { PositionBar } from './position-bar.js';
import { ReasonPanel } from './reason-panel.js';
import { sizePicker } from './size-picker.js';
import type { Track } from './slider.js';
import { verdictLine } from './verdict-line.js';
import { counterexamplePanel } from './views/counterexample-panel.js';
import { GraphView } from './views/graph-view.js';
import { lengthPanel } from './views/length-panel.js';
import { linkSentence, motionPanel } from './views/motion-panel.js';
import { ViewPanel } from './views/view-panel.js';
import { WhoKnows } from './views/who-knows.js';

/**
 * Shows the proof link by link: the lemma outline, one link's diagrams, and why it is valid.
 *
 * Call `follow` to show the first link. The `subject` is a chain that the page generates itself, or
 * one from a file, which the checker may have rejected.
 */
export class ChainPage implements Mode, ChainContext {
  readonly element: HTMLElement;
  readonly chain: IndexedChain;
  readonly names: Names;
  readonly #links: ComparedLinks;
  readonly #bar: PositionBar;
  readonly #outline: OutlinePanel | undefined;
  readonly #reason: ReasonPanel;
  readonly #tabs: Tabs;
  readonly #linkView = new LinkView();
  readonly #linkTitle = h('h2', { class: 'link-title' });
  /** A summary above the diagrams, for layouts that put the explanation below them. */
  readonly #summary = h('p', { class: 'gist' });
  readonly #announcement = h('p', { class: 'hidden', role: 'status' });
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
  /** The reader's position as the URL records it: the link, the selected process and the tab. */
  #fragment: PageFragment;

  constructor(
    readonly subject: ChainSubject,
    readonly addressBar: Pick<AddressBar, 'read' | HistoryMode>,
  ) {
    this.chain = embeddedChain(subject);
    this.names = subject.names ?? DEFAULT_NAMES;
    this.#links = new ComparedLinks(this.chain);
    this.#fragment = { link: this.#initialLink() };
    const { lemmas, model } = this.chain;
    const goToLink = (link: bigint, how?: HistoryMode): void => this.go({ link }, how);
    this.#bar = new PositionBar(this.#track(), goToLink);
    this.#outline = lemmas && new OutlinePanel(lemmas, this.names, goToLink);
    const isTextbook = subject.kind === 'generated' && subject.strategy === 'textbook';
    this.#reason = new ReasonPanel(isTextbook ? lemmas : undefined, this.names, (process) =>
      this.go({ process, tab: 'process' }),
    );
    this.#tabs = new Tabs(this.#panels(), (tab) => this.go({ tab }));
    const names = Array.from({ length: model.n }, (_, p) => processName(this.names, p));
    fill(this.#viewer, each('option', ['the witness', ...names]));
    this.element = this.#build();
    this.#title = document.title;
    listenTo(this.element, {
      ...this.#bar.keys,
      w: () => this.go({ process: undefined }),
      v: () => this.go({ tab: this.#fragment.tab === 'process' ? undefined : 'process' }),
      // Presentation mode shows only the animation and one sentence.
      ...presenterKeys(this.element, (isPresented) => isPresented && this.go({ tab: 'motion' })),
    });
  }

  get link(): bigint {
    return this.#fragment.link;
  }

  /** Shows what the URL selects. A URL without a link number keeps the current link. */
  follow(): void {
    document.title = this.#title;
    const { link = this.link, process, tab } = parseFragment(this.addressBar.read());
    this.#show({ link, process, tab });
  }

  /** Moves to a position. 'push' adds a history entry, and 'write' replaces the current one. */
  readonly go: ChainContext['go'] = (to, how = 'push') => {
    this.#show({ ...this.#fragment, ...to });
    this.addressBar[how](formatFragment(this.#fragment));
  };

  /**
   * The initial link. A rejected chain opens at its invalid link, or else at the last accepted
   * execution.
   */
  #initialLink(): bigint {
    const { first, last } = this.#links.range;
    const rejection = rejectionOf(this.subject);
    return rejection ? BigInt(rejection.link ?? last) : first;
  }

  /**
   * The slider's range and marks. If the page refutes an algorithm, `samples` are its decisions
   * along the chain, and `tipping` is the link at which they change.
   */
  #track(): Track {
    const { samples = [], tipping } = refutedIn(this.subject) ?? {};
    const { first: start, milestones } = this.chain;
    const marks = { milestones, samples, tipping: tipping && BigInt(tipping.link) };
    return { ...this.#links.range, start, noun: 'link', ...marks };
  }

  /** The tabs that have something to show for this chain. */
  #panels(): readonly Panel[] {
    const { graph, algorithm } = this.subject.kind === 'generated' ? this.subject : {};
    return [
      this.#linkView,
      motionPanel(this),
      new WhoKnows(),
      new ViewPanel(this.names),
      lengthPanel(this),
      graph && new GraphView(graph, (link) => this.go({ link })),
      algorithm && counterexamplePanel(algorithm, this),
    ].filter((it) => it !== undefined);
  }

  get #panel(): Panel {
    return this.#tabs.panels.find(({ name }) => name === this.#fragment.tab) ?? this.#linkView;
  }

  #build(): HTMLElement {
    const { subject } = this;
    const picker = sizePicker(subject);
    const headerItems = [this.#linkTitle, this.#tabs.element, this.#viewerLabel];
    const main = mainPane(headerItems, this.#summary, this.#tabs.elements, this.#announcement);
    const kind = this.#outline === undefined ? 'columns bare' : 'columns';
    const columns = h('div', { class: kind }, this.#outline?.element, main, this.#reason.element);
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

  /** Shows the requested position, or the nearest one that exists. */
  #show(asked: PageFragment): void {
    const link = clamp(asked.link, this.#links.range);
    const process = (asked.process ?? 0) < this.chain.model.n ? asked.process : undefined;
    this.#fragment = { ...asked, link, process };
    const [shown, panel] = [this.#shownLink(this.#links.at(link), process), this.#panel];
    this.#showHeader(shown, panel);
    fill(this.#summary, panel === this.#linkView ? label(linkSentence(shown)) : undefined);
    // Always draw both executions, so that they are ready for their tab and the download menu.
    this.#linkView.show(shown);
    if (panel !== this.#linkView) panel.show(shown);
    this.#reason.show(shown, faultAt(link, rejectionOf(this.subject)));
    this.#outline?.show(link);
    this.#bar.show(link);
  }

  #shownLink(compared: ComparedLink, process: number | undefined): ShownLink {
    const { after, comparison } = compared;
    const tipping = refutedIn(this.subject)?.tipping;
    return {
      ...compared,
      names: this.names,
      process,
      witness: after.witness ?? comparison.witnesses[0],
      decisions: tipping?.link === String(after.index) ? tipping : undefined,
    };
  }

  #showHeader({ before, after, process }: ShownLink, panel: Panel): void {
    const { index, name = '' } = after;
    const words = `Link ${positionText(index)}`;
    fill(this.#linkTitle, label(before.index === index ? 'The only execution' : words));
    set(this.#linkTitle, 'title', String(index));
    this.#announcement.textContent = `${words} ${name.length <= MAX_NAME_LENGTH ? name : ''}`;
    this.#viewer.selectedIndex = process === undefined ? 0 : process + 1;
    this.#tabs.show(panel);
    set(this.#viewerLabel, 'hidden', !panel.hasViewer);
  }
}

/** Why the checker rejects this link; undefined if it does not. */
function faultAt(link: bigint, rejection: PageRejection | undefined): string | undefined {
  if (rejection?.link !== Number(link)) return undefined;
  const { reason, hint } = rejection;
  return hint === undefined ? `${reason}.` : `${reason}. Hint: ${hint}.`;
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
