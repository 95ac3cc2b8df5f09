import { sparseRows } from '../../support/collections/sparse-rows.js';
import type { Graph } from './graph.js';
import { type CheckpointPattern, delivered, intervals } from './pattern.js';

/**
 * The rollback-dependency graph (Bhargava and Lian 1988; Wang, Chung, Lin and Fuchs 1995). Its
 * nodes are the intervals between a process's consecutive restorable states. If an interval is
 * undone, its edges lead to those that must be undone too: the next one of the same process, and
 * those in which its messages are received.
 */
export interface RollbackGraph extends Graph, NodeNumbers {}

/**
 * Nodes are numbered process by process, so node x of process p is `first[p] + x`. `first` has an
 * extra entry that marks the end.
 */
export interface NodeNumbers {
  readonly first: Int32Array;
}

export function rollbackGraph(pattern: CheckpointPattern): RollbackGraph {
  const { states, run } = pattern;
  const first = new Int32Array(states.length + 1);
  for (const [p, list] of states.entries()) first[p + 1] = first[p]! + list.length - 1;
  const [sent, received] = intervals(pattern);
  const messages = delivered(pattern);
  const nodes = first.at(-1)!;
  const edges = sparseRows(nodes, (edge) => {
    for (const p of states.keys())
      for (let node = first[p]!; node + 1 < first[p + 1]!; node++) edge(node, node + 1);
    for (const m of messages) {
      const { from, to } = run.messages[m]!;
      edge(first[from]! + sent[m]!, first[to]! + received[m]!);
    }
  });
  return { nodes, ...edges, first };
}

/** The node of the interval that leads to the present state. */
export function lastInterval({ first }: NodeNumbers, process: number): number {
  return first[process + 1]! - 1;
}
