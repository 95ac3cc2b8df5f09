import { abbreviated } from '../../../support/text/count.js';
import { clamp, type Milestone, type PositionRange, parsePosition } from '../../position.js';
import { type Child, h, label, set } from '../dom.js';
import type { HistoryMode } from '../frame/address-bar.js';
import { arrowKeys, type Keys } from '../keys.js';
import { button, icon, popUp, textButton } from './controls.js';
import { Player } from './player.js';

/** The positions on the position bar. `noun` says whether they are links or steps. */
export interface Track extends PositionRange {
  readonly noun: string;
  readonly milestones: readonly Milestone[];
  /** The link at which an algorithm's decision changes. */
  readonly tipping?: bigint | undefined;
}

/** Steps per second. */
const SPEEDS = [1, 2, 5, 10, 25];

/**
 * The bar with the controls that step, play and jump.
 *
 * The controls only call `onGo`, and the owner then calls `show`. A jump adds a history entry
 * ('push'), but a step does not ('write'). Milestones are named positions, such as α^2.
 */
export class PositionBar {
  readonly element: HTMLElement;
  readonly #slider: HTMLInputElement = h('input', {
    type: 'range',
    'aria-label': 'Position',
    oninput: () => this.#go(BigInt(this.#slider.value), 'write'),
  });
  readonly #player: Player;
  readonly #speed = h(
    'select',
    { 'aria-label': 'Speed' },
    SPEEDS.map((it) => h('option', { value: it, selected: it === 2 }, `${it}/s`)),
  );
  readonly #jump: JumpForm;
  readonly #menu: HTMLDetailsElement | undefined;
  #position: bigint;

  /** With a tour, its controls replace the slider, and the others move into a menu. */
  constructor(
    readonly track: Track,
    readonly onGo: (position: bigint, how: HistoryMode) => void,
    tour?: { readonly controls: Child; readonly options: Child },
  ) {
    this.#position = track.first;
    this.#jump = new JumpForm(track, (position) => {
      if (this.#menu) this.#menu.open = false;
      this.#go(position);
    });
    const played = {
      begin: () => this.#position !== track.last,
      step: () => this.#step(1n),
      pause: () => 1000 / Number(this.#speed.value),
    };
    this.#player = new Player('Play', played, ' (space)');
    this.#player.button.className = 'play';
    this.#player.pauseButton.className = 'pause';
    const { tipping } = track;
    const entries = () => [
      h('div', { class: 'row' }, this.#player.button, this.#speed),
      this.#jump.element,
    ];
    this.#menu =
      tour &&
      popUp('More', 'Play, jump to a link, or show the notation', [entries(), tour.options]);
    this.element = h(
      'footer',
      { class: 'bar controls row', 'aria-label': 'Position' },
      tour
        ? [tour.controls, this.#player.pauseButton, this.#menu]
        : [this.#stepButtons(), this.#slider, this.#speed, this.#jump.element],
      tipping === undefined
        ? undefined
        : textButton('◆ Tipping point', () => this.#go(tipping), { class: 'tip' }),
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

  get isPlaying(): boolean {
    return this.#player.isPlaying;
  }

  /**
   * Call this after every move. With `isAhead`, the reader is just before the position, and the
   * next step leads to it.
   */
  show(position: bigint, isAhead = false): void {
    this.#position = isAhead ? position - 1n : position;
    Object.assign(this.#slider, { max: String(this.track.last), value: String(position) });
    this.#jump.show(isAhead ? '' : String(position));
    if (position === this.track.last) this.#player.stop();
    else this.#player.noteMove();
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
      '/': () => {
        if (this.#menu) this.#menu.open = true;
        this.#jump.focus();
      },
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

/** The form in which the reader types a position to jump to. */
class JumpForm {
  readonly element: HTMLElement;
  readonly #input = h('input', {
    type: 'text',
    enterkeyhint: 'go',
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
