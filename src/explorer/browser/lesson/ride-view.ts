import { grouped } from '../../../text/count.js';
import type { ChainRide } from '../../lesson/ride.js';
import { BoardView } from '../board-view.js';
import { button, textButton } from '../controls.js';
import { h } from '../dom.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';

/** The maximum number of frames when playing a chain, and the milliseconds per frame. */
const [PICTURES, PAUSE] = [24, 350];

/** A scene in which the reader carries the decision along a chain. */
export class RideView implements SceneView {
  readonly #board = new BoardView(() => this.#go(this.#step + 1));
  readonly #strip = new StripView();
  readonly #slider: HTMLInputElement = h('input', {
    type: 'range',
    'aria-label': 'Carry the decision 0 along the chain',
    oninput: () => this.#go(this.#slider.valueAsNumber),
  });
  readonly #knob = h('span', { 'aria-hidden': 'true' }, '0');
  readonly #player = textButton('', () => this.showMe());
  readonly content = [
    this.#board.element,
    this.#board.legend,
    this.#strip.element,
    h('div', { class: 'carry' }, this.#slider, this.#knob),
  ];
  readonly buttons = [
    button('‹', 'Previous link', () => this.undo()),
    button('›', 'Next link', () => this.#go(this.#step + 1)),
    this.#player,
  ];
  #step: number;
  #isPlaying = false;

  constructor(
    readonly ride: ChainRide,
    readonly task: string,
    [step = '']: readonly string[],
    readonly stage: LessonStage,
  ) {
    this.#step = Number.parseInt(step, 10) || 0;
    this.#slider.max = String(ride.steps);
  }

  open(): void {
    this.#go(this.#step);
  }

  showMe(): void {
    if (this.#step === this.ride.steps) this.#go(0);
    else this.#go(this.#step, !this.#isPlaying);
  }

  undo(): void {
    this.#go(this.#step - 1);
  }

  #go(to: number, playsOn = false): void {
    const { ride, stage } = this;
    const step = Math.max(0, Math.min(ride.steps, to));
    const isDone = step === ride.steps;
    this.#step = step;
    this.#isPlaying = playsOn && !isDone;
    stage.keep([String(step), ...(isDone ? ['done'] : [])]);
    if (this.#isPlaying) {
      this.#player.textContent = 'Pause';
      stage.say('Every link has a witness, so the decision is still 0, still 0, still 0 …', false);
      stage.later(() => this.#go(step + Math.ceil(ride.steps / PICTURES), true), PAUSE);
    } else {
      this.#player.textContent = isDone ? 'Replay' : 'Play the rest';
      stage.say(step === 0 ? this.task : ride.words(step), isDone);
    }
    this.#draw(step);
  }

  #draw(step: number): void {
    const { steps, strip } = this.ride;
    const place = step / steps;
    this.#slider.value = String(step);
    this.#knob.style.setProperty('--place', String(place));
    this.#strip.show({
      ...strip,
      place,
      words: `Link ${grouped(step)} of ${grouped(steps)}. The decision is 0 in every execution.`,
    });
    this.#board.show(this.ride.board(step));
  }
}
