import type { Viewport } from '../../draw/viewport.js';
import type { ComparedExecution, Comparison } from '../../lower-bound/link/comparison.js';
import { fill, h, path, svgElement } from './dom.js';
import { pathLegend } from './drawing.js';

/**
 * A map of all processes (rows) and rounds (columns): which processes are alive, which have seen a
 * difference, and which part is drawn above it.
 */
export class Minimap {
  readonly #map = svgElement('svg', { role: 'img', preserveAspectRatio: 'none' }) as SVGSVGElement;
  readonly element = h(
    'figure',
    { class: 'minimap' },
    this.#map,
    pathLegend('M6 2h12v12H6z', {
      alive: 'alive',
      parted: 'has seen a difference',
      witness: 'the witness',
      viewport: 'drawn above',
    }),
    h('figcaption', {}, 'All processes (down) and rounds (right). Choose a place to look there.'),
  );

  constructor(onChoose: (round: number, process: number) => void) {
    this.#map.addEventListener('click', (event) => {
      const { left, top, width, height } = this.#map.getBoundingClientRect();
      const { width: rounds, height: n } = this.#map.viewBox.baseVal;
      const round = Math.floor(((event.clientX - left) / width) * rounds) + 1;
      onChoose(round, Math.floor(((event.clientY - top) / height) * n));
    });
  }

  show(comparison: Comparison, viewport: Viewport, witness: number | undefined): void {
    const { model, processes, second } = comparison;
    const { n, rounds } = model;
    const { processes: drawn, from, to } = viewport;
    const words = `${drawn.length} of them in rounds ${from} to ${to} are drawn above`;
    this.#map.setAttribute('viewBox', `0 0 ${rounds} ${n}`);
    this.#map.setAttribute('aria-label', `${n} processes in ${rounds} rounds; ${words}`);
    fill(
      this.#map,
      path('alive', processes.map((p) => bar(p, 0, lastRound(second, p, rounds))).join('')),
      path('parted', processes.map((p) => partedBar(comparison, p)).join('')),
      path('witness', witness === undefined ? '' : bar(witness, 0, rounds)),
      path('viewport', drawn.map((p) => bar(p, from - 1, to)).join('')),
    );
  }
}

/** The row of a process, from the end of one round to the end of another. */
function bar(process: number, from: number, to: number): string {
  return to <= from ? '' : `M${from},${process}H${to}V${process + 1}H${from}z`;
}

/** The last round that a process completes. */
function lastRound({ crashOf }: ComparedExecution, process: number, rounds: number): number {
  return (crashOf(process)?.round ?? rounds + 1) - 1;
}

/**
 * From the first round in which a process sees a difference to the last one in which it is alive. A
 * difference between inputs is shown in round 1.
 */
function partedBar(comparison: Comparison, process: number): string {
  const { model, first, second, hasParted } = comparison;
  const last = Math.min(...[first, second].map((it) => lastRound(it, process, model.rounds)));
  for (let round = 0; round <= last; round++)
    if (hasParted(process, round)) return bar(process, Math.max(0, round - 1), Math.max(1, last));
  return '';
}
