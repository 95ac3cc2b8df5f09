import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import type { Work } from '../../work.js';
import type { Step } from '../chain/chain.js';
import { faultyIn } from '../failures/omissions.js';
import { facetOf } from './facet-of.js';
import { executionWith } from './outline.js';
import { distancesFrom, shortestPath, similarityGraph } from './similarity-graph.js';

/** The limit on the states of a round. This many take about a gigabyte. */
const BETWEEN_LIMIT = 4_000_000;

/**
 * Finds a shortest chain of at least one link between two executions of a model, or returns
 * undefined if there is none.
 * @throws LimitReached
 */
export function* shortestBetween(
  model: Model,
  from: Execution,
  to: Execution,
): Work<readonly Step[] | undefined> {
  const faulty = faultyIn(to);
  const correct = to.inputs.findIndex((_, p) => !faulty.has(p));
  if (correct < 0) return undefined;
  const graph = yield* similarityGraph(model, undefined, BETWEEN_LIMIT);
  const path = shortestPath(graph, distancesFrom(graph, facetOf(graph, from)), facetOf(graph, to));
  if (path === undefined) return undefined;
  // If both executions are in one facet, every correct process is a witness.
  return [
    { execution: from, witness: undefined },
    ...path.slice(1, -1).map((it) => ({ ...it, execution: executionWith(graph, it.facet) })),
    { execution: to, witness: path.at(-1)!.witness ?? correct },
  ];
}
