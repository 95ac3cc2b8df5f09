import {
  defaultZoom,
  firstDifference,
  type Viewport,
  type Zoom,
} from '../../../draw/model/viewport.js';
import type { ComparedExecution, Comparison } from '../../../similarity/link/comparison.js';
import { fill, h, path, pointIn, svgElement } from '../dom.js';
import { button, type IconName, icon } from '../widgets/controls.js';
import { pathLegend } from '../widgets/drawing.js';

/** The maximum numbers of rounds and processes drawn at once. */
const [MAX_ROUNDS, MAX_PROCESSES] = [16, 30];

/** Buttons that choose which rounds, and how many processes, are drawn. */
export class ZoomControls {
  readonly element = h('div', {
    class: 'zoom row minor',
    role: 'group',
    'aria-label': 'Zoom',
  });

  constructor(readonly onZoom: (zoom: Zoom) => void) {}

  show(comparison: Comparison, zoom: Zoom, viewport: Viewport): void {
    const controls = [
      ...this.#roundControls(comparison, zoom, viewport),
      ...this.#processControls(comparison, zoom, viewport),
      this.#button('centre', 'Centre on the change', defaultZoom(comparison.model)),
    ];
    const focused = [...this.element.children].indexOf(document.activeElement as Element);
    fill(this.element, ...controls);
    controls[focused]?.focus();
  }

  #roundControls(comparison: Comparison, zoom: Zoom, { from, to }: Viewport) {
    const { rounds } = comparison.model;
    const centre = zoom.centre ?? firstDifference(comparison);
    const max = Math.min(MAX_ROUNDS, rounds);
    return [
      h('span', {}, `Rounds ${from} to ${to} of ${rounds}`),
      this.#button('previous', 'Earlier rounds', { ...zoom, centre: Math.max(1, centre - 2) }),
      this.#button('next', 'Later rounds', { ...zoom, centre: Math.min(rounds, centre + 2) }),
      this.#button('minus', 'Fewer rounds', { ...zoom, rounds: Math.max(2, zoom.rounds - 1) }),
      this.#button('plus', 'More rounds', { ...zoom, rounds: Math.min(max, zoom.rounds + 1) }),
    ];
  }

  #processControls({ model }: Comparison, zoom: Zoom, viewport: Viewport) {
    const max = Math.min(MAX_PROCESSES, model.n);
    const [fewer, more] = [Math.max(4, zoom.processes - 2), Math.min(max, zoom.processes + 2)];
    return [
      h('span', {}, `${viewport.processes.length} of ${model.n} processes`),
      this.#button('minus', 'Fewer processes', { ...zoom, processes: fewer }),
      this.#button('plus', 'More processes', { ...zoom, processes: more }),
    ];
  }

  #button(iconName: IconName, name: string, zoom: Zoom): HTMLElement {
    return button(icon(iconName), name, () => this.onZoom(zoom));
  }
}

/**
 * A map of all processes (rows) and rounds (columns): which processes are alive, which have seen a
 * difference, and which part is drawn above it.
 */
export class Minimap {
  readonly #map = svgElement('svg', { role: 'img', preserveAspectRatio: 'none' });
  readonly element = h(
    'figure',
    { class: 'minimap' },
    this.#map,
    pathLegend('M6 2h12v12H6z', {
      alive: 'alive',
      parted: 'has noticed the change',
      witness: 'the witness',
      viewport: 'drawn above',
    }),
    h('figcaption', {}, 'All processes (rows) and rounds (columns). Click to move the diagram.'),
  );

  constructor(onChoose: (round: number, process: number) => void) {
    this.#map.addEventListener('click', (event) => {
      const { x, y } = pointIn(this.#map, event);
      const { width: rounds, height: n } = this.#map.viewBox.baseVal;
      if (x >= 0 && x < rounds && y >= 0 && y < n) onChoose(Math.floor(x) + 1, Math.floor(y));
    });
  }

  show(comparison: Comparison, viewport: Viewport, witness: number | undefined): void {
    const { model, processes, second } = comparison;
    const { n, rounds } = model;
    const { processes: drawn, from, to } = viewport;
    const words = `${drawn.length} processes in rounds ${from} to ${to} are drawn above`;
    this.#map.setAttribute('viewBox', `0 0 ${rounds} ${n}`);
    this.#map.setAttribute('aria-label', `${n} processes in ${rounds} rounds; ${words}`);
    fill(
      this.#map,
      path('alive', processes.map((p) => bar(p, 0, lastRound(second, p, rounds))).join('')),
      path('parted', processes.map((p) => differenceBar(comparison, p)).join('')),
      path('witness', witness === undefined ? '' : bar(witness, 0, rounds)),
      path('viewport', drawn.map((p) => bar(p, from - 1, to)).join('')),
    );
  }
}

/** A bar in a process's row, from the end of round `from` to the end of round `to`. */
function bar(process: number, from: number, to: number): string {
  return to <= from ? '' : `M${from},${process}H${to}V${process + 1}H${from}z`;
}

/** The last round that a process completes. */
function lastRound({ crashOf }: ComparedExecution, process: number, rounds: number): number {
  return (crashOf(process)?.round ?? rounds + 1) - 1;
}

/**
 * A bar from the round in which a process first sees a difference to the last round in which it is
 * alive. A difference in inputs is shown in round 1.
 */
function differenceBar(comparison: Comparison, process: number): string {
  const { model, first, second, viewsDiffer } = comparison;
  const last = Math.min(...[first, second].map((it) => lastRound(it, process, model.rounds)));
  for (let round = 0; round <= last; round++)
    if (viewsDiffer(process, round)) return bar(process, Math.max(0, round - 1), Math.max(1, last));
  return '';
}
