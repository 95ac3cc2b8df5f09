import type { Model } from '../../kernel/model/model.js';
import { similarityGraph } from '../../lower-bound/similarity-graph/similarity-graph.js';
import type { Answer } from '../../report/answer.js';
import { graphPicture } from '../../report/pictures/graph-picture.js';
import { grouped } from '../../text/count.js';
import { LimitReached } from '../../work.js';
import type { CommandError } from '../framework/command-error.js';
import type { Context } from '../framework/context.js';
import { tooLarge } from '../framework/drawable.js';
import { performWithin } from '../framework/perform.js';

/** More facets blur together. */
const MOST_FACETS = 10_000;

/** Beyond these limits, it would be slow even to find out that there are too many facets. */
const [MOST_PROCESSES, MOST_ROUNDS] = [8, 20];

/** The search also counts the states of earlier rounds, so it needs a higher limit. */
const MOST_STATES = 4 * MOST_FACETS;

/** The figure of a model's similarity graph. @throws CommandError if the graph is too large */
export async function graphDrawing(context: Context, model: Model): Promise<Answer> {
  if (model.n > MOST_PROCESSES || model.rounds > MOST_ROUNDS) throw graphTooLarge();
  const search = similarityGraph(model, undefined, MOST_STATES);
  const graph = await performWithin(context, { doing: 'searching' }, search);
  if (graph instanceof LimitReached || graph.facetCount > MOST_FACETS) throw graphTooLarge();
  return { outcome: 'holds', picture: () => graphPicture(graph) };
}

function graphTooLarge(): CommandError {
  return tooLarge(
    `cannot draw a graph with more than ${grouped(MOST_FACETS)} facets, ${MOST_PROCESSES} ` +
      `processes or ${MOST_ROUNDS} rounds`,
    'use --export dot, which merges renamed executions, and draw the result with Graphviz',
  );
}
