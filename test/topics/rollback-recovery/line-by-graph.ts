import { sparseRows } from '../../../src/support/collections/sparse-rows.js';
import { type Cut, presentCut } from '../../../src/topics/rollback-recovery/cut.js';
import type { Graph } from '../../../src/topics/rollback-recovery/graph.js';
import {
  type CheckpointPattern,
  delivered,
  intervals,
} from '../../../src/topics/rollback-recovery/pattern.js';
import {
  lastInterval,
  type NodeNumbers,
  type RollbackGraph,
  rollbackGraph,
} from '../../../src/topics/rollback-recovery/rollback-graph.js';
import { markReachable } from './mark-reachable.js';

/* Two algorithms from the literature, which must find the same recovery line as `recover`. */

/**
 * Computes the recovery line from the rollback-dependency graph. Every interval reachable from a
 * crashed process's last interval is undone, and each process rolls back to the start of its first
 * undone interval.
 */
export function lineByRollbackGraph(
  pattern: CheckpointPattern,
  graph: RollbackGraph = rollbackGraph(pattern),
): Cut {
  const undone = new Uint8Array(graph.nodes);
  const lost = pattern.crashed.map((p) => lastInterval(graph, p));
  markReachable(graph, lost, undone);
  return firstMarked(graph, undone);
}

/** For each process the first marked interval, or the number of its intervals if none is marked. */
function firstMarked({ first }: NodeNumbers, marked: Uint8Array): Cut {
  return Array.from({ length: first.length - 1 }, (_, p) => {
    const [begin, end] = [first[p]!, first[p + 1]!];
    let node = begin;
    while (node < end && !marked[node]) node++;
    return node - begin;
  });
}

/**
 * Computes the recovery line with the rollback propagation algorithm (Elnozahy et al., figure 10).
 * The roots are the last stored state of each crashed process and the current state of the others.
 * While a root is reachable from another root, it is replaced by its process's last unreachable
 * state.
 */
export function lineByCheckpointGraph(pattern: CheckpointPattern): Cut {
  const graph = checkpointGraph(pattern);
  const roots = [...presentCut(pattern)];
  for (const p of pattern.crashed) roots[p]!--;
  const marked = new Uint8Array(graph.nodes);
  const node = (p: number) => graph.first[p]! + roots[p]!;
  const after = () => roots.flatMap((_, p) => successors(graph, node(p)));
  const mark = () => markReachable(graph, after(), marked);
  mark();
  for (let moved = true; moved; mark()) {
    moved = false;
    for (const p of roots.keys()) for (; marked[node(p)]; moved = true) roots[p]!--;
  }
  return roots;
}

function successors({ starts, items }: Graph, node: number): readonly number[] {
  return Array.from(items.subarray(starts[node], starts[node + 1]));
}

/**
 * The checkpoint graph (Wang, Lowry and Fuchs 1994), whose nodes are states. A message's edge leads
 * from the last state before the send to the first state after the receipt, because no consistent
 * cut contains both.
 */
function checkpointGraph(pattern: CheckpointPattern): Graph & NodeNumbers {
  const { states, run } = pattern;
  const first = new Int32Array(states.length + 1);
  for (const [p, list] of states.entries()) first[p + 1] = first[p]! + list.length;
  const [sent, received] = intervals(pattern);
  const nodes = first.at(-1)!;
  const edges = sparseRows(nodes, (edge) => {
    for (const p of states.keys())
      for (let node = first[p]!; node + 1 < first[p + 1]!; node++) edge(node, node + 1);
    for (const m of delivered(pattern)) {
      const { from, to } = run.messages[m]!;
      edge(first[from]! + sent[m]!, first[to]! + received[m]! + 1);
    }
  });
  return { nodes, ...edges, first };
}
