import type { Point } from '../../draw/figure.js';
import { text } from '../../draw/items.js';
import { linkCount } from '../../draw/outline.js';
import { distance, moved } from '../../draw/plane.js';
import { disc } from '../../draw/signs.js';
import { elements } from '../../draw/svg.js';
import { grouped } from '../../words/grouped.js';
import { GRAPH_SIZE, type GraphLayout, layOutGraph } from '../graph-layout.js';
import type { ExecutionGraph } from '../subject/subject.js';
import { fill, h, label, path, set, svgElement } from './dom.js';
import { pathLegend } from './drawing.js';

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
  readonly #here = path('here', '');

  constructor(
    readonly graph: ExecutionGraph,
    readonly onGo: (link: bigint) => void,
  ) {
    const summary = summaryOf(graph);
    const viewBox = `-20 -30 ${GRAPH_SIZE.width + 40} ${GRAPH_SIZE.height + 40}`;
    this.#picture = svgElement('svg', {
      role: 'img',
      'aria-label': summary,
      viewBox,
    }) as SVGGraphicsElement;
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

  /** Marks a link. The graph is laid out when it is shown for the first time. */
  show(link: bigint): void {
    const { nodes, chain } = this.graph;
    const [from, to] = [chain[Math.max(0, Number(link) - 1)]!, chain[Number(link)]!];
    const target = from === to ? 'the same class: nobody tells them apart' : nodes[to];
    fill(this.#words, ...label(`This link leads from ${nodes[from]} to ${target}.`));
    this.#layout ??= this.#draw();
    set(this.#here, 'd', way(this.#layout.nodes[from]!, this.#layout.nodes[to]!));
  }

  #draw(): GraphLayout {
    const layout = layOutGraph(this.graph);
    const { views, chain, shortest } = this.graph;
    const at = (node: number): Point => layout.nodes[node]!;
    const spokes = views.flatMap(({ nodes }, i) =>
      nodes.map((it) => way(layout.views[i]!, at(it))),
    );
    const ends = svgElement('g');
    ends.innerHTML = elements(
      [chain[0]!, chain.at(-1)!].flatMap((node, value) => [
        ...disc(at(node), `${value}`, { pill: 10, small: 12 }),
        text(moved(at(node), 0, -22), 'middle', value ? 'α^n' : 'α^0', 17, 'name'),
      ]),
    );
    this.#picture.append(
      path('spokes', spokes.join('')),
      path('dots', layout.nodes.map((it) => way(it, it)).join('')),
      path('chain', way(...chain.map(at))),
      path('shortest', way(...shortest.map(at))),
      this.#here,
      ends,
    );
    return layout;
  }

  /** Goes to the first execution of the chain that is in the class nearest to the click. */
  #choose(event: MouseEvent): void {
    const matrix = this.#picture.getScreenCTM()?.inverse();
    const click = new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix);
    const distances = this.graph.chain.map((node) => distance(this.#layout!.nodes[node]!, click));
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

function way(...points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => [x.toFixed(1), y.toFixed(1)]).join('L')}`;
}
