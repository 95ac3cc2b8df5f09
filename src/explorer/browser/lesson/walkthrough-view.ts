import { grouped } from '../../../support/text/count.js';
import { chainTrail } from '../../lesson/trail.js';
import type { ChainWalkthrough } from '../../lesson/walkthrough.js';
import { h, set } from '../dom.js';
import { button, textButton } from '../widgets/controls.js';
import { PairView } from './pair-view.js';
import { type LessonStage, type SceneView, StripView } from './stage.js';
import { TrailView } from './trail-view.js';

/** The milliseconds per frame when playing a chain. */
const FRAME_MS = 450;

/**
 * A chain with more links gets a compact overview (strip) instead of a row of miniatures (trail).
 */
const MAX_TRAIL_LENGTH = 30;

/**
 * A lesson scene in which the reader moves a slider along a chain of executions. The decision stays
 * 0 in every link, until it contradicts validity at the end.
 */
export class WalkthroughView implements SceneView {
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
    readonly walkthrough: ChainWalkthrough,
    readonly task: string,
    actions: readonly string[],
    readonly stage: LessonStage,
  ) {
    this.#step = walkthrough.positionAfter(actions);
    this.#slider.max = String(walkthrough.end);
    this.#overview =
      walkthrough.steps > MAX_TRAIL_LENGTH
        ? new StripView()
        : new TrailView(walkthrough.chain.model);
    const carry = h('div', { class: 'carry' }, this.#slider, this.#knob);
    this.content = [this.#pair.element, this.#pair.legend, this.#overview.element, carry];
  }

  open(): void {
    this.#go(this.#step);
  }

  play(actions: readonly string[]): void {
    this.#go(this.walkthrough.positionAfter(actions));
  }

  showMe(): void {
    if (this.#step === this.walkthrough.end) this.#go(0);
    else this.#go(this.#step, !this.#isPlaying);
  }

  undo(): void {
    this.#go(this.#step - 1);
  }

  #go(to: number, keepsPlaying = false): void {
    const { walkthrough, stage } = this;
    const step = walkthrough.clamp(to);
    const isDone = step === walkthrough.end;
    this.#step = step;
    this.#isPlaying = keepsPlaying && !isDone;
    stage.saveProgress(walkthrough.actionsAt(step));
    if (this.#isPlaying) {
      this.#player.textContent = 'Pause';
      stage.say('Every link has a witness, so the decision stays 0 …', false);
      stage.later(() => this.#go(step + walkthrough.stride, true), FRAME_MS);
    } else {
      this.#player.textContent = isDone ? 'Replay' : 'Play';
      stage.say(step === 0 ? this.task : walkthrough.words(step), isDone);
    }
    this.#draw(step);
  }

  #draw(step: number): void {
    const { steps, end, strip } = this.walkthrough;
    const link = Math.min(step, steps);
    this.#slider.value = String(step);
    this.#knob.style.setProperty('--place', String(step / end));
    const place = `Link ${grouped(link)} of ${grouped(steps)}. Every execution so far decides 0.`;
    const words = step === 0 ? `The whole chain has ${grouped(steps)} links.` : place;
    if (this.#overview instanceof TrailView)
      this.#overview.show(chainTrail(this.walkthrough.chain, step));
    else this.#overview.show({ ...strip, place: link / steps, words });
    set(this.#pair.element, 'aria-busy', this.#isPlaying && 'true');
    this.#pair.show(this.walkthrough.pair(step));
  }
}
