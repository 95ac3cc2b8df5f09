import type { Execution } from '../../kernel/model/execution.js';
import { formatNamed } from '../../model/notation/notation.js';
import { UnionFind } from '../../support/collections/union-find.js';
import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';
import { LimitReached, type Work } from '../../support/work.js';
import { type ExecutionTree, historyOf, NONE, viewOfInput } from './execution-tree.js';
import {
  componentsOf,
  distancesFrom,
  type SimilarityGraph,
  seenIn,
  shortestPath,
} from './similarity-graph.js';

/**
 * A node of the graph: executions that no correct process can distinguish (a facet) and,
 * optionally, those that differ from them only by a permutation of the processes (a renaming).
 */
export interface OutlineNode {
  /** A sample execution, in chain notation. */
  readonly execution: string;
  /** The number of facets that the node represents. */
  readonly facets: number;
  readonly correct: number;
  /** The component's number, up to renaming. The component of α^0 is 0. */
  readonly component: number;
  /** The distance from α^0 in links, or undefined if the node is unreachable. */
  readonly distance: number | undefined;
}

/** Two nodes whose executions some process cannot distinguish. */
export interface OutlineEdge {
  readonly from: number;
  readonly to: number;
}

/**
 * The similarity graph as plain data, small enough to draw. `chain` lists the nodes of a shortest
 * chain from α^0 to α^n, and is empty if there is none. Those are the failure-free executions with
 * all inputs 0 and 1, whose facets are `graph.zero` and `graph.one`.
 */
export interface Outline {
  readonly nodes: readonly OutlineNode[];
  readonly edges: readonly OutlineEdge[];
  readonly chain: readonly number[];
}

export interface OutlineOptions {
  /** Whether to merge all renamings of an execution into one node. */
  readonly isRenamed: boolean;
  /** Whether to include only the component of α^0. */
  readonly isOwnOnly?: boolean;
  /** Maximum number of edges. LimitReached is thrown beyond it. */
  readonly limit?: number;
  readonly names?: Names;
}

/** Converts the graph to plain data for drawing or export. @throws LimitReached */
export function* outline(
  graph: SimilarityGraph,
  { isRenamed, isOwnOnly = false, limit, names }: OutlineOptions,
): Work<Outline> {
  const distances = distancesFrom(graph, graph.zero);
  const orbits = isRenamed ? facetOrbits(graph) : undefined;
  const nodeNumbers = new Map<number, number>();
  const representatives: number[] = [];
  const sizes: number[] = [];
  // α^0 goes first so that it becomes node 0. It comes up again later, and is counted only then.
  const order = [graph.zero, ...Array.from({ length: graph.facetCount }, (_, x) => x)];
  const numberOf = (facet: number): number | undefined =>
    nodeNumbers.get(orbits?.find(facet) ?? facet);
  for (const [i, facet] of order.entries()) {
    if (isOwnOnly && distances[facet] === NONE) continue;
    const number = numberOf(facet) ?? representatives.push(facet) - 1;
    nodeNumbers.set(orbits?.find(facet) ?? facet, number);
    if (i > 0) sizes[number] = (sizes[number] ?? 0) + 1;
  }
  const edges = yield* edgesOf(graph, numberOf, limit ?? Number.POSITIVE_INFINITY);
  const components = componentsOf(graph);
  // Components that are renamings of each other share a number.
  for (let x = 0; x < graph.facetCount && orbits !== undefined; x++)
    components.union(x, orbits.find(x));
  const componentNumbers = new Map<number, number>();
  const nodes = representatives.map((facet, i): OutlineNode => {
    const root = components.find(facet);
    if (!componentNumbers.has(root)) componentNumbers.set(root, componentNumbers.size);
    const distance = distances[facet] === NONE ? undefined : distances[facet];
    return {
      execution: notationOf(graph, facet, names ?? DEFAULT_NAMES),
      facets: sizes[i]!,
      correct: seenIn(graph, facet).length,
      component: componentNumbers.get(root)!,
      distance,
    };
  });
  const way = shortestPath(graph, distances, graph.one) ?? [];
  return { nodes, edges, chain: way.map(({ facet }) => numberOf(facet)!) };
}

export function notationOf(graph: SimilarityGraph, facet: number, names: Names): string {
  return formatNamed(executionWith(graph, facet), names);
}

/** An execution with this facet. Every process without a view in the facet is faulty. */
export function executionWith({ tree }: SimilarityGraph, facet: number): Execution {
  return tree.deliveries.failures.execution(historyOf(tree, facet));
}

/** Each pair of distinct nodes that share a view, once, with the smaller number first. */
function* edgesOf(
  graph: SimilarityGraph,
  numberOf: (facet: number) => number | undefined,
  limit: number,
): Work<readonly OutlineEdge[]> {
  const edgeKeys = new Set<number>();
  const keyBase = graph.facetCount + 1;
  for (let v = 0; v < graph.viewCount; v++) {
    // The nodes of the facets that contain view v.
    const members = new Set(
      [...graph.facets.subarray(graph.first[v]!, graph.first[v + 1]!)].map(numberOf),
    );
    const nodes = [...members].filter((node) => node !== undefined).sort((a, b) => a - b);
    for (const [i, from] of nodes.entries())
      for (const to of nodes.slice(i + 1)) edgeKeys.add(from * keyBase + to);
    if (edgeKeys.size > limit) throw new LimitReached();
    yield v / graph.viewCount;
  }
  const edges = [...edgeKeys].sort((a, b) => a - b);
  return edges.map((edge) => ({ from: Math.floor(edge / keyBase), to: edge % keyBase }));
}

/**
 * The orbits of the facets under renaming. Swaps of neighbouring processes generate all renamings.
 */
function facetOrbits(graph: SimilarityGraph): UnionFind {
  const { tree, facetCount, views } = graph;
  const { n } = tree.model;
  const orbits = new UnionFind(facetCount);
  const image = new Int32Array(n + 1);
  for (let p = 1; p < n; p++) {
    const renamed = renamedViews(tree, p);
    for (let x = 0; x < facetCount; x++) {
      for (let q = 0; q < n; q++)
        image[swapped(q, p)] = views[x * n + q] === NONE ? NONE : renamed[views[x * n + q]!]!;
      orbits.union(x, tree.facets.states.find(image) ?? x);
    }
  }
  return orbits;
}

/** The image of each final view when p−1 and p are swapped. */
function renamedViews({ model, views }: ExecutionTree, p: number): Int32Array {
  const { n, values = 2 } = model;
  const ofInput = (view: number): number =>
    viewOfInput(model, swapped(Math.floor(view / values), p), view % values);
  let renamed = Int32Array.from({ length: values * n }, (_, view) => ofInput(view));
  const image = new Int32Array(n + 1);
  for (const level of views) {
    const before = renamed;
    renamed = new Int32Array(level.size);
    for (let v = 0; v < level.size; v++) {
      for (let q = 0; q < n; q++)
        image[swapped(q, p)] = level.cell(v, q) === NONE ? NONE : before[level.cell(v, q)]!;
      image[n] = swapped(level.cell(v, n), p);
      renamed[v] = level.find(image) ?? NONE;
    }
  }
  return renamed;
}

function swapped(q: number, p: number): number {
  return q === p ? p - 1 : q === p - 1 ? p : q;
}
