import type { Execution } from '../../kernel/model/execution.js';
import { heard } from '../../kernel/model/view.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { NONE, viewOfInput } from './execution-tree.js';
import type { SimilarityGraph } from './similarity-graph.js';

/**
 * The index of an execution's facet: the graph's node with the same correct processes and views.
 * @throws if the execution is not in the graph's model
 */
export function facetOf({ tree }: SimilarityGraph, execution: Execution): number {
  const { model, views, facets } = tree;
  const processes = Array.from({ length: model.n }, (_, p) => p);
  const heardBy = processes.map((p) => heard(model, execution, p));
  let seen = processes.map((p) => viewOfInput(model, p, execution.inputs[p]!));
  for (const [round, level] of views.entries()) {
    const before = seen;
    seen = processes.map((p) => {
      const senders = heardBy[p]?.[round];
      if (senders === undefined) return NONE;
      const row = before.map((view, q) => (q === p || senders.includes(q) ? view : NONE));
      return level.find(Int32Array.of(...row, p)) ?? NONE;
    });
  }
  const faulty = faultyIn(execution);
  const facet = facets.states.find(
    Int32Array.of(...seen.map((view, p) => (faulty.has(p) ? NONE : view)), 0),
  );
  if (facet === undefined) throw new Error('not an execution of the model');
  return facet;
}
