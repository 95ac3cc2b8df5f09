import { MinHeap } from '../../collections/min-heap.js';
import { UnionFind } from '../../collections/union-find.js';
import type { Execution } from '../../kernel/model/execution.js';
import { compareOmissions } from '../../model/notation/notation.js';
import { canonical } from '../../model/notation/same-execution.js';
import type { Leap } from '../read/result.js';
import type { WrittenStep } from '../read/written-step.js';

/** Two nodes of the graph, and the text that joins them. */
export interface StatedStep {
  readonly from: number;
  readonly to: number;
  readonly source: WrittenStep;
  readonly target: WrittenStep;
}

/**
 * The kinds of edge, from the best to the worst. `respelled` joins `p0@1-` and `p0@2`, which are
 * the same execution even if no statement says so.
 */
const EDGE_KINDS = ['equal', 'link', 'respelled', 'gap', 'undecided'] as const;
export type EdgeKind = (typeof EDGE_KINDS)[number];

export interface StatedEdge extends StatedStep {
  readonly kind: EdgeKind;
  readonly witness?: number | undefined;
  /** For a gap: its sign, and the number of links that fill it. */
  readonly leap?: Leap;
  readonly length?: bigint;
}

/** A path is its first node, and edges that each lead from `from` to `to`. */
export interface StatedPath {
  readonly start: number;
  readonly edges: readonly StatedEdge[];
}

/** The executions of a file's statements, and the undirected edges between them. */
export class StatedGraph {
  /** The text in which each execution first occurs. */
  readonly nodes: WrittenStep[] = [];
  readonly #ids = new Map<string, number>();
  readonly #edges: StatedEdge[][] = [];

  /** Returns the node of a valid execution. */
  add(written: WrittenStep): number {
    const key = keyOf(written.execution);
    const known = this.#ids.get(key);
    if (known !== undefined) return known;
    this.#ids.set(key, this.nodes.length);
    this.#edges.push([]);
    return this.nodes.push(written) - 1;
  }

  join(edge: StatedEdge): void {
    if (edge.from === edge.to) return;
    this.#edges[edge.from]!.push(edge);
    this.#edges[edge.to]!.push(edge);
  }

  /** Joins the spellings of each execution. Call this once, after the last `add`. */
  joinSpellings(rounds: number): void {
    for (const [from, source] of this.nodes.entries()) {
      const { execution } = source;
      if (execution.crashes.every((it) => it.reaches.length < execution.inputs.length - 1))
        continue;
      const key = keyOf(canonical(execution, rounds));
      const to = this.#ids.get(key) ?? from;
      this.#ids.set(key, to);
      this.join({ kind: 'respelled', from, to, source, target: this.nodes[to]! });
    }
  }

  /** The node of an execution in any spelling, after `joinSpellings`. */
  find(execution: Execution, rounds: number): number | undefined {
    return this.#ids.get(keyOf(execution)) ?? this.#ids.get(keyOf(canonical(execution, rounds)));
  }

  /** The nodes that the edges so far connect. */
  components(): UnionFind {
    const components = new UnionFind(this.nodes.length);
    for (const edges of this.#edges) for (const { from, to } of edges) components.union(from, to);
    return components;
  }

  /** Dijkstra's algorithm for the path with the fewest links, using no edge worse than `worst`. */
  shortestPath(
    starts: readonly number[],
    ends: readonly number[],
    worst: EdgeKind,
  ): StatedPath | undefined {
    const allowed = new Set(EDGE_KINDS.slice(0, EDGE_KINDS.indexOf(worst) + 1));
    const isEnd = new Set(ends);
    const queue = new MinHeap<Visit>(
      (a, b) => a.links < b.links || (a.links === b.links && a.order < b.order),
    );
    const visited = new Uint8Array(this.nodes.length);
    let order = 0;
    for (const node of starts) queue.push({ node, links: 0n, order: order++ });
    for (let visit = queue.pop(); visit; visit = queue.pop()) {
      const { node, links } = visit;
      if (visited[node]) continue;
      visited[node] = 1;
      if (isEnd.has(node)) return pathTo(visit);
      for (const edge of this.#edges[node]!) {
        const next = edge.from === node ? edge.to : edge.from;
        if (visited[next] || !allowed.has(edge.kind)) continue;
        queue.push({
          node: next,
          links: links + lengthOf(edge),
          order: order++,
          edge,
          previous: visit,
        });
      }
    }
    return undefined;
  }
}

/** Among equally long paths, the one that was found first wins. */
interface Visit {
  readonly node: number;
  readonly links: bigint;
  readonly order: number;
  readonly edge?: StatedEdge;
  readonly previous?: Visit;
}

function lengthOf({ kind, length = 1n }: StatedEdge): bigint {
  return kind === 'equal' || kind === 'respelled' ? 0n : length;
}

function pathTo(end: Visit): StatedPath {
  const edges: StatedEdge[] = [];
  let visit = end;
  for (; visit.previous; visit = visit.previous)
    edges.push(visit.edge!.to === visit.node ? visit.edge! : reversed(visit.edge!));
  return { start: visit.node, edges: edges.reverse() };
}

function reversed({ from, to, source, target, ...edge }: StatedEdge): StatedEdge {
  return { ...edge, from: to, to: from, source: target, target: source };
}

/** Tells executions apart like `formatExecution`, but is several times as fast. */
function keyOf({ inputs, crashes, omissions = [] }: Execution): string {
  const head = [crashes.length, ...inputs];
  for (const { process, round, reaches } of inOrder(crashes, (a, b) => a.process - b.process))
    head.push(process, round, reaches.length, ...inOrder(reaches, ascending));
  let key = textOf(head);
  for (const { process, round, kind, peers } of inOrder(omissions, compareOmissions))
    key += kind[0] + textOf([process, round, peers.length, ...inOrder(peers, ascending)]);
  return key;
}

const ascending = (p: number, q: number): number => p - q;

/** Most lists are sorted already. */
function inOrder<T>(items: readonly T[], compare: (a: T, b: T) => number): readonly T[] {
  for (let i = 1; i < items.length; i++)
    if (compare(items[i - 1]!, items[i]!) > 0) return items.toSorted(compare);
  return items;
}

/** The number of arguments that one call can safely take. */
const MAX_ARGUMENTS = 10_000;

function textOf(codes: readonly number[]): string {
  if (codes.length <= MAX_ARGUMENTS) return String.fromCharCode(...codes);
  return textOf(codes.slice(0, MAX_ARGUMENTS)) + textOf(codes.slice(MAX_ARGUMENTS));
}
