import { linkCount } from '../../../draw/model/outline.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { grouped } from '../../../text/count.js';
import { brokenLinkIn } from '../../extra-round.js';
import { actionOf, titleOf } from '../../views/level-reasons.js';
import { type Child, each, fill, h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';
import type { Keys } from '../keys.js';
import { button, textButton } from '../widgets/controls.js';
import type { ChainContext, ShownLink } from './panel.js';
import { statusOf } from './shown-link.js';

/** The number of parts that are listed on each side of the marked one. */
const NEARBY = 12;

/**
 * Moves through a proof as a debugger moves through a program. It shows the parts of the current ≈,
 * and the buttons that step over, into and out of a level.
 */
export class LevelNavigator {
  readonly parts = h('ol', { class: 'sub-proofs' });
  readonly #moves = [
    { key: 'ArrowUp', words: '↑ Out', name: 'Step out (↑)', to: () => this.#level.parent },
    { key: 'ArrowLeft', words: '← Back', name: 'Step back (←)', to: () => this.#neighbour(-1) },
    { key: 'ArrowRight', words: '→ Next', name: 'Next step (→)', to: () => this.#neighbour(1) },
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
  #hasExtraRound = false;

  constructor(readonly page: ChainContext) {}

  show({ level, broken, hasExtraRound }: ShownLink): void {
    const left = this.#level?.path.find(
      ({ parent }) => parent?.from === level.from && parent.to === level.to,
    );
    this.#inner = level.isLink
      ? undefined
      : (broken?.link.path[level.path.length] ?? left ?? level.deeper);
    this.#level = level;
    this.#hasExtraRound = hasExtraRound;
    const hadFocus = this.parts.contains(document.activeElement);
    set(this.parts, 'hidden', level.isLink);
    if (this.#inner) this.#showParts(this.#inner);
    if (hadFocus)
      this.parts.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true });
    for (const [i, { to }] of this.#moves.entries())
      set(this.buttons[i]!, 'aria-disabled', String(to() === undefined));
  }

  #go(level: ProofLevel | undefined, how?: HistoryMode): void {
    if (level) this.page.go({ level }, how);
  }

  /** The next or previous part. At the end of a level, it is the one next to that level. */
  #neighbour(by: 1 | -1): ProofLevel | undefined {
    for (let it = this.#level; it.parent; it = it.parent)
      if (it.index + by >= 0 && it.index + by < it.parent.size)
        return it.parent.part(it.index + by);
    return undefined;
  }

  /** Lists a part and its neighbours, with the names of the executions between them. */
  #showParts({ index }: ProofLevel): void {
    const parent = this.#level;
    const [from, to] = [Math.max(0, index - NEARBY), Math.min(parent.size, index + NEARBY + 1)];
    const parts = Array.from({ length: to - from }, (_, i) => parent.part(from + i));
    const buttons = parts.map((it) => this.#part(it));
    const name = (execution: Execution): readonly Child[] => {
      const found = parent.nameOf(execution);
      return found ? [h('b', {}, label(found))] : [];
    };
    const steps = parts.map((it, i) => [buttons[i], name(it.last)]);
    const more = (count: number, nearest: number): readonly Child[] =>
      count > 0
        ? [textButton(`${grouped(count)} more`, () => this.#showParts(parent.part(nearest)))]
        : [];
    const items = [
      ...more(from, from - 1),
      ...name(parts[0]!.first),
      ...steps,
      ...more(parent.size - to, to),
    ];
    fill(this.parts, each('li', items));
    set(this.parts, 'aria-label', `Parts of ${titleOf(parent, this.page.names)}`);
    const centre = buttons[index - from]!;
    requestAnimationFrame(() => {
      this.parts.scrollLeft = centre.offsetLeft - (this.parts.clientWidth - centre.clientWidth) / 2;
    });
  }

  #part(part: ProofLevel): HTMLElement {
    const fails = this.#hasExtraRound && brokenLinkIn(part)?.isFinal;
    const status = fails ? 'invalid' : statusOf(part, this.page.subject);
    const content = [
      h('strong', {}, status === 'invalid' ? '≁' : part.isLink ? '~' : '≈'),
      status && status !== 'invalid' ? h('small', {}, status) : undefined,
      h('span', {}, label(actionOf(part, this.page.names))),
    ];
    return textButton(content, () => this.#go(part), {
      title: linkCount(part.links),
      'data-status': status,
      'data-next': part.index === this.#inner?.index,
    });
  }
}
