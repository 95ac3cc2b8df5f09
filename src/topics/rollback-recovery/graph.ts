import type { SparseRows } from '../../support/collections/sparse-rows.js';

/** A directed graph on nodes 0 … nodes − 1: the row of a node lists its successors. */
export interface Graph extends SparseRows {
  readonly nodes: number;
}

/**
 * The strongly connected component of each node (iterative Tarjan 1972). Components are numbered
 * from 0 in reverse topological order, so an edge between two of them leads to the smaller number.
 */
export function components({ nodes, starts, items }: Graph): Int32Array {
  const component = new Int32Array(nodes).fill(-1);
  const order = new Int32Array(nodes).fill(-1);
  const low = new Int32Array(nodes);
  const nextEdge = starts.slice();
  const open: number[] = [];
  const path: number[] = [];
  let [visited, closed] = [0, 0];
  const enter = (node: number): void => {
    order[node] = visited;
    low[node] = visited++;
    open.push(node);
    path.push(node);
  };
  const follow = (node: number, target: number): void => {
    if (order[target] === -1) enter(target);
    else if (component[target] === -1) low[node] = Math.min(low[node]!, order[target]!);
  };
  const leave = (node: number): void => {
    const parent = path.at(-1);
    if (parent !== undefined) low[parent] = Math.min(low[parent]!, low[node]!);
    if (low[node] !== order[node]) return;
    while (component[node] === -1) component[open.pop()!] = closed;
    closed++;
  };
  for (let root = 0; root < nodes; root++) {
    if (order[root] === -1) enter(root);
    for (let node = path.at(-1); node !== undefined; node = path.at(-1))
      if (nextEdge[node] === starts[node + 1]) leave(path.pop()!);
      else follow(node, items[nextEdge[node]!++]!);
  }
  return component;
}
