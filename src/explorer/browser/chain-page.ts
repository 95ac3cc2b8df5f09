import { linkCount } from '../../draw/outline.js';
import { count } from '../../words/count.js';
import { abbreviated } from '../../words/grouped.js';
import { formatAddress, type PageAddress, parseAddress } from '../address.js';
import type { CheckProgress } from '../chain-check.js';
import { ComparedLinks } from '../compared-links.js';
import { embeddedChain } from '../embedded-chain.js';
import { hasLesson } from '../lesson/scenes.js';
import { clamp } from '../position.js';
import { rejectedLink } from '../rejected-link.js';
import type { GeneratedChain, GivenChain, VerdictWords } from '../subject/subject.js';
import type { AddressBar, Movement } from './address-bar.js';
import { fill, h, label, set } from './dom.js';
import { fillScreen } from './fill-screen.js';
import { header } from './header.js';
import { listenTo, openHelp } from './help.js';
import type { Mode } from './mode-switch.js';
import type { ChainContext } from './panel.js';
import { ProofView } from './proof-view.js';
import { startCheck } from './worker.js';

/** The proof: one link of a chain, with the reason why it holds. */
export class ChainPage implements Mode {
  readonly element = h('div', { class: 'mode' });
  readonly #context: ChainContext;
  readonly #proof: ProofView;
  #address: PageAddress;

  constructor(
    readonly subject: GeneratedChain | GivenChain,
    readonly addressBar: AddressBar,
  ) {
    const chain = embeddedChain(subject);
    const links = new ComparedLinks(chain);
    this.#context = { subject, chain, links, go: (to, how) => this.#go(to, how) };
    this.#proof = new ProofView(this.#context);
    this.#address = { link: this.#opened(), process: undefined, tab: undefined };
    this.#build();
    listenTo(this.element, {
      ...this.#proof.keys,
      p: () => this.#present(!this.element.hasAttribute('data-presented')),
      Escape: () => this.#present(false),
      '?': () => openHelp('chain'),
    });
  }

  get link(): bigint {
    return this.#address.link;
  }

  /** A presenter sees the picture that moves, one sentence, and nothing else. */
  #present(isPresented: boolean): void {
    if (isPresented === this.element.hasAttribute('data-presented')) return;
    fillScreen(isPresented);
    set(this.element, 'data-presented', isPresented);
    if (isPresented) this.#go({ tab: 'motion' });
  }

  /** What the address leaves out stays as it is, except for the process and the tab. */
  readonly follow = (): void => {
    const { link = this.#address.link, process, tab } = parseAddress(this.addressBar.read());
    this.#address = this.#existing({ link, process, tab });
    this.#proof.show(this.#address);
  };

  /** A rejected chain opens at the wrong link, or else at the last execution that is accepted. */
  #opened(): bigint {
    const { first, last } = this.#context.links.range;
    const { subject } = this;
    const isRejected = subject.kind === 'given' && subject.verdict.kind === 'rejected';
    return isRejected ? (rejectedLink(subject) ?? last) : first;
  }

  /** The address, or the nearest one that exists. */
  #existing({ link, process, tab }: PageAddress): PageAddress {
    const isProcess = process !== undefined && process < this.#context.chain.model.n;
    return {
      link: clamp(link, this.#context.links.range),
      process: isProcess ? process : undefined,
      tab,
    };
  }

  #go(to: Partial<PageAddress>, how: Movement = 'push'): void {
    this.#address = this.#existing({ ...this.#address, ...to });
    this.#proof.show(this.#address);
    this.addressBar[how](formatAddress(this.#address));
  }

  #build(): void {
    const { subject } = this;
    const title = subject.kind === 'generated' ? subject.theorem : subject.file;
    document.title = `sameview: ${title}`;
    this.element.append(
      h('a', { class: 'skip', href: '#stage', onclick: skip }, 'To the pictures'),
      header({
        title,
        verdict: new VerdictLine(subject).element,
        facts: factsOf(subject, this.#context.chain.last),
        help: 'chain',
        picture: () => this.#proof.picture(),
        hasLesson: subject.kind === 'generated' && hasLesson(subject.model),
      }),
      this.#proof.element,
    );
  }
}

function factsOf(subject: GeneratedChain | GivenChain, links: bigint): readonly string[] {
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

/** The check begins after this many milliseconds, so that it does not delay the first picture. */
const AFTER_FIRST_PICTURE = 400;

/**
 * The verdict on a chain: what it proves, or why it is rejected. A chain that was not rejected is
 * checked once more by the page itself.
 */
class VerdictLine {
  readonly element = h('div', { class: 'verdict' });
  readonly #check = h('p', { class: 'check', role: 'status' });

  constructor(subject: GeneratedChain | GivenChain) {
    fill(this.element, ...verdictOf(subject), this.#check);
    const isRejected = subject.kind === 'given' && subject.verdict.kind === 'rejected';
    set(this.element, 'data-tone', isRejected ? 'bad' : 'good');
    if (isRejected) return;
    // The text stands there from the start, so that the page does not move when the check begins.
    this.#check.textContent = 'Checking …';
    const check = (): void => startCheck(subject, (progress) => this.#show(progress));
    setTimeout(check, AFTER_FIRST_PICTURE);
  }

  #show(progress: CheckProgress): void {
    set(this.#check, 'data-done', progress.isDone ? 'true' : undefined);
    if (progress.fault !== undefined) set(this.element, 'data-tone', 'bad');
    fill(this.#check, ...label(progressWords(progress)));
  }
}

function progressWords({ checked, of, isWhole, isDone, fault }: CheckProgress): string {
  const [done, all] = [abbreviated(BigInt(checked)), abbreviated(BigInt(of))];
  if (fault !== undefined) return `✗ Link ${fault} does not hold.`;
  if (isWhole && isDone) {
    const links = checked === 1 ? 'The only link was' : `All ${done} links were`;
    return `✓ ${links} checked just now, on this page, by the kernel.`;
  }
  if (isWhole) return `Checking: ${done} of ${all} links …`;
  const some = `${done} links all along the ${all}`;
  return isDone
    ? `✓ ${some} were checked just now, on this page, by the kernel; so is every one you look at.`
    : `Checking ${some} …`;
}

function verdictOf(subject: GeneratedChain | GivenChain): readonly HTMLElement[] {
  if (subject.kind === 'given') return [...verdictParagraphs(subject.verdict), ...partOf(subject)];
  return subject.algorithm === undefined
    ? []
    : [h('p', { class: 'refuted' }, subject.algorithm.verdict)];
}

function verdictParagraphs(verdict: VerdictWords): readonly HTMLElement[] {
  if (verdict.kind === 'accepted')
    return [h('p', {}, h('strong', {}, 'accepted: '), ...label(verdict.words.join(' ')))];
  const { place, code, message, hint } = verdict;
  const at = h('code', {}, `${place}: ${code}`);
  const reason = h('p', {}, h('strong', {}, 'rejected: '), at, ' ', ...label(message));
  return hint === undefined
    ? [reason]
    : [reason, h('p', { class: 'hint' }, ...label(`hint: ${hint}`))];
}

/** Says so if the page holds only a part of the chain. */
function partOf({ total, executions, from }: GivenChain): readonly HTMLElement[] {
  if (executions.length === total) return [];
  const numbers = [total, from, from + executions.length - 1];
  const [all, first, last] = numbers.map((it) => abbreviated(BigInt(it)));
  const words = `Of ${all} executions ${first} to ${last} are on this page.`;
  return [h('p', { class: 'part' }, words)];
}
