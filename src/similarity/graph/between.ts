import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { faultyIn } from '../../model/failures/omissions.js';
import { LimitReached, type Work } from '../../support/work.js';
import type { Step } from '../chain/chain.js';
import { facetOf } from './facet-of.js';
import { executionWith } from './outline.js';
import { facetCount } from './quotient/counts.js';
import {
  distancesFrom,
  type SimilarityGraph,
  shortestPath,
  similarityGraph,
} from './similarity-graph.js';

/** The limit on the states of a round. This many take about a gigabyte. */
const BETWEEN_LIMIT = 4_000_000;

/** All rounds together may have this many times the limit. */
const TOTAL_FACTOR = 4;

/**
 * The graph of all executions of a model.
 * @throws LimitReached, at once if the executions with crashes alone are too many
 */
export function* searchableGraph(model: Model, limit = BETWEEN_LIMIT): Work<SimilarityGraph> {
  const { n, rounds, values = 2 } = model;
  if (values ** n > limit) throw new LimitReached();
  const { blamesProcesses, mostAtOnce } = failuresOf(model);
  const f = blamesProcesses ? Math.min(model.f, mostAtOnce) : 0;
  const facets = Number(facetCount({ n, f, rounds }));
  // The number of states is a polynomial of degree f in the round.
  if (facets > limit || (facets * rounds) / (f + 1) > TOTAL_FACTOR * limit)
    throw new LimitReached();
  if (model.failures === 'one-per-round' && onePerRoundFacets(model) > limit)
    throw new LimitReached();
  return yield* similarityGraph(model, undefined, limit);
}

/**
 * A lower bound on the number of facets with at most one crash per round. It counts the executions
 * in which every crash reaches a survivor of its round, because each of those has its own facet.
 */
export function onePerRoundFacets({ n, f, rounds, values = 2 }: Model): number {
  // The number of executions so far, indexed by their number of crashes.
  const counts = [values ** n, ...new Array<number>(Math.min(f, n - 1)).fill(0)];
  for (let round = 1; round <= rounds; round++)
    for (let crashes = counts.length - 1; crashes > 0; crashes--) {
      const survivors = n - crashes;
      counts[crashes]! += counts[crashes - 1]! * (survivors + 1) * (2 ** survivors - 1);
    }
  return counts.reduce((total, count) => total + count);
}

/**
 * Finds a shortest chain of at least one link between two executions, or returns undefined if there
 * is none.
 */
export function shortestBetween(
  graph: SimilarityGraph,
  from: Execution,
  to: Execution,
): readonly Step[] | undefined {
  const faulty = faultyIn(to);
  const correct = to.inputs.findIndex((_, p) => !faulty.has(p));
  if (correct < 0) return undefined;
  const path = shortestPath(graph, distancesFrom(graph, facetOf(graph, from)), facetOf(graph, to));
  if (path === undefined) return undefined;
  // If both executions are in one facet, every correct process is a witness.
  return [
    { execution: from, witness: undefined },
    ...path.slice(1, -1).map((it) => ({ ...it, execution: executionWith(graph, it.facet) })),
    { execution: to, witness: path.at(-1)!.witness ?? correct },
  ];
}
