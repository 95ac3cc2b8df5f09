import { abbreviated } from '../../../text/count.js';
import { clamp, type Milestone, parsePosition } from '../../position.js';
import { h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';
import { arrowKeys, type Keys } from '../keys.js';
import { button, icon, menu, textButton } from './controls.js';
import { Player } from './player.js';
import { Slider, type Track } from './slider.js';

/** Steps per second. */
const SPEEDS = [1, 2, 5, 10, 25];

/**
 * The bar that shows the current position and holds all the navigation controls.
 *
 * The controls only call `onGo`, and the owner then calls `show`. A jump adds a history entry
 * ('push'), but a step does not ('write'). Milestones are named positions, such as α^2, and the
 * tipping point is the link at which an algorithm's decision changes.
 */
export class PositionBar {
  readonly element: HTMLElement;
  readonly #slider: Slider;
  readonly #player: Player;
  readonly #speed = h(
    'select',
    { 'aria-label': 'Speed' },
    SPEEDS.map((it) => h('option', { value: it, selected: it === 2 }, `${it}/s`)),
  );
  readonly #jump: JumpForm;
  #position: bigint;

  /** `moves` replace the buttons that step from one position to the next. */
  constructor(
    readonly track: Track,
    readonly onGo: (position: bigint, how: HistoryMode) => void,
    readonly moves?: readonly HTMLElement[],
  ) {
    const go = (position: bigint, how?: HistoryMode): void => this.#go(position, how);
    this.#position = track.first;
    this.#slider = new Slider(track, go);
    this.#jump = new JumpForm(track, go);
    const played = {
      begin: () => this.#position !== track.last,
      step: () => this.#step(1n),
      pause: () => 1000 / Number(this.#speed.value),
    };
    this.#player = new Player('Play', played, ' (space)');
    this.#player.button.className = 'play';
    const bar = { class: 'bar', 'aria-label': 'Position' };
    this.element = h('footer', bar, this.#slider.element, this.#controls());
  }

  #controls(): HTMLElement {
    const { tipping, samples, milestones } = this.track;
    const jump = ({ index }: Milestone): void => this.#go(index);
    return h(
      'div',
      { class: 'controls row' },
      this.moves
        ? [h('span', { class: 'group moves' }, this.moves), this.#player.button]
        : this.#stepButtons(),
      this.#speed,
      this.#jump.element,
      milestones[1] && menu('Jump to', 'Jump to …', milestones, (it) => it.name, jump),
      tipping === undefined
        ? undefined
        : textButton('◆ Tipping point', () => this.#go(tipping), { class: 'tip' }),
      samples.length === 0 ? undefined : decisionLegend(),
    );
  }

  #stepButtons(): HTMLElement {
    const { noun, first, last } = this.track;
    return h(
      'span',
      { class: 'group' },
      button(icon('first'), `First ${noun} (Home)`, () => this.#go(first)),
      button(icon('previous'), `Previous ${noun} (←)`, () => this.#step(-1n)),
      this.#player.button,
      button(icon('next'), `Next ${noun} (→)`, () => this.#step(1n)),
      button(icon('last'), `Last ${noun} (End)`, () => this.#go(last)),
    );
  }

  /** With `isAhead`, the reader is just before the position, and the next step leads to it. */
  show(position: bigint, isAhead = false): void {
    this.#position = isAhead ? position - 1n : position;
    this.#slider.show(position);
    this.#jump.show(isAhead ? '' : String(position));
    if (position === this.track.last) this.#player.stop();
  }

  /** The keyboard shortcuts, which apply wherever the focus is. */
  get keys(): Keys {
    return {
      ...arrowKeys((by) => this.#step(BigInt(by))),
      ShiftArrowLeft: () => this.#toMilestone(-1),
      ShiftArrowRight: () => this.#toMilestone(1),
      PageUp: () => this.#toMilestone(-1),
      PageDown: () => this.#toMilestone(1),
      Home: () => this.#go(this.track.first),
      End: () => this.#go(this.track.last),
      ' ': () => this.#player.toggle(),
      '/': () => this.#jump.focus(),
    };
  }

  #go(position: bigint, how: HistoryMode = 'push'): void {
    this.onGo(clamp(position, this.track), how);
  }

  #step(by: bigint): void {
    this.#go(this.#position + by, 'write');
  }

  /** Jumps to the next or previous milestone, or by 5% of the track if there is none. */
  #toMilestone(direction: 1 | -1): void {
    const { milestones, first, last } = this.track;
    const positions = milestones.map(({ index }) => clamp(index, this.track));
    const found =
      direction > 0
        ? positions.find((it) => it > this.#position)
        : positions.findLast((it) => it < this.#position);
    const twentieth = (last - first) / 20n || 1n;
    this.#go(found ?? this.#position + BigInt(direction) * twentieth);
  }
}

/** What the colours of the slider mean. */
function decisionLegend(): HTMLElement {
  const key = (decides: string, words: string): HTMLElement =>
    h('span', {}, h('span', { class: `swatch decides-${decides}` }), words);
  return h(
    'span',
    { class: 'legend row minor' },
    key('0', 'all decide 0'),
    key('1', 'all decide 1'),
    key('broken', 'they disagree'),
  );
}

/** The form in which the reader types a position to jump to. */
class JumpForm {
  readonly element: HTMLElement;
  readonly #input = h('input', {
    type: 'text',
    autocomplete: 'off',
    spellcheck: 'false',
    'aria-describedby': 'jump-help',
  });
  readonly #error = h('span', { class: 'error', role: 'status' });

  constructor(
    readonly track: Track,
    readonly onGo: (position: bigint) => void,
  ) {
    this.element = h(
      'form',
      { class: 'jump row', onsubmit: (event: Event) => this.#submit(event) },
      h('label', {}, track.noun, this.#input),
      h('span', { class: 'of' }, label(`of ${abbreviated(track.last)}`)),
      h('button', { type: 'submit' }, 'Go'),
      h('span', { id: 'jump-help', class: 'hidden' }, 'A number of any size, α^2, or 50%'),
      this.#error,
    );
  }

  /** Shows the current position, unless the reader is typing. */
  show(digits: string): void {
    if (document.activeElement !== this.#input) this.#input.value = digits;
    this.#input.style.width = `${Math.min(26, Math.max(6, digits.length + 4))}ch`;
  }

  focus(): void {
    this.#input.focus();
    this.#input.select();
  }

  #submit(event: Event): void {
    event.preventDefault();
    const { first, last, milestones, noun } = this.track;
    const position = parsePosition(this.#input.value, { first: 0n, last }, milestones);
    const isWrong = position === undefined;
    set(this.#input, 'aria-invalid', isWrong ? 'true' : undefined);
    this.#error.textContent = isWrong
      ? `No such ${noun}. Enter ${abbreviated(first)} to ${abbreviated(last)}, α^2 or 50%.`
      : '';
    if (isWrong) return;
    this.#input.blur();
    this.onGo(position);
  }
}
