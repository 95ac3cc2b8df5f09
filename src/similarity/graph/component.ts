import { NONE } from './execution-tree.js';
import { distancesFrom, type SimilarityGraph } from './similarity-graph.js';

/** A component of the similarity graph as plain data. Its nodes are numbered from 0. */
export interface GraphComponent {
  /** Each node's distance in links from the node at which the search started. */
  readonly distances: readonly number[];
  /** For each view that a correct process has in several nodes, the list of those nodes. */
  readonly views: readonly (readonly number[])[];
}

/**
 * The component of the facet `start`, which is a node of the whole graph (`similarity-graph.ts`).
 * `nodeOf` maps its facets to their nodes, in node order.
 */
export function componentAround(
  graph: SimilarityGraph,
  start: number,
): GraphComponent & { readonly nodeOf: ReadonlyMap<number, number> } {
  const { viewCount, first, facets } = graph;
  const distances = distancesFrom(graph, start);
  const connected = [...distances.keys()].filter((facet) => distances[facet] !== NONE);
  const nodeOf = new Map(connected.map((facet, node) => [facet, node]));
  const views = Array.from({ length: viewCount }, (_, view) =>
    [...facets.subarray(first[view], first[view + 1])].flatMap((facet) => nodeOf.get(facet) ?? []),
  );
  return {
    distances: connected.map((facet) => distances[facet]!),
    views: views.filter((nodes) => nodes.length > 1),
    nodeOf,
  };
}
