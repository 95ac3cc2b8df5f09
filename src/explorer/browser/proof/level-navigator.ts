import { linkCount } from '../../../draw/model/outline.js';
import type { Execution } from '../../../kernel/model/execution.js';
import { groupName } from '../../../lower-bound/chain/step-titles.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { failureCount, levelAction, levelTitle } from '../../../lower-bound/levels/level-words.js';
import { failuresOf } from '../../../model/failures/failure-kinds.js';
import { faultyIn } from '../../../model/failures/omissions.js';
import { grouped, plural } from '../../../text/count.js';
import { processNames } from '../../../text/list.js';
import type { Names } from '../../../text/names.js';
import { type Child, each, fill, h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';
import type { Keys } from '../keys.js';
import { button, sidePane, textButton } from '../widgets/controls.js';

/** A longer path is shown with only this many levels at each end. */
const PATH_END = 10;

/** The number of parts that are listed on each side of the marked one. */
const NEARBY = 12;

const HINTS = [
  'Two executions form a link (~) if a process that ' +
    'is correct in both has the same view in both. ' +
    'This witness decides the same value, and the others must agree. A ≈ is a chain of links.',
  'Select any part to open it. Into (↓) opens the outlined one, which shows the recursion best.',
  'In the notation, p1@2 crashes in round 2 and sends nothing, p1@2:p2 reaches only p2, and ' +
    'p1@2-p2 reaches all but p2.',
];

/**
 * Moves through a proof as a debugger moves through a program. It shows the path from the theorem,
 * the parts of the current ≈, and the buttons that step over, into and out of a level.
 */
export class LevelNavigator {
  readonly #levels = h('ol', { class: 'path' });
  readonly #budget = h('p', { class: 'budget minor' });
  readonly path = sidePane(
    'left',
    'Path',
    h(
      'div',
      {},
      this.#budget,
      this.#levels,
      HINTS.map((it) => h('p', { class: 'budget minor' }, it)),
    ),
  );
  readonly parts = h('ol', { class: 'sub-proofs' });
  readonly #moves = [
    { key: 'ArrowUp', words: '↑ Out', name: 'Step out (↑)', to: () => this.#level.parent },
    { key: 'ArrowLeft', words: '← Back', name: 'Step back (←)', to: () => this.#neighbour(-1) },
    { key: 'ArrowRight', words: '→ Over', name: 'Step over (→)', to: () => this.#neighbour(1) },
    { key: 'ArrowDown', words: '↓ Into', name: 'Step into (↓)', to: () => this.#inner },
  ];
  readonly keys: Keys = Object.fromEntries(
    this.#moves.map(({ key, to }) => [key, () => this.#go(to(), 'write')]),
  );
  readonly buttons = this.#moves.map(({ key, words, name }) =>
    button(words, name, this.keys[key]!),
  );
  #level!: ProofLevel;
  /** The part that Into opens. A link has none. */
  #inner: ProofLevel | undefined;

  /** `isBroken` says whether a level contains an invalid link. */
  constructor(
    readonly names: Names,
    readonly isBroken: (level: ProofLevel) => boolean,
    readonly onGo: (level: ProofLevel, how?: HistoryMode) => void,
  ) {}

  show(level: ProofLevel): void {
    if (level === this.#level) return;
    const left = this.#level?.path.find(
      ({ parent }) => parent?.from === level.from && parent.to === level.to,
    );
    this.#inner = level.isLink ? undefined : (left ?? level.deeper);
    this.#level = level;
    const focused = [this.#levels, this.parts].find((it) => it.contains(document.activeElement));
    this.#showPath();
    this.#showParts(this.#inner ?? level);
    focused
      ?.querySelector<HTMLElement>('[aria-current], [data-next]')
      ?.focus({ preventScroll: true });
    for (const [i, { to }] of this.#moves.entries())
      set(this.buttons[i]!, 'aria-disabled', String(to() === undefined));
  }

  #go(level: ProofLevel | undefined, how?: HistoryMode): void {
    if (level) this.onGo(level, how);
  }

  /** The next or previous part. At the end of a level, it is the one next to that level. */
  #neighbour(by: 1 | -1): ProofLevel | undefined {
    for (let it = this.#level; it.parent; it = it.parent)
      if (it.index + by >= 0 && it.index + by < it.parent.size)
        return it.parent.part(it.index + by);
    return undefined;
  }

  #showPath(): void {
    const { path, chain, first, last } = this.#level;
    const hidden = path.length - 2 * PATH_END;
    const lines = (some: readonly ProofLevel[]): readonly Child[] =>
      some.map((it) => this.#line(it));
    const shown =
      hidden > 1
        ? [
            ...lines(path.slice(0, PATH_END)),
            `… ${hidden} more levels`,
            ...lines(path.slice(-PATH_END)),
          ]
        : lines(path);
    fill(this.#levels, each('li', shown));
    const used = [...new Set([first, last].map((it) => faultyIn(it).size))].join(' → ');
    fill(this.#budget, `Faulty here: ${used} of at most ${chain.model.f}`);
    set(this.#budget, 'hidden', !failuresOf(chain.model).blamesProcesses);
  }

  #line(level: ProofLevel): HTMLElement {
    const { spent, first, last } = level;
    const noun =
      first.omissions || last.omissions ? 'faulty' : plural(spent.length, 'crash', 'crashes');
    const change = level.claim.kind === 'restore' ? 'frees' : `+${spent.length}`;
    const cost = spent.length > 0 ? `${change} ${noun}: ${processNames(spent, this.names)}` : '';
    const note = this.isBroken(level) ? 'invalid' : cost;
    const content = [
      h('span', {}, label(levelTitle(level, this.names))),
      ' ',
      h('small', {}, label(note)),
    ];
    return textButton(content, () => this.#go(level), {
      'aria-current': level === this.#level && 'step',
    });
  }

  /** Lists a part and its neighbours, with the executions between them. */
  #showParts(marked: ProofLevel): void {
    const { parent, index } = marked;
    set(this.parts, 'hidden', parent === undefined);
    if (parent === undefined) return;
    const [from, to] = [Math.max(0, index - NEARBY), Math.min(parent.size, index + NEARBY + 1)];
    const parts = Array.from({ length: to - from }, (_, i) => parent.part(from + i));
    const buttons = parts.map((it) => this.#part(it));
    const steps = parts.map((it, i) => [
      buttons[i],
      executionBox(this.#level, it.last, this.names),
    ]);
    const more = (count: number, nearest: number): readonly Child[] =>
      count > 0
        ? [textButton(`${grouped(count)} more`, () => this.#showParts(parent.part(nearest)))]
        : [];
    const items = [
      ...more(from, from - 1),
      executionBox(this.#level, parts[0]!.first, this.names),
      ...steps,
      ...more(parent.size - to, to),
    ];
    fill(this.parts, each('li', items));
    set(this.parts, 'aria-label', `Parts of ${levelTitle(parent, this.names)}`);
    const centre = buttons[index - from]!;
    requestAnimationFrame(() => {
      this.parts.scrollLeft = centre.offsetLeft - (this.parts.clientWidth - centre.clientWidth) / 2;
    });
  }

  #part(part: ProofLevel): HTMLElement {
    const content = [
      h('strong', {}, this.isBroken(part) ? '≁' : part.isLink ? '~' : '≈'),
      h('small', {}, label(linkCount(part.links))),
      h('span', {}, label(levelAction(part, this.names))),
    ];
    const isMarked = part.index === (this.#inner ?? this.#level).index;
    return textButton(content, () => this.#go(part), {
      [this.#inner ? 'data-next' : 'aria-current']: isMarked && 'true',
    });
  }
}

function executionBox(level: ProofLevel, execution: Execution, names: Names): HTMLElement {
  const name = level.nameOf(execution);
  const faulty = [...faultyIn(execution)];
  const isFew = faulty.length > 0 && faulty.length <= 3;
  const words = isFew ? `${groupName(faulty, names)} faulty` : failureCount(execution);
  return h(name ? 'b' : 'small', {}, label(name ?? words));
}
