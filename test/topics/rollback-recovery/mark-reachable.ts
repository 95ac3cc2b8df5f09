import type { Graph } from '../../../src/topics/rollback-recovery/graph.js';

/** Marks the `sources` and all nodes that can be reached from them. */
export function markReachable(
  { starts, items }: Graph,
  sources: Iterable<number>,
  marked: Uint8Array,
): void {
  const todo: number[] = [];
  const visit = (node: number): void => {
    if (marked[node]) return;
    marked[node] = 1;
    todo.push(node);
  };
  for (const source of sources) visit(source);
  for (let node = todo.pop(); node !== undefined; node = todo.pop())
    for (let i = starts[node]!; i < starts[node + 1]!; i++) visit(items[i]!);
}
