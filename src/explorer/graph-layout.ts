import type { Point } from '../draw/figure.js';
import { distancesFrom } from './graph-distances.js';
import type { ExecutionGraph } from './subject/subject.js';

export const GRAPH_SIZE = { width: 700, height: 400 } as const;

/** Where the nodes and the views of a graph stand, within `GRAPH_SIZE`. */
export interface GraphLayout {
  readonly nodes: readonly Point[];
  readonly views: readonly Point[];
}

const SWEEPS = 6;

/** The room that a node needs. */
const DOT = 5;

/**
 * A column for each distance from α^0, which is on the left. A view stands amid its nodes. Each
 * column is sorted by the height of its nodes' views, a few times, so that few lines cross.
 */
export function layOutGraph(graph: ExecutionGraph): GraphLayout {
  const distances = distancesFrom(graph, graph.chain[0]!);
  const last = Math.max(1, ...distances);
  const nodes = distances.map((it) => ({
    x: (GRAPH_SIZE.width * it) / last,
    y: GRAPH_SIZE.height / 2,
    views: [] as Point[][],
  }));
  const views = graph.views.map((view) => view.nodes.map((node) => nodes[node]!));
  for (const view of views) for (const node of view) node.views.push(view);
  const columns = Array.from({ length: last + 1 }, (_, d) =>
    nodes.filter((_, i) => distances[i] === d),
  );
  const most = Math.max(...columns.map((it) => it.length));
  const stepOf = ({ length }: readonly Point[]) => GRAPH_SIZE.height / Math.sqrt(length * most);
  for (let sweep = 0; sweep < SWEEPS; sweep++)
    for (const column of columns) {
      const wishes = column.map((node) => ({ node, y: middle(node.views.map(middle)).y }));
      for (const [i, { node }] of wishes.sort((a, b) => a.y - b.y).entries())
        node.y = GRAPH_SIZE.height / 2 + (i - (column.length - 1) / 2) * stepOf(column);
    }
  // In a crowded column, neighbours step aside.
  for (const column of columns) {
    const abreast = Math.ceil(DOT / stepOf(column));
    for (const [i, node] of column.sort((a, b) => a.y - b.y).entries())
      node.x += DOT * ((i % abreast) - (abreast - 1) / 2);
  }
  return { nodes, views: views.map(middle) };
}

function middle(points: readonly Point[]): Point {
  const mean = (axis: 'x' | 'y') => points.reduce((sum, it) => sum + it[axis] / points.length, 0);
  return { x: mean('x'), y: mean('y') };
}
