import type { Model } from '../../kernel/model/model.js';
import { impossibility } from '../../report/chain/conclusion.js';
import { type Chain, stepsFrom } from '../../similarity/chain/chain.js';
import { length } from '../../similarity/chain/derivation.js';
import { STRATEGIES, type Strategy } from '../../similarity/generate/strategy.js';
import { componentAround } from '../../similarity/graph/component.js';
import { facetOf } from '../../similarity/graph/facet-of.js';
import { notationOf } from '../../similarity/graph/outline.js';
import {
  distancesFrom,
  type SimilarityGraph,
  shortestPath,
  similarityGraph,
} from '../../similarity/graph/similarity-graph.js';
import { capitalize } from '../../support/text/capitalize.js';
import { DEFAULT_NAMES, type Names } from '../../support/text/names.js';
import { LimitReached, runToEnd } from '../../support/work.js';
import type { ExecutionGraph, GeneratedChain, RefutedAlgorithm } from './subject.js';

/**
 * Builds the data that a page embeds (its subject) to show the proof's chain, optionally with an
 * algorithm that fails on it.
 */
export function generatedChainSubject(
  model: Model,
  strategy: Strategy,
  algorithm: RefutedAlgorithm | undefined,
  names: Names,
): GeneratedChain {
  return {
    kind: 'generated',
    strategy,
    model,
    theorem: capitalize(impossibility(model)),
    algorithm,
    graph: executionGraph(STRATEGIES[strategy](model)),
    names,
  };
}

/**
 * Limits on the graph. More states take too long to enumerate, more nodes blur together in the
 * diagram, and more links are too hard to follow.
 */
const [MAX_STATES, MAX_NODES, MAX_LINKS] = [60_000, 3000, 10_000n];

/** The executions connected to α^0, with the chain's path through them. Undefined if too many. */
function executionGraph(chain: Chain): ExecutionGraph | undefined {
  const { model, derivation } = chain;
  if (model.n > 6 || model.rounds === 0 || length(derivation) > MAX_LINKS) return undefined;
  try {
    return connectedPart(runToEnd(similarityGraph(model, undefined, MAX_STATES)), chain);
  } catch (error) {
    if (error instanceof LimitReached) return undefined;
    throw error;
  }
}

function connectedPart(graph: SimilarityGraph, chain: Chain): ExecutionGraph | undefined {
  const { nodeOf, views, distances } = componentAround(graph, graph.zero);
  if (nodeOf.size > MAX_NODES) return undefined;
  const executions = [...stepsFrom(chain)].map(({ execution }) => execution);
  const shortest = shortestPath(graph, distancesFrom(graph, graph.zero), graph.one) ?? [];
  return {
    nodes: [...nodeOf.keys()].map((facet) => notationOf(graph, facet, DEFAULT_NAMES)),
    views,
    distances,
    of: graph.facetCount,
    chain: executions.map((execution) => nodeOf.get(facetOf(graph, execution))!),
    shortest: shortest.map(({ facet }) => nodeOf.get(facet)!),
  };
}
