import type { DrawnGraph } from '../../draw/graph/drawn-graph.js';
import { componentAround } from '../../similarity/graph/component.js';
import { notationOf } from '../../similarity/graph/outline.js';
import {
  distancesFrom,
  type SimilarityGraph,
  shortestPath,
} from '../../similarity/graph/similarity-graph.js';
import { capitalize } from '../../support/text/capitalize.js';
import { grouped, groupedCount } from '../../support/text/count.js';
import { DEFAULT_NAMES, type Names, processName, valueName } from '../../support/text/names.js';
import { modelPhrase } from '../chain/conclusion.js';

/*
 * The figure of a similarity graph, whose nodes are facets. A facet groups the executions in which
 * the correct processes have the same views. α^0 and α^n are the failure-free executions in which
 * all inputs are 0 and 1, respectively.
 */

/** The facets connected to α^0 or α^n, with a shortest chain between the two if there is one. */
export function graphPicture(graph: SimilarityGraph, names: Names = DEFAULT_NAMES): DrawnGraph {
  const component = componentAround(graph, graph.zero);
  const path = shortestPath(graph, distancesFrom(graph, graph.zero), graph.one);
  const where = modelPhrase(graph.tree.model);
  const decisions = [valueName(names, 0), valueName(names, 1)] as const;
  const common = { kind: 'graph', title: 'The similarity graph', component, decisions } as const;
  if (path === undefined) {
    const other = componentAround(graph, graph.one);
    const caption =
      `No chain leads from α^0 to α^n ${where}, so their components can decide different ` +
      `values. ${shownText(graph, component.nodeOf.size + other.nodeOf.size)}`;
    return { ...common, caption, end: { kind: 'disconnected', component: other } };
  }
  const chain = path.map(({ facet, witness }) => ({
    node: component.nodeOf.get(facet)!,
    execution: notationOf(graph, facet, names),
    witness: witness === undefined ? undefined : processName(names, witness),
  }));
  const links = groupedCount(chain.length - 1, 'link');
  const caption =
    `${capitalize(where)}, a shortest chain from α^0 to α^n has ${links}. ` +
    `${shownText(graph, component.nodeOf.size)} Each column is one link further from α^0.`;
  return { ...common, caption, end: { kind: 'connected', chain } };
}

function shownText({ facetCount }: SimilarityGraph, shown: number): string {
  const all = groupedCount(facetCount, 'dot');
  return shown === facetCount
    ? `The whole graph has ${all}.`
    : `The whole graph has ${all}; only the ${grouped(shown)} connected to α^0 or α^n are shown.`;
}
