import { linkCount } from '../../draw/outline.js';
import { elements } from '../../draw/svg.js';
import { grouped } from '../../words/grouped.js';
import { distancesFrom } from '../graph-distances.js';
import type { GraphLayout } from '../graph-layout.js';
import type { ExecutionGraph } from '../subject/subject.js';
import { fill, h, label, path, set, svgElement } from './dom.js';
import { pathLegend } from './drawing.js';
import { start } from './worker.js';

/** The space around the graph, as a part of its width. */
const MARGIN = 0.06;

/** The colours between 0 and 1. */
const SHADES = 9;

/**
 * All executions of a small model that are connected with α^0. A dot is a class of executions that
 * no process tells apart; thin lines lead to each view that classes share. The chain of the page, a
 * shortest chain and the current link are marked.
 */
export class GraphView {
  readonly element: HTMLElement;
  readonly #picture: SVGGraphicsElement;
  readonly #words = h('p', { class: 'notes', 'aria-live': 'polite' });
  #layout: GraphLayout | undefined;
  #link = 0;
  #isStarted = false;

  constructor(
    readonly graph: ExecutionGraph,
    readonly onGo: (link: bigint) => void,
  ) {
    const summary = summaryOf(graph);
    this.#picture = svgElement('svg', { role: 'img', 'aria-label': summary }) as SVGGraphicsElement;
    this.#picture.addEventListener('click', (event) => this.#choose(event));
    this.element = h(
      'figure',
      { class: 'graph' },
      this.#picture,
      pathLegend('M5 8h14', {
        chain: 'the chain of this page',
        shortest: 'a shortest chain',
        here: 'this link',
        spokes: 'to a view that executions share',
      }),
      this.#words,
      h('p', { class: 'notes' }, ...label(summary)),
    );
  }

  /** Marks a link. The layout of the graph begins when the graph is shown for the first time. */
  show(link: bigint): void {
    this.#link = Number(link);
    const [from, to] = this.#ends();
    const { nodes } = this.graph;
    const target = from === to ? 'the same class: nobody tells them apart' : nodes[to];
    fill(this.#words, ...label(`This link leads from ${nodes[from]} to ${target}.`));
    if (!this.#isStarted) start('layout', this.graph, (layout) => this.#draw(layout));
    this.#isStarted = true;
    this.#mark();
  }

  /** The nodes of the two executions of the link. */
  #ends(): readonly [number, number] {
    const { chain } = this.graph;
    return [chain[Math.max(0, this.#link - 1)]!, chain[this.#link]!];
  }

  #draw(layout: GraphLayout): void {
    this.#layout = layout;
    const { nodes, views, chain, shortest } = this.graph;
    const lines = views.flatMap((view, i) =>
      view.nodes.map((node) => `M${this.#at(nodes.length + i)}L${this.#at(node)}`),
    );
    const ends = [chain[0]!, chain.at(-1)!];
    set(this.#picture, 'viewBox', viewBoxOf(layout));
    fill(
      this.#picture,
      path('spokes', lines.join('')),
      ...this.#dots(),
      path('chain', this.#line(chain)),
      path('shortest', this.#line(shortest)),
      path('ends', ends.map((node) => `M${this.#at(node)}h0`).join('')),
      path('here', ''),
      this.#endLabel(ends[0]!, 'α^0'),
      this.#endLabel(ends[1]!, 'α^n'),
    );
    this.#mark();
  }

  /** The colour of a node goes from 0 to 1 with its distance from both ends of the chain. */
  #dots(): readonly SVGElement[] {
    const { chain } = this.graph;
    const [from, to] = [chain[0]!, chain.at(-1)!].map((it) => distancesFrom(this.graph, it));
    const shades: string[][] = Array.from({ length: SHADES }, () => []);
    for (const [node, distance] of from!.entries()) {
      const share = distance / Math.max(1, distance + to![node]!);
      shades[Math.min(SHADES - 1, Math.floor(share * SHADES))]!.push(`M${this.#at(node)}h0`);
    }
    return shades.map((dots, i) => {
      const shade = path('dots', dots.join(''));
      shade.style.setProperty('--share', `${(100 * i) / (SHADES - 1)}%`);
      return shade;
    });
  }

  /** Its size is a part of the picture's width, like everything else in it. */
  #endLabel(node: number, name: string): SVGElement {
    const [x = 0, y = 0] = this.#layout?.places.subarray(2 * node, 2 * node + 2) ?? [];
    const size = Number(this.#picture.getAttribute('viewBox')?.split(' ')[2] ?? 100) / 30;
    const at = { x, y: y - size };
    const element = svgElement('g', { class: 'end' });
    element.innerHTML = elements([
      { kind: 'text', anchor: 'middle', role: 'name', emphasis: 'plain', at, text: name, size },
    ]);
    return element;
  }

  #line(nodes: readonly number[]): string {
    return `M${nodes.map((node) => this.#at(node)).join('L')}`;
  }

  /** Where a node stands, or a view: the views come after the nodes. */
  #at(body: number): string {
    const [x = 0, y = 0] = this.#layout?.places.subarray(2 * body, 2 * body + 2) ?? [];
    return `${x.toFixed(1)},${y.toFixed(1)}`;
  }

  #mark(): void {
    const here = this.#picture.querySelector('.here');
    if (here) set(here, 'd', `${this.#line(this.#ends())}h0`);
  }

  /** Goes to the first execution of the chain that is in the class nearest to the click. */
  #choose(event: MouseEvent): void {
    const matrix = this.#picture.getScreenCTM()?.inverse();
    const places = this.#layout?.places;
    if (!matrix || !places) return;
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix);
    const distances = this.graph.chain.map((node) =>
      Math.hypot(places[2 * node]! - x, places[2 * node + 1]! - y),
    );
    this.onGo(BigInt(distances.indexOf(Math.min(...distances))));
  }
}

function summaryOf({ nodes, of, chain, shortest }: ExecutionGraph): string {
  const links = (path: readonly number[]) => linkCount(BigInt(path.length - 1));
  return (
    `${grouped(of)} classes of executions that no correct process tells apart; ` +
    `${grouped(nodes.length)} of them are connected with α^0 and drawn. The chain of this page ` +
    `goes ${links(chain)} through ${grouped(new Set(chain).size)} of these; a shortest chain ` +
    `has ${links(shortest)}. From left to right: the distance from α^0.`
  );
}

/** The part of the plane in which something stands, with a margin. */
function viewBoxOf({ places }: GraphLayout): string {
  const [xs, ys] = [0, 1].map((axis) => places.filter((_, i) => i % 2 === axis));
  const [left, top, right, bottom] = [
    Math.min(...xs!),
    Math.min(...ys!),
    Math.max(...xs!),
    Math.max(...ys!),
  ];
  const margin = Math.max(right - left, bottom - top) * MARGIN;
  const box = [left - margin, top - margin, right - left + 2 * margin, bottom - top + 2 * margin];
  return box.map((it) => it.toFixed(1)).join(' ');
}
