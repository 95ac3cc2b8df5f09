import type { Execution } from '../../kernel/model/execution.js';
import type { Model } from '../../kernel/model/model.js';
import { once } from '../../support/collections/lazy.js';
import { LimitReached, runToEnd, withinLimit } from '../../support/work.js';
import { searchableGraph } from './between.js';
import { NONE } from './execution-tree.js';
import { facetOf } from './facet-of.js';

export type PairTest = (one: Execution, other: Execution) => boolean;

/** A graph with this many states takes about half a second to build. */
const MAX_STATES = 200_000;

/**
 * Tests whether some execution is similar to both of two others, each of which has a correct
 * process. In a model that is too large to search, the answer is always no.
 */
export function commonNeighbourTest(model: Model): PairTest {
  const search = once(() => runToEnd(withinLimit(searchableGraph(model, MAX_STATES))));
  return (one, other) => {
    const graph = search();
    if (graph instanceof LimitReached) return false;
    const { views, facets, first } = graph;
    const neighboursOf = (execution: Execution): readonly number[] => {
      const facet = facetOf(graph, execution);
      const own = [...views.subarray(facet * model.n, (facet + 1) * model.n)];
      return own.flatMap((it) =>
        it === NONE ? [] : [...facets.subarray(first[it], first[it + 1])],
      );
    };
    const near = new Set(neighboursOf(one));
    return neighboursOf(other).some((it) => near.has(it));
  };
}
