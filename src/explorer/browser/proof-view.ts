import { layOutPicture } from '../../draw/lay-out-picture.js';
import type { PageAddress } from '../address.js';
import type { ComparedLink } from '../compared-links.js';
import { type PositionRange, positionWords } from '../position.js';
import { rejectedLink } from '../rejected-link.js';
import type { RefutedAlgorithm } from '../subject/subject.js';
import type { Movement } from './address-bar.js';
import { fill, h, label, set } from './dom.js';
import type { Downloadable } from './download.js';
import type { Keys } from './help.js';
import { LinkView, LONGEST_NAME, type ShownLink } from './link-view.js';
import { OutlinePanel } from './outline-panel.js';
import type { ChainContext, Panel } from './panel.js';
import { PANELS } from './panels.js';
import { PositionBar } from './position-bar.js';
import { ReasonPanel } from './reason-panel.js';
import { Tabs } from './tabs.js';
import { linkSentence } from './views/motion-panel.js';

/** The proof link by link: the outline of its lemmas, one link in pictures, and why it holds. */
export class ProofView {
  readonly element: HTMLElement;
  readonly keys: Keys;
  readonly #algorithm: RefutedAlgorithm | undefined;
  readonly #bar: PositionBar;
  readonly #outline: OutlinePanel | undefined;
  readonly #reason: ReasonPanel;
  readonly #linkView = new LinkView();
  readonly #tabs: Tabs;
  readonly #linkTitle = h('h2', { class: 'link-title' });
  /** Where the reason stands below the pictures, its gist stands above them. */
  readonly #gist = h('p', { class: 'gist' });
  readonly #announcement = h('p', { class: 'hidden', role: 'status' });
  readonly #viewer: HTMLSelectElement;
  readonly #viewerLabel: HTMLElement;
  #tab: string | undefined;

  constructor(readonly page: ChainContext) {
    const { subject, chain, links, go } = page;
    const goToLink = (link: bigint, how?: Movement): void => go({ link }, how);
    this.#algorithm = subject.kind === 'generated' ? subject.algorithm : undefined;
    this.#bar = new PositionBar(this.#track(links.range), goToLink);
    this.#outline = chain.derivation && new OutlinePanel(chain.derivation, goToLink);
    const isTextbook = subject.kind === 'generated' && subject.strategy === 'textbook';
    this.#reason = new ReasonPanel(isTextbook ? chain.derivation : undefined, (process) =>
      go({ process, tab: 'process' }),
    );
    this.#tabs = new Tabs(this.#panels(), (tab) => go({ tab }));
    this.#viewer = viewerSelect(chain.model.n, (process) => go({ process }));
    this.#viewerLabel = h('label', { class: 'viewer' }, h('span', {}, 'as seen by '), this.#viewer);
    this.element = h('div', { class: 'proof' }, this.#columns(), this.#bar.element);
    this.keys = {
      ...this.#bar.keys,
      w: () => go({ process: undefined }),
      v: () => go({ tab: this.#tab === 'process' ? undefined : 'process' }),
    };
  }

  #track({ first, last }: PositionRange): ConstructorParameters<typeof PositionBar>[0] {
    const { samples = [], tipping } = this.#algorithm ?? {};
    return {
      start: this.page.chain.first,
      first,
      last,
      noun: 'link',
      milestones: this.page.chain.milestones,
      samples,
      tipping: tipping && BigInt(tipping.link),
    };
  }

  #panels(): readonly Panel[] {
    const link: Panel = {
      name: 'link',
      title: 'Both executions',
      element: this.#linkView.element,
      hasViewer: true,
      show: () => {},
    };
    return [link, ...PANELS.flatMap((make) => make(this.page) ?? [])];
  }

  #columns(): HTMLElement {
    const head = h(
      'div',
      { class: 'head' },
      this.#linkTitle,
      this.#tabs.element,
      this.#viewerLabel,
    );
    const main = h(
      'main',
      { id: 'stage', tabindex: -1 },
      head,
      this.#gist,
      ...this.#tabs.elements,
      this.#announcement,
    );
    const kind = this.#outline === undefined ? 'columns bare' : 'columns';
    return h('div', { class: kind }, this.#outline?.element, main, this.#reason.element);
  }

  show({ link, process, tab }: PageAddress): void {
    this.#tab = tab;
    const shown = this.#shownLink(this.page.links.at(link), process);
    const panel = this.#tabs.panels.find(({ name }) => name === tab) ?? this.#tabs.panels[0]!;
    this.#showHead(shown, panel);
    fill(this.#gist, panel.name === 'link' ? label(linkSentence(shown)) : undefined);
    // The pictures are always drawn: a step back to them, or the menu for files, finds them.
    this.#linkView.show(shown);
    panel.show(shown);
    this.#reason.show(shown, this.#faultOf(link));
    this.#outline?.show(link);
    this.#bar.show(link);
  }

  #shownLink(compared: ComparedLink, process: number | undefined): ShownLink {
    const { after, comparison } = compared;
    const tipping = this.#algorithm?.tipping;
    return {
      ...compared,
      process,
      witness: after.witness ?? comparison.witnesses[0],
      decisions: tipping?.link === String(after.index) ? tipping : undefined,
    };
  }

  #showHead({ before, after, process }: ShownLink, panel: Panel): void {
    const { index, name = '' } = after;
    const words = `Link ${positionWords(index)}`;
    fill(this.#linkTitle, ...label(before.index === index ? 'The only execution' : words));
    set(this.#linkTitle, 'title', String(index));
    this.#announcement.textContent = `${words} ${name.length <= LONGEST_NAME ? name : ''}`;
    this.#viewer.value = process === undefined ? '' : String(process);
    this.#tabs.show(panel);
    set(this.#viewerLabel, 'hidden', !panel.hasViewer);
  }

  /** Why the checker rejects this link; undefined if it does not. */
  #faultOf(link: bigint): string | undefined {
    const { subject } = this.page;
    if (subject.kind !== 'given' || subject.verdict.kind !== 'rejected') return undefined;
    if (rejectedLink(subject) !== link) return undefined;
    const { message, hint } = subject.verdict;
    // The page shows both executions already.
    const reason = message.replace(/^link \d+, .*? ~ .*?: /s, '');
    return hint === undefined ? `${reason}.` : `${reason}. Hint: ${hint}.`;
  }

  picture(): Downloadable {
    const { after } = this.#linkView.shown;
    const panel = this.#tabs.panels.find(({ name }) => name === this.#tab);
    const number = positionWords(after.index).replaceAll(',', '').replace('…', '--');
    return {
      name: `link-${number}`,
      figure: () =>
        panel?.figure?.() ?? layOutPicture(this.#linkView.picture(), { size: 'full', width: 1400 }),
    };
  }
}

/** The menu that chooses the process whose view is lit. */
function viewerSelect(
  n: number,
  onChoose: (process: number | undefined) => void,
): HTMLSelectElement {
  const processes = Array.from({ length: n }, (_, p) => h('option', { value: p }, `p${p}`));
  const select = h('select', {}, h('option', { value: '' }, 'the witness'), ...processes);
  select.addEventListener('change', () =>
    onChoose(select.value === '' ? undefined : Number(select.value)),
  );
  return select;
}
