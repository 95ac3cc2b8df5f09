import { UnionFind } from '../../collections/union-find.js';
import type { Execution } from '../../kernel/model/execution.js';
import { LimitReached, type Work } from '../../work.js';
import { formatExecution } from '../chain/notation.js';
import { type ExecutionTree, historyOf, NONE, viewOfInput } from './execution-tree.js';
import {
  componentsOf,
  distancesFrom,
  type SimilarityGraph,
  seenIn,
  shortestPath,
} from './similarity-graph.js';

/**
 * A node of the graph: executions that no correct process tells apart, and, up to renaming, their
 * renamings.
 */
export interface OutlineNode {
  /** One of its executions, as it is written. */
  readonly execution: string;
  /** How many facets it stands for. */
  readonly facets: number;
  readonly correct: number;
  /** Numbered from 0, that of α^0 first; up to renaming. */
  readonly component: number;
  /** Links from α^0; undefined: it is in another component. */
  readonly distance: number | undefined;
}

/** Two nodes with executions that look the same to some process. */
export interface OutlineEdge {
  readonly from: number;
  readonly to: number;
}

/**
 * The similarity graph as plain data, small enough to draw. `chain`: the nodes of a shortest chain
 * from α^0 to α^n, empty where there is none.
 */
export interface Outline {
  readonly nodes: readonly OutlineNode[];
  readonly edges: readonly OutlineEdge[];
  readonly chain: readonly number[];
}

export interface OutlineOptions {
  /** One node for all renamings of an execution. */
  readonly isRenamed: boolean;
  /** The component of α^0 alone. */
  readonly isOwnOnly?: boolean;
  /** How many edges there may be; beyond, LimitReached is thrown. */
  readonly limit?: number;
}

/** What of the graph can be drawn or written to a file. @throws LimitReached */
export function* outline(
  graph: SimilarityGraph,
  { isRenamed, isOwnOnly = false, limit }: OutlineOptions,
): Work<Outline> {
  const distances = distancesFrom(graph, graph.zero);
  const orbits = isRenamed ? facetOrbits(graph) : undefined;
  const numbers = new Map<number, number>();
  const representatives: number[] = [];
  const sizes: number[] = [];
  const order = [graph.zero, ...Array.from({ length: graph.facetCount }, (_, x) => x)];
  const numberOf = (facet: number): number | undefined => numbers.get(orbits?.find(facet) ?? facet);
  for (const [i, facet] of order.entries()) {
    if (isOwnOnly && distances[facet] === NONE) continue;
    const number = numberOf(facet) ?? representatives.push(facet) - 1;
    numbers.set(orbits?.find(facet) ?? facet, number);
    if (i > 0) sizes[number] = (sizes[number] ?? 0) + 1;
  }
  const edges = yield* edgesOf(graph, numberOf, limit ?? Number.POSITIVE_INFINITY);
  const components = componentsOf(graph);
  for (let x = 0; x < graph.facetCount && orbits !== undefined; x++)
    components.union(x, orbits.find(x));
  const named = new Map<number, number>();
  const nodes = representatives.map((facet, i): OutlineNode => {
    const root = components.find(facet);
    if (!named.has(root)) named.set(root, named.size);
    const distance = distances[facet] === NONE ? undefined : distances[facet];
    return {
      execution: notationOf(graph, facet),
      facets: sizes[i]!,
      correct: seenIn(graph, facet).length,
      component: named.get(root)!,
      distance,
    };
  });
  const way = shortestPath(graph, distances, graph.one) ?? [];
  return { nodes, edges, chain: way.map(({ facet }) => numberOf(facet)!) };
}

export function notationOf(graph: SimilarityGraph, facet: number): string {
  return formatExecution(executionWith(graph, facet));
}

/** An execution with this facet, in which all others are faulty. */
export function executionWith({ tree }: SimilarityGraph, facet: number): Execution {
  return tree.deliveries.failures.execution(historyOf(tree, facet));
}

/** Each pair of different nodes with a view in common once, the smaller number first. */
function* edgesOf(
  graph: SimilarityGraph,
  numberOf: (facet: number) => number | undefined,
  limit: number,
): Work<readonly OutlineEdge[]> {
  const known = new Set<number>();
  const most = graph.facetCount + 1;
  for (let v = 0; v < graph.viewCount; v++) {
    const members = new Set(
      [...graph.facets.subarray(graph.first[v]!, graph.first[v + 1]!)].map(numberOf),
    );
    const nodes = [...members].filter((node) => node !== undefined).sort((a, b) => a - b);
    for (const [i, from] of nodes.entries())
      for (const to of nodes.slice(i + 1)) known.add(from * most + to);
    if (known.size > limit) throw new LimitReached();
    yield v / graph.viewCount;
  }
  const edges = [...known].sort((a, b) => a - b);
  return edges.map((edge) => ({ from: Math.floor(edge / most), to: edge % most }));
}

/**
 * Which facets go over into one another when processes are renamed: exchanging neighbours is enough
 * to get everywhere.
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
        image[exchanged(q, p)] = views[x * n + q] === NONE ? NONE : renamed[views[x * n + q]!]!;
      orbits.union(x, tree.facets.states.find(image) ?? x);
    }
  }
  return orbits;
}

/** Per view of the last round the one that it becomes when p−1 and p are exchanged. */
function renamedViews({ model, views }: ExecutionTree, p: number): Int32Array {
  const { n, values = 2 } = model;
  const ofInput = (view: number): number =>
    viewOfInput(model, exchanged(Math.floor(view / values), p), view % values);
  let renamed = Int32Array.from({ length: values * n }, (_, view) => ofInput(view));
  const image = new Int32Array(n + 1);
  for (const level of views) {
    const before = renamed;
    renamed = new Int32Array(level.size);
    for (let v = 0; v < level.size; v++) {
      for (let q = 0; q < n; q++)
        image[exchanged(q, p)] = level.cell(v, q) === NONE ? NONE : before[level.cell(v, q)]!;
      image[n] = exchanged(level.cell(v, n), p);
      renamed[v] = level.find(image) ?? NONE;
    }
  }
  return renamed;
}

function exchanged(q: number, p: number): number {
  return q === p ? p - 1 : q === p - 1 ? p : q;
}
