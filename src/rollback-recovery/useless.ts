import { components } from './graph.js';
import type { Checkpoint, CheckpointPattern } from './pattern.js';
import { rollbackGraph } from './rollback-graph.js';

/**
 * The useless checkpoints: no consistent cut contains them, not even together with present states.
 * They are exactly the checkpoints on a zigzag cycle (Netzer and Xu 1995). In the
 * rollback-dependency graph, the intervals before and after such a checkpoint are in one strongly
 * connected component: undoing the later one undoes the earlier one.
 */
export function uselessCheckpoints(pattern: CheckpointPattern): readonly Checkpoint[] {
  const graph = rollbackGraph(pattern);
  const component = components(graph);
  return pattern.states.flatMap((states, process) =>
    states.flatMap(({ kind, checkpoint }, state) => {
      const node = graph.first[process]! + state;
      return kind === 'checkpoint' && component[node - 1] === component[node]
        ? [{ process, checkpoint }]
        : [];
    }),
  );
}
