import type { Value } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { FailureModel } from '../../model/failures/failure-kind.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { withRounds } from '../../model/variant.js';
import { sparseRows } from '../../support/collections/sparse-rows.js';
import { UnionFind } from '../../support/collections/union-find.js';
import type { Work } from '../../support/work.js';
import { type ExecutionTree, executionTree, NONE, unanimousViews } from './execution-tree.js';

/**
 * The similarity graph of a model, stored in typed arrays. Its nodes are facets, which group
 * executions by the views of the correct processes. Facets that share a view are adjacent. Facet x
 * has the views `views[x·n] … views[x·n+n−1]` in process order, with NONE for faulty processes.
 * View v is in the facets `facets[first[v]] … facets[first[v+1]−1]`.
 */
export interface SimilarityGraph {
  readonly tree: ExecutionTree;
  readonly facetCount: number;
  readonly viewCount: number;
  readonly views: Int32Array;
  readonly first: Int32Array;
  readonly facets: Int32Array;
  /** The facets of α^0 and α^n, the failure-free executions with all inputs 0 and all inputs 1. */
  readonly zero: number;
  readonly one: number;
}

export function* similarityGraph(
  model: Model,
  failures: FailureModel = failuresOf(model),
  limit?: number,
): Work<SimilarityGraph> {
  const tree = yield* executionTree(withRounds(model), failures, limit);
  const { n } = model;
  const facetCount = tree.facets.states.size;
  const views = new Int32Array(facetCount * n);
  for (let x = 0; x < facetCount; x++) views.set(tree.facets.states.row(x).subarray(0, n), x * n);
  const viewCount = tree.views.at(-1)?.size ?? (model.values ?? 2) * n;
  const { starts, items } = sparseRows(viewCount, (put) => {
    for (const [i, view] of views.entries()) if (view !== NONE) put(view, Math.floor(i / n));
  });
  return {
    tree,
    facetCount,
    viewCount,
    views,
    first: starts,
    facets: items,
    zero: unanimous(tree, 0),
    one: unanimous(tree, 1),
  };
}

/** The facet of the failure-free execution with all inputs `value`. */
export function unanimous(tree: ExecutionTree, value: Value): number {
  const facet = tree.facets.states.find(Int32Array.of(...unanimousViews(tree, value), 0));
  if (facet === undefined) throw new Error('the execution without failures is not in the graph');
  return facet;
}

/** The views of the correct processes in a facet. */
export function seenIn({ tree, views }: SimilarityGraph, facet: number): readonly number[] {
  const { n } = tree.model;
  return [...views.subarray(facet * n, (facet + 1) * n)].filter((view) => view !== NONE);
}

/** The connected components of the facets, without symmetry. */
export function componentsOf({ facetCount, viewCount, first, facets }: SimilarityGraph): UnionFind {
  const components = new UnionFind(facetCount);
  for (let v = 0; v < viewCount; v++) {
    for (let i = first[v]! + 1; i < first[v + 1]!; i++)
      components.union(facets[i - 1]!, facets[i]!);
  }
  return components;
}

/**
 * Each facet's distance from the nearest start, or NONE if it is unreachable. The breadth-first
 * search visits each view once.
 */
export function distancesFrom(
  graph: SimilarityGraph,
  start: number | readonly number[],
): Int32Array {
  const { views, first, facets } = graph;
  const { n } = graph.tree.model;
  const distances = new Int32Array(graph.facetCount).fill(NONE);
  const isUsed = new Uint8Array(graph.viewCount);
  const queue = new Int32Array(graph.facetCount);
  const starts = [start].flat();
  queue.set(starts);
  for (const facet of starts) distances[facet] = 0;
  for (let [head, tail] = [0, starts.length]; head < tail; head++) {
    const facet = queue[head]!;
    for (let i = facet * n; i < (facet + 1) * n; i++) {
      const view = views[i]!;
      if (view === NONE || isUsed[view] === 1) continue;
      isUsed[view] = 1;
      for (let j = first[view]!; j < first[view + 1]!; j++) {
        const next = facets[j]!;
        if (distances[next] !== NONE) continue;
        distances[next] = distances[facet]! + 1;
        queue[tail++] = next;
      }
    }
  }
  return distances;
}

/** One step of a path: a facet, and the process whose view it shares with the previous one. */
export interface PathStep {
  readonly facet: number;
  readonly witness: number | undefined;
}

/** A shortest path to `end` from the origin of `distances`, or undefined if there is none. */
export function shortestPath(
  graph: SimilarityGraph,
  distances: Int32Array,
  end: number,
): readonly PathStep[] | undefined {
  if (distances[end] === NONE) return undefined;
  const hops: PathStep[] = [];
  let facet = end;
  while (distances[facet]! > 0) {
    const back = nearer(graph, distances, facet);
    hops.push({ facet, witness: back.witness });
    facet = back.facet;
  }
  return [{ facet, witness: undefined }, ...hops.reverse()];
}

function nearer(
  { tree, views, first, facets }: SimilarityGraph,
  distances: Int32Array,
  facet: number,
): { facet: number; witness: number } {
  const { n } = tree.model;
  for (let p = 0; p < n; p++) {
    const view = views[facet * n + p]!;
    if (view === NONE) continue;
    for (let j = first[view]!; j < first[view + 1]!; j++) {
      if (distances[facets[j]!] === distances[facet]! - 1) return { facet: facets[j]!, witness: p };
    }
  }
  throw new Error('a facet has a distance, but no neighbour that is nearer');
}
