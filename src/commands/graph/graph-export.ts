import type { Model } from '../../kernel/model/model.js';
import { describeModel } from '../../model/variant.js';
import { algorithmModule } from '../../similarity/graph/export/algorithm.js';
import { dimacs } from '../../similarity/graph/export/dimacs.js';
import { csv, dot, graphml } from '../../similarity/graph/export/outline-formats.js';
import { notationOf, outline } from '../../similarity/graph/outline.js';
import { ruleOf } from '../../similarity/graph/rule.js';
import { type SimilarityGraph, similarityGraph } from '../../similarity/graph/similarity-graph.js';
import { diagnosticOf } from '../../support/input/diagnostic.js';
import type { Names } from '../../support/text/names.js';
import type { Work } from '../../support/work.js';
import { CommandError } from '../framework/command-error.js';
import { modelArguments } from '../model/model-of.js';

/**
 * Exports a similarity graph in the given format.
 * @param isRenamed whether dot, graphml and csv merge executions that are equal up to renaming
 * @throws CommandError if the format is `algorithm` and no algorithm exists
 */
export function* graphExport(
  model: Model,
  format: 'dot' | 'graphml' | 'csv' | 'dimacs' | 'algorithm',
  isRenamed: boolean,
  limit: number,
  names: Names,
): Work<Iterable<string>> {
  const graph = yield* similarityGraph(model, undefined, limit);
  if (format === 'dimacs') return dimacs(graph, names);
  if (format === 'algorithm') return algorithmModule(graph, decisionsOf(graph, names));
  const drawn = yield* outline(graph, { isRenamed, limit, names });
  return format === 'dot' ? dot(drawn, model) : format === 'csv' ? csv(drawn) : graphml(drawn);
}

/** The decision value of each component. */
function decisionsOf(graph: SimilarityGraph, names: Names): Uint8Array {
  const rule = ruleOf(graph);
  if (rule.kind === 'rule') return rule.decisions;
  const { model } = graph.tree;
  const [from, to] = rule.ends.map(
    ({ facet, value }) => `${notationOf(graph, facet, names)} (must decide ${value})`,
  );
  const size = describeModel(model);
  const message = `no algorithm exists for ${size}: a chain joins ${from} and ${to}`;
  const hint = `run "sameview graph ${modelArguments(model)}" for details`;
  throw new CommandError(diagnosticOf('graph.connected', undefined, message, hint));
}
