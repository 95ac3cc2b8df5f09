import type { Model } from '../../../kernel/model/model.js';
import { modelText } from '../../../model/variant.js';
import { groupBy } from '../../../support/collections/groups.js';
import type { Outline } from '../outline.js';

/* Export formats for an `Outline`, which is the similarity graph as lists of nodes and edges. */

/** The outline as CSV: one line per node, with its neighbours. */
export function* csv({ nodes, edges, chain }: Outline): Generator<string> {
  const isOnChain = new Set(chain);
  const beside: number[][] = nodes.map(() => []);
  for (const { from, to } of edges) {
    beside[from]!.push(to);
    beside[to]!.push(from);
  }
  yield 'node,execution,facets,correct,component,distance,chain,similar\n';
  for (const [i, { execution, facets, correct, component, distance }] of nodes.entries()) {
    const similar = beside[i]!.sort((a, b) => a - b).join(' ');
    yield `${i},"${execution}",${facets},${correct},${component},${distance ?? ''},` +
      `${isOnChain.has(i)},${similar}\n`;
  }
}

const KEYS = [
  ['execution', 'string'],
  ['facets', 'int'],
  ['correct', 'int'],
  ['component', 'int'],
  ['distance', 'int'],
] as const;

/**
 * The outline as GraphML (http://graphml.graphdrawing.org/), for Gephi, yEd, NetworkX and the like.
 */
export function* graphml({ nodes, edges, chain }: Outline): Generator<string> {
  const isOnChain = new Set(chain);
  yield '<?xml version="1.0" encoding="UTF-8"?>\n<graphml ' +
    'xmlns="http://graphml.graphdrawing.org/xmlns">\n';
  for (const [name, type] of KEYS)
    yield `  <key id="${name}" for="node" attr.name="${name}" attr.type="${type}"/>\n`;
  yield '  <key id="chain" for="node" attr.name="chain" attr.type="boolean"/>\n  <graph ' +
    'edgedefault="undirected">\n';
  for (const [i, node] of nodes.entries()) {
    const data = KEYS.map(([name]) =>
      node[name] === undefined ? '' : `<data key="${name}">${node[name]}</data>`,
    ).join('');
    yield `    <node id="x${i}">${data}<data key="chain">${isOnChain.has(i)}</data></node>\n`;
  }
  for (const { from, to } of edges) yield `    <edge source="x${from}" target="x${to}"/>\n`;
  yield '  </graph>\n</graphml>\n';
}

/** The outline for Graphviz. A shortest chain is bold, and nodes at equal distance share a rank. */
export function* dot({ nodes, edges, chain }: Outline, model: Model): Generator<string> {
  const isOnChain = new Set(chain);
  const steps = new Set(chain.slice(1).map((node, i) => pair(chain[i]!, node)));
  yield `graph "similarity ${modelText(model)}" {\n  node [shape=box, style=rounded, ` +
    'fontname="sans-serif", fontsize=10];\n';
  for (const [i, { execution, facets, distance }] of nodes.entries()) {
    const where = distance === undefined ? 'not connected to α^0' : `${distance} from α^0`;
    const bold = isOnChain.has(i) ? ', penwidth=2.5' : '';
    yield `  x${i} ` +
      `[label="${execution}\\n${facets === 1 ? '' : `×${facets}, `}${where}"${bold}];\n`;
  }
  const reachable = [...nodes.keys()].filter((i) => nodes[i]!.distance !== undefined);
  for (const level of groupBy(reachable, (i) => nodes[i]!.distance).values())
    yield `  { rank=same; ${level.map((i) => `x${i};`).join(' ')} }\n`;
  for (const { from, to } of edges) {
    const [near, far] = isNearer(nodes[to], nodes[from]) ? [to, from] : [from, to];
    const look = steps.has(pair(from, to)) ? 'penwidth=2.5' : 'color=gray60';
    yield `  x${near} -- x${far} [${look}];\n`;
  }
  yield '}\n';
}

/** Graphviz puts the first end of an edge above the second one. */
function isNearer(one: Outline['nodes'][number] | undefined, other: typeof one): boolean {
  return (one?.distance ?? 0) < (other?.distance ?? 0);
}

function pair(a: number, b: number): string {
  return `${Math.min(a, b)} ${Math.max(a, b)}`;
}
