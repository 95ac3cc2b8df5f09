import { linkCount } from '../../draw/model/outline.js';
import { abbreviated } from '../../text/count.js';
import type { Names } from '../../text/names.js';
import type { ChainPart } from '../chain-part.js';
import { type LemmaLine, type TreeLine, treeLines } from '../lemma-tree.js';
import { sidePane } from './controls.js';
import { fill, h, label, set } from './dom.js';
import { KeyedList } from './keyed-list.js';
import { type Keys, onKeys } from './keys.js';

/** Deeper levels are not indented further. */
const MAX_INDENTED = 6;

/**
 * The chain's lemmas as a tree, expanded along the path to the current link.
 *
 * A line is a `part` (a lemma or a single link), or a placeholder for omitted siblings (`more`) or
 * `levels`. A part's `current` is 'here' if it is the current link, and 'within' if it contains
 * that link.
 */
export class OutlinePanel {
  readonly #list = h('div', {
    role: 'tree',
    class: 'tree',
    'aria-label': 'The lemmas of the chain',
    onkeydown: (event: KeyboardEvent) => onKeys(this.#keys())(event),
  });
  readonly element = sidePane('left', 'Outline', this.#list);
  readonly #items = new KeyedList<TreeLine>((line) => this.#item(line));
  /** The keys of the lines that the reader has expanded, collapsed, or asked to list in full. */
  readonly #opened = new Set<string>();
  readonly #closed = new Set<string>();
  readonly #listedInFull = new Set<string>();
  #lines: readonly TreeLine[] = [];
  #link = 0n;
  #focused: string | undefined;

  constructor(
    readonly lemmas: ChainPart,
    readonly names: Names,
    readonly onGo: (link: bigint) => void,
  ) {}

  /**
   * Expands the path to a link, one frame after its diagrams are drawn. Parts on that path are
   * expanded even if the reader collapsed them.
   */
  show(link: bigint): void {
    if (link === this.#link) return;
    this.#link = link;
    this.#closed.clear();
    afterFrame(() => {
      if (link !== this.#link) return;
      this.#render();
      this.#reveal();
    });
  }

  #render(): void {
    const state = { opened: this.#opened, closed: this.#closed, full: this.#listedInFull };
    this.#lines = treeLines(this.lemmas, this.#link, state, this.names);
    const hadFocus = this.#list.contains(document.activeElement);
    this.#keepFocusable();
    const items = this.#items.of(this.#lines);
    for (const [i, line] of this.#lines.entries())
      set(items[i]!, 'tabindex', idOf(line) === this.#focused ? 0 : -1);
    fill(this.#list, ...items);
    if (hadFocus) items.find((it) => it.tabIndex === 0)?.focus();
  }

  /** Keeps one item focusable: the same item as before, or else the current link. */
  #keepFocusable(): void {
    if (this.#lines.some((line) => idOf(line) === this.#focused)) return;
    const isCurrent = (line: TreeLine) => line.kind === 'part' && line.current !== undefined;
    const current = this.#lines.findLast(isCurrent);
    this.#focused = current && idOf(current);
  }

  /** Scrolls the current link into view without scrolling anything but the list. */
  #reveal(): void {
    const here = this.#list.querySelector<HTMLElement>('[aria-current=true]');
    if (here === null) return;
    const [top, bottom] = [here.offsetTop, here.offsetTop + here.offsetHeight];
    const { scrollTop, clientHeight } = this.#list;
    if (top < scrollTop || bottom > scrollTop + clientHeight)
      this.#list.scrollTop = top - clientHeight / 2;
  }

  #item(line: TreeLine): HTMLElement {
    const item = h('div', {
      role: 'treeitem',
      'data-id': idOf(line),
      'aria-level': line.level,
      class: `line ${line.kind}`,
      style: `--level: ${Math.min(line.level - 1, MAX_INDENTED)}`,
      onclick: () => this.#choose(line),
    });
    if (line.kind === 'part') this.#fillPart(item, line);
    else {
      const words = line.kind === 'more' ? 'more' : 'more levels';
      fill(item, h('span', { class: 'twist' }, '⋯'), `${line.count} ${words}`);
    }
    return item;
  }

  #fillPart(item: HTMLElement, line: LemmaLine): void {
    const { expanded, current, position, siblings } = line;
    const isHere = current === 'here';
    set(item, 'aria-expanded', expanded === undefined ? undefined : String(expanded));
    set(item, 'aria-posinset', position);
    set(item, 'aria-setsize', siblings);
    set(item, 'aria-selected', String(isHere));
    set(item, 'aria-current', isHere ? 'true' : undefined);
    if (current === 'within') item.classList.add('within');
    const title = h('span', { class: 'title' }, label(line.title));
    fill(item, this.#expander(line), title, expanded === undefined ? undefined : lengthLabel(line));
  }

  /** The toggle that expands and collapses a part. A single link has no toggle. */
  #expander(line: LemmaLine): HTMLElement {
    const { expanded } = line;
    const onclick = (event: Event): void => {
      if (expanded === undefined) return;
      event.stopPropagation();
      this.#focused = idOf(line);
      this.#toggle(line, !expanded);
    };
    const symbol = expanded === undefined ? '·' : expanded ? '▾' : '▸';
    return h('span', { class: 'twist', 'aria-hidden': 'true', onclick }, symbol);
  }

  /** Goes to the first link of a part, or lists the parts that were left out. */
  #choose(line: TreeLine): void {
    this.#focused = idOf(line);
    if (line.kind !== 'part') this.#listedInFull.add(line.key);
    if (line.kind === 'part' && line.first !== this.#link) this.onGo(line.first);
    else this.#render();
  }

  #toggle(line: LemmaLine, expanded: boolean): void {
    const [add, remove] = expanded ? [this.#opened, this.#closed] : [this.#closed, this.#opened];
    add.add(line.key);
    remove.delete(line.key);
    this.#render();
  }

  /** Standard tree keys: Right expands, and Left collapses or moves to the parent. */
  #keys(): Keys {
    const lines = this.#lines;
    const at = lines.findIndex((line) => idOf(line) === this.#focused);
    const line = lines[at];
    if (line === undefined) return {};
    return {
      ArrowDown: () => this.#focus(lines[at + 1]),
      ArrowUp: () => this.#focus(lines[at - 1]),
      Home: () => this.#focus(lines[0]),
      End: () => this.#focus(lines.at(-1)),
      ArrowRight: () => this.#enter(line, at),
      ArrowLeft: () => this.#leave(line, at),
      Enter: () => this.#choose(line),
      ' ': () => this.#choose(line),
    };
  }

  #enter(line: TreeLine, at: number): void {
    if (line.kind !== 'part') this.#choose(line);
    else if (line.expanded === false) this.#toggle(line, true);
    else if (line.expanded) this.#focus(this.#lines[at + 1]);
  }

  #leave(line: TreeLine, at: number): void {
    if (line.kind === 'part' && line.expanded) this.#toggle(line, false);
    else this.#focus(this.#lines.slice(0, at).findLast((it) => it.level < line.level));
  }

  #focus(line: TreeLine | undefined): void {
    if (line === undefined) return;
    this.#focused = idOf(line);
    this.#render();
  }
}

/** The number of links as a badge. The top line names the unit for the whole column. */
function lengthLabel({ length, level }: LemmaLine): HTMLElement {
  const unit = h(
    'span',
    level === 1 ? {} : { class: 'hidden' },
    length === 1n ? ' link' : ' links',
  );
  const badge = { class: 'length', title: linkCount(length) };
  return h('span', badge, label(shortNumber(length)), unit);
}

/** Shortens a long number to its first two digits and a power of ten. */
function shortNumber(length: bigint): string {
  const digits = String(length);
  return digits.length <= 7
    ? abbreviated(length)
    : `${digits[0]}.${digits[1]} · 10^${digits.length - 1}`;
}

function idOf(line: TreeLine): string {
  return line.kind === 'part' ? line.key : `${line.key} ${line.kind} ${line.position}`;
}

/** Defers work until the browser has painted the next frame. */
function afterFrame(act: () => void): void {
  window.requestAnimationFrame(() => window.setTimeout(act));
}
