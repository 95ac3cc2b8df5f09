import { linkCount } from '../../../draw/model/outline.js';
import type { Execution } from '../../../kernel/model/execution.js';
import type { ProofLevel } from '../../../lower-bound/levels/level.js';
import { grouped } from '../../../text/count.js';
import { actionOf, titleOf } from '../../views/level-reasons.js';
import { type Child, each, fill, h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';
import type { Keys } from '../keys.js';
import { textButton } from '../widgets/controls.js';
import type { ChainContext, ShownLink } from './panel.js';
import { statusOf } from './shown-link.js';

/** The number of parts that are listed on each side of the marked one. */
const NEARBY = 12;

/** Shows the parts of the current ≈. Its keys step over, into and out of a level. */
export class LevelNavigator {
  readonly parts = h('ol', { class: 'sub-proofs' });
  readonly keys: Keys = {
    ArrowUp: () => this.#go(this.#level.parent, 'write'),
    ArrowDown: () => this.#go(this.#inner, 'write'),
  };
  #level!: ProofLevel;
  /** The part that ↓ opens. A link has none. */
  #inner: ProofLevel | undefined;

  constructor(readonly page: ChainContext) {}

  show({ level, stop }: ShownLink): void {
    const left = this.#level?.path.find(
      ({ parent }) => parent?.from === level.from && parent.to === level.to,
    );
    this.#inner = level.isLink ? undefined : (!stop && left) || level.deeper;
    this.#level = level;
    const hadFocus = this.parts.contains(document.activeElement);
    set(this.parts, 'data-descends', stop?.kind === 'down' && !this.#inner?.isLink);
    set(this.parts, 'hidden', level.isLink || stop?.kind === 'contradiction');
    if (this.#inner) this.#showParts(this.#inner);
    if (hadFocus)
      this.parts.querySelector<HTMLElement>('[data-next]')?.focus({ preventScroll: true });
  }

  #go(level: ProofLevel | undefined, how?: HistoryMode): void {
    if (level) this.page.go({ level }, how);
  }

  /** Goes to the next or previous part, or at the end of a level to the one next to that level. */
  step(by: 1 | -1): void {
    const edge = this.#level.path.findLast(
      ({ parent, index }) => parent && index + by >= 0 && index + by < parent.size,
    );
    if (edge) this.#go(edge.parent!.part(edge.index + by), 'write');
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
    const status = statusOf(part, this.page.subject);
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
