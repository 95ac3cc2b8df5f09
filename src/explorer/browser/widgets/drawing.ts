import type { Geometry } from '../../../draw/layout/diagram/geometry.js';
import { METRICS } from '../../../draw/layout/diagram/metrics.js';
import { layOutDiagram } from '../../../draw/layout/diagram/standalone-diagram.js';
import type { Block } from '../../../draw/layout/figure.js';
import {
  KEY_SIZE,
  type LegendEntry,
  type LegendWords,
  legendOf,
} from '../../../draw/layout/legend.js';
import type { Diagram } from '../../../draw/model/diagram.js';
import type { Spot } from '../../../draw/model/grid.js';
import { elements } from '../../../draw/render/svg.js';
import { type DomAttributes, fill, h, path, svgElement } from '../dom.js';

/** How much a diagram may be scaled to fit into the page. */
export const [MIN_SCALE, MAX_SCALE] = [0.92, 1.4];

/** Legend labels that also suit a run in progress, as shown on a page. */
const LEGEND_LABELS: LegendWords = { cut: 'current states' };

/** A panel and a spot in it, in pixels from the window's top. */
export interface PanelPlace {
  readonly top: number;
  readonly height: number;
  readonly y: number;
}

/** A diagram with its legend. It is redrawn whenever the available space changes. */
export class Drawing {
  readonly #panels = h('div', { class: 'drawing' });
  readonly #legend = legendList();
  readonly element = h('div', {}, this.#panels, this.#legend);
  #redraw: (() => void) | undefined;
  #geometries: readonly Geometry[] = [];

  /**
   * A diagram that would have to shrink below `MIN_SCALE` is split into several panels.
   * @param labels the legend's words for a run in progress
   */
  constructor(readonly labels: LegendWords = {}) {
    new ResizeObserver(() => requestAnimationFrame(() => this.#redraw?.())).observe(this.element);
  }

  /** `description` is the text alternative for screen readers. `room` is the width in pixels. */
  show(diagram: Diagram, description: string, room?: number): void {
    this.#redraw = room ? undefined : () => this.show(diagram, description);
    const width = room ?? this.element.clientWidth;
    if (width === 0) return;
    const panels = layOutDiagram(diagram, METRICS.full, width / MIN_SCALE);
    this.#geometries = panels.map((it) => it.geometry);
    const fitScale = width / Math.max(...panels.map((it) => it.width));
    const scale = Math.min(MAX_SCALE, Math.max(MIN_SCALE, fitScale));
    fill(this.#panels, panelElements(panels, description, scale));
    fill(this.#legend, legendOf([diagram], this.legendWordsFor(diagram)).map(legendItem));
  }

  legendWordsFor({ rollbacks }: Diagram): LegendWords {
    // A finished recovery is no longer in progress, and its cut is the recovery line.
    return rollbacks ? { lost: 'lost in transit' } : { ...LEGEND_LABELS, ...this.labels };
  }

  /** Where the window shows a spot of the diagram, and the panel that has it. */
  placeOf({ row, column }: Pick<Spot, 'row' | 'column'>): PanelPlace | undefined {
    let columns = 0;
    for (const [index, geometry] of this.#geometries.entries()) {
      columns += geometry.diagram.columns.length;
      if (column < columns) {
        const { top, width, height } = this.#panels.children[index]!.getBoundingClientRect();
        return { top, height, y: top + (geometry.y(row) * width) / geometry.width };
      }
    }
    return undefined;
  }
}

export function panelElements(panels: readonly Block[], words: string, scale: number): Node[] {
  return panels.map((panel, i) => {
    const part = panels.length === 1 ? '' : ` (part ${i + 1} of ${panels.length})`;
    return blockElement(panel, scale, { role: 'img', 'aria-label': words + part });
  });
}

export function legendList(...items: readonly HTMLElement[]): HTMLElement {
  return h('ul', { class: 'board-legend', 'aria-label': 'Legend' }, items);
}

export function legendItem({ items, words }: LegendEntry): HTMLElement {
  const symbol = blockElement({ ...KEY_SIZE, items }, 1, { 'aria-hidden': 'true' });
  return h('li', {}, items.length === 0 ? undefined : symbol, words);
}

/** A legend for a diagram of CSS-styled paths. `words` maps each class to its label. */
export function pathLegend(shape: string, words: Readonly<Record<string, string>>): HTMLElement {
  const items = Object.entries(words).map(([kind, meaning]) => {
    const symbol = svgElement(
      'svg',
      { viewBox: '0 0 24 16', 'aria-hidden': 'true' },
      path(kind, shape),
    );
    return h('li', {}, symbol, meaning);
  });
  return legendList(...items);
}

/** Renders a block as an SVG element. */
export function blockElement({ width, height, items }: Block, scale: number, more: DomAttributes) {
  const size = { width: width * scale, height: height * scale, viewBox: `0 0 ${width} ${height}` };
  return Object.assign(svgElement('svg', { ...size, ...more }), { innerHTML: elements(items) });
}
