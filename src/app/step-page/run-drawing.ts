import type { LegendWords } from '../../draw/layout/legend.js';
import type { Diagram } from '../../draw/model/diagram.js';
import { h, set } from '../../explorer/browser/dom.js';
import { Drawing, type PanelPlace } from '../../explorer/browser/widgets/drawing.js';
import type { AnnotatedRun } from '../../explorer/subject/subject.js';
import { isLog } from '../../topics/replication/step-page.js';
import { scrollDistance } from './frame-scroll.js';
import { isRollback, latestSpot, recoverySpot, stepDiagram, sweepingLine } from './step-diagram.js';

/** With more messages than this, a frame takes too long to draw. */
const MAX_MOVING = 300;

/**
 * The diagram of a run. When a step rolls back events, the cut sweeps over them. A log's diagram
 * scrolls to the current step in a frame of its own, so that the slot table stays in view.
 */
export class RunDrawing {
  readonly #drawing: Drawing;
  readonly element: HTMLElement;
  readonly #isLog: boolean;
  readonly #motion = new Motion();
  #step: number | undefined;

  constructor(readonly subject: AnnotatedRun) {
    // A replicated log only moves forward.
    this.#isLog = isLog(subject);
    this.#drawing = new Drawing(
      this.#isLog ? { kept: 'has happened', undone: 'still to come' } : { kept: 'not rolled back' },
    );
    const frame = this.#isLog ? { class: 'log-diagram', tabindex: 0, 'aria-label': 'Diagram' } : {};
    this.element = h('figure', frame, this.#drawing.element);
  }

  show(step: number, room: number): void {
    // The frame's scroll bar takes some of the room.
    const width = Math.min(room, this.element.clientWidth);
    const { steps, run } = this.subject;
    const [before, { kept, words }] = [steps[step - 1], steps[step]!];
    const diagram = stepDiagram(this.subject, step);
    const draw = (it: Diagram): void =>
      this.#drawing.show(it, `Space-time diagram: ${words}`, width);
    const isNext = this.#step === step - 1;
    const isMoving = run.messages.length <= MAX_MOVING && isRollback(before?.kept, kept);
    this.#step = step;
    this.#motion.stop();
    if (isNext && isMoving) {
      const start = stepDiagram(this.subject, step - 1);
      this.#motion.start((share) =>
        draw(share < 1 ? { ...start, cut: sweepingLine(start, diagram, share) } : diagram),
      );
    } else draw(diagram);
    if (this.#isLog) this.#scrollTo(step);
  }

  /** The legend's words for a step's diagram. */
  legendWordsFor(diagram: Diagram): LegendWords {
    return this.#drawing.legendWordsFor(diagram);
  }

  /** Where the window shows the event of the step that is drawn. Undefined if it has none. */
  placeOf(step: number): PanelPlace | undefined {
    const spot = this.#isLog ? latestSpot(this.subject, step) : recoverySpot(this.subject, step);
    return spot && this.#drawing.placeOf(spot);
  }

  /** Scrolls a log's frame to the panel with the step's event. */
  #scrollTo(step: number): void {
    const { element } = this;
    const panel = this.placeOf(step);
    if (panel === undefined) {
      element.scrollTop = 0;
      return;
    }

    const top = element.getBoundingClientRect().top + element.clientTop;
    element.scrollTop += scrollDistance({ top, height: element.clientHeight }, panel);
  }
}

/** The maximum number of dominoes that fit in a row. */
const MAX_DOMINOES = 40;

/** Illustrates the domino effect with one tile per rollback, which falls at that step. */
export class Dominoes {
  /** Hidden from screen readers, because the step list gives the same information. */
  readonly element = h('div', { class: 'dominoes', 'aria-hidden': 'true' });
  readonly #tiles: readonly { readonly step: number; readonly tile: HTMLElement }[];

  constructor({ steps, names }: AnnotatedRun) {
    this.#tiles = steps.flatMap(({ kept }, step) => {
      const before = steps[step - 1]?.kept;
      if (!isRollback(before, kept)) return [];
      const process = kept.findIndex((count, p) => count < before![p]!);
      return [{ step, tile: h('span', {}, names?.[process] ?? `p${process}`) }];
    });
    const isShown = this.#tiles.length > 1 && this.#tiles.length <= MAX_DOMINOES;
    if (isShown) this.element.append(...this.#tiles.map(({ tile }) => tile));
  }

  show(current: number): void {
    for (const { step, tile } of this.#tiles) set(tile, 'data-fallen', step <= current);
  }
}

/** The duration of an animation, in milliseconds. */
const DURATION = 650;

/** Runs one animation at a time. With reduced motion, it jumps straight to the end. */
class Motion {
  #frame: number | undefined;

  /** Calls `draw` on every frame, with `share` growing from 0 to 1. */
  start(draw: (share: number) => void): void {
    this.stop();
    const isStill = matchMedia('(prefers-reduced-motion: reduce)').matches;
    const begin = performance.now() - (isStill ? DURATION : 0);
    const next = (now: number): void => {
      const share = Math.min(1, Math.max(0, now - begin) / DURATION);
      this.#frame = share < 1 ? requestAnimationFrame(next) : undefined;
      draw(share);
    };
    next(performance.now());
  }

  stop(): void {
    if (this.#frame !== undefined) cancelAnimationFrame(this.#frame);
    this.#frame = undefined;
  }
}
