import { grouped } from '../../../text/count.js';
import type { ChainRide } from '../../lesson/ride.js';
import { chainTrail } from '../../lesson/trail.js';
import { button, textButton } from '../controls.js';
import { h, set } from '../dom.js';
import { PairView } from './pair-view.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';
import { TrailView } from './trail-view.js';

/** The maximum number of frames when playing a chain, and the milliseconds per frame. */
const [PICTURES, PAUSE] = [24, 450];

/** Longer chains are shown as a strip instead of execution by execution. */
const LONGEST_TRAIL = 30;

/** A scene in which the reader carries the decision along a chain. */
export class RideView implements SceneView {
  readonly #pair = new PairView(() => this.#go(this.#step + 1));
  readonly #overview: StripView | TrailView;
  readonly #slider: HTMLInputElement = h('input', {
    type: 'range',
    'aria-label': 'Carry the decision 0 along the chain',
    oninput: () => this.#go(this.#slider.valueAsNumber),
  });
  readonly #knob = h('span', { 'aria-hidden': 'true' }, '0');
  readonly #player = textButton('', () => this.showMe());
  readonly content: readonly HTMLElement[];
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
    [step = '', done]: readonly string[],
    readonly stage: LessonStage,
  ) {
    this.#step = done ? ride.end : Number.parseInt(step, 10) || 0;
    this.#slider.max = String(ride.end);
    this.#overview = ride.steps > LONGEST_TRAIL ? new StripView() : new TrailView(ride.chain.model);
    const carry = h('div', { class: 'carry' }, this.#slider, this.#knob);
    this.content = [this.#pair.element, this.#pair.legend, this.#overview.element, carry];
  }

  open(): void {
    this.#go(this.#step);
  }

  showMe(): void {
    if (this.#step === this.ride.end) this.#go(0);
    else this.#go(this.#step, !this.#isPlaying);
  }

  undo(): void {
    this.#go(this.#step - 1);
  }

  #go(to: number, playsOn = false): void {
    const { ride, stage } = this;
    const step = Math.max(0, Math.min(ride.end, to));
    const isDone = step === ride.end;
    this.#step = step;
    this.#isPlaying = playsOn && !isDone;
    stage.keep([String(step), ...(isDone ? ['done'] : [])]);
    if (this.#isPlaying) {
      this.#player.textContent = 'Pause';
      stage.say('Every link has a witness, so the decision stays 0 …', false);
      stage.later(() => this.#go(step + Math.ceil(ride.steps / PICTURES), true), PAUSE);
    } else {
      this.#player.textContent = isDone ? 'Replay' : 'Play';
      stage.say(step === 0 ? this.task : ride.words(step), isDone);
    }
    this.#draw(step);
  }

  #draw(step: number): void {
    const { steps, end, strip } = this.ride;
    const link = Math.min(step, steps);
    this.#slider.value = String(step);
    this.#knob.style.setProperty('--place', String(step / end));
    const place = `Link ${grouped(link)} of ${grouped(steps)}. Every execution so far decides 0.`;
    const words = step === 0 ? `The whole chain has ${grouped(steps)} links.` : place;
    if (this.#overview instanceof TrailView) this.#overview.show(chainTrail(this.ride.chain, step));
    else this.#overview.show({ ...strip, place: link / steps, words });
    set(this.#pair.element, 'aria-busy', this.#isPlaying && 'true');
    this.#pair.show(this.ride.pair(step));
  }
}
