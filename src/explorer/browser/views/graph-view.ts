import { type GraphLayout, layOutGraph } from '../../../draw/graph/graph-layout.js';
import type { Point } from '../../../draw/layout/figure.js';
import { text } from '../../../draw/layout/items.js';
import { distance, moved } from '../../../draw/layout/plane.js';
import { disc } from '../../../draw/layout/symbols.js';
import { linkCount } from '../../../draw/model/outline.js';
import { elements } from '../../../draw/render/svg.js';
import { formatNamed } from '../../../model/notation/notation.js';
import { grouped } from '../../../support/text/count.js';
import { embeddedExecution } from '../../embedded-chain.js';
import type { ExecutionGraph } from '../../subject/subject.js';
import { fill, h, label, path, pointIn, set, svgElement } from '../dom.js';
import type { Panel, ShownLink } from '../proof/panel.js';
import { pathLegend } from '../widgets/drawing.js';

const GRAPH_SIZE = { width: 700, height: 400 } as const;

/** The space that a node needs. */
const DOT = 5;

/**
 * Shows all executions of a small model that are connected to α^0. Each dot is a class of
 * indistinguishable executions, and thin lines lead to the views that classes share. The page's
 * chain, a shortest chain and the current link are highlighted.
 */
export class GraphView implements Panel {
  readonly name = 'graph';
  readonly title = 'All executions';
  readonly hasViewer = false;
  readonly element: HTMLElement;
  readonly #picture: SVGSVGElement;
  readonly #words = h('p', { class: 'notes', 'aria-live': 'polite' });
  #layout: GraphLayout | undefined;
  readonly #here = path('here', '');

  constructor(
    readonly graph: ExecutionGraph,
    readonly onGo: (link: bigint) => void,
  ) {
    const summary = summaryOf(graph);
    const viewBox = `-20 -30 ${GRAPH_SIZE.width + 40} ${GRAPH_SIZE.height + 40}`;
    const onclick = (event: MouseEvent) => this.#choose(pointIn(this.#picture, event));
    this.#picture = svgElement('svg', { role: 'img', 'aria-label': summary, viewBox, onclick });
    this.element = h(
      'figure',
      { class: 'graph' },
      this.#picture,
      pathLegend('M5 8h14', {
        chain: 'this chain',
        shortest: 'a shortest chain',
        here: 'this link',
        spokes: 'edge to a shared view',
      }),
      this.#words,
      h('p', { class: 'notes' }, label(summary)),
    );
  }

  /** Marks a link. The graph is laid out when it is shown for the first time. */
  show({ before, after, isLink, names }: ShownLink): void {
    const { nodes, chain } = this.graph;
    const [from, to] = [chain[Number(before.index)]!, chain[Number(after.index)]!];
    const notation = (node: number) => formatNamed(embeddedExecution(nodes[node]!), names);
    const target = from === to ? 'an execution in the same class' : notation(to);
    fill(
      this.#words,
      label(`This ${isLink ? 'link' : 'part'} leads from ${notation(from)} to ${target}.`),
    );
    this.#layout ??= this.#draw();
    set(this.#here, 'd', pathData(this.#layout.nodes[from]!, this.#layout.nodes[to]!));
  }

  #draw(): GraphLayout {
    const layout = layOutGraph(this.graph, GRAPH_SIZE, DOT);
    const { views, chain, shortest } = this.graph;
    const at = (node: number): Point => layout.nodes[node]!;
    const spokes = views.flatMap((nodes, i) =>
      nodes.map((it) => pathData(layout.views[i]!, at(it))),
    );
    const ends = svgElement('g');
    ends.innerHTML = elements(
      [chain[0]!, chain.at(-1)!].flatMap((node, value) => [
        ...disc(at(node), `${value}`, { discRadius: 10, labelFont: 12 }),
        text(moved(at(node), 0, -22), 'middle', value ? 'α^n' : 'α^0', 17, 'name'),
      ]),
    );
    this.#picture.append(
      path('spokes', spokes.join('')),
      path('dots', layout.nodes.map((it) => pathData(it, it)).join('')),
      path('chain', pathData(...chain.map(at))),
      path('shortest', pathData(...shortest.map(at))),
      this.#here,
      ends,
    );
    return layout;
  }

  /** Goes to the first execution of the chain that is in the class nearest to the click. */
  #choose(click: Point): void {
    const distances = this.graph.chain.map((node) => distance(this.#layout!.nodes[node]!, click));
    this.onGo(BigInt(distances.indexOf(Math.min(...distances))));
  }
}

function summaryOf({ nodes, of, chain, shortest }: ExecutionGraph): string {
  const links = (path: readonly number[]) => linkCount(BigInt(path.length - 1));
  return (
    `There are ${grouped(of)} classes of executions that no correct process can distinguish. ` +
    `The graph shows the ${grouped(nodes.length)} connected to α^0. This chain has ` +
    `${links(chain)} and visits ${grouped(new Set(chain).size)} classes; a shortest chain ` +
    `has ${links(shortest)}. Distance from α^0 increases from left to right.`
  );
}

function pathData(...points: readonly Point[]): string {
  return `M${points.map(({ x, y }) => [x.toFixed(1), y.toFixed(1)]).join('L')}`;
}
