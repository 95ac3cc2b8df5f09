import type { Model } from '../../kernel/model/model.js';
import { writtenModel } from '../../model/variant.js';
import type { Answer } from '../../report/answer.js';
import { graphPicture } from '../../report/figure-content/graph-picture.js';
import { componentsOf, similarityGraph } from '../../similarity/graph/similarity-graph.js';
import { grouped } from '../../support/text/count.js';
import type { Names } from '../../support/text/names.js';
import { LimitReached } from '../../support/work.js';
import type { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/host/context.js';
import { performWithinLimit } from '../framework/host/perform.js';
import { tooLarge } from '../framework/output/figure-limits.js';

/**
 * With more nodes than this, the figure blurs. Each node is a facet, which groups the executions in
 * which the correct processes have the same views.
 */
const MAX_FACETS = 10_000;

/** Beyond these limits, it would be slow even to find out that there are too many facets. */
const [MAX_PROCESSES, MAX_ROUNDS] = [8, 20];

/** The search also counts the states of earlier rounds, so it needs a higher limit. */
const MAX_STATES = 4 * MAX_FACETS;

/** The figure of a model's similarity graph. @throws CommandError if the graph is too large */
export async function graphDrawing(context: Context, model: Model, names?: Names): Promise<Answer> {
  if (model.n > MAX_PROCESSES || model.rounds > MAX_ROUNDS) throw graphTooLarge();
  const search = similarityGraph(model, undefined, MAX_STATES);
  const graph = await performWithinLimit(context, { doing: 'searching' }, search);
  if (graph instanceof LimitReached || graph.facetCount > MAX_FACETS) throw graphTooLarge();
  const components = componentsOf(graph);
  const isConnected = components.find(graph.zero) === components.find(graph.one);
  const data = {
    verdict: isConnected ? 'connected' : 'disconnected',
    model: writtenModel(model),
    facets: graph.facetCount,
    components: components.sets,
  };
  return { outcome: 'holds', data, drawable: () => graphPicture(graph, names) };
}

function graphTooLarge(): CommandError {
  return tooLarge(
    `cannot draw a graph with more than ${grouped(MAX_FACETS)} facets, ${MAX_PROCESSES} ` +
      `processes or ${MAX_ROUNDS} rounds`,
    'use --export dot, which merges renamed executions, and draw the result with Graphviz',
  );
}
