import type { Model } from '../../kernel/model/model.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { LimitReached, type Work } from '../../support/work.js';
import type { Step } from '../chain/chain.js';
import { historyOf, NONE, statesInTree } from './execution-tree.js';
import { knownValues, ONLY_ONE, ONLY_ZERO } from './known-values.js';
import type { PseudosphereSurvey } from './pseudospheres/survey.js';
import {
  componentsOf,
  distancesFrom,
  type SimilarityGraph,
  seenIn,
  shortestPath,
  similarityGraph,
} from './similarity-graph.js';

/*
 * The search that lists every facet, that is, every node of the similarity graph. The faster
 * searches treat the last round as a product of what each process can hear; this one handles
 * failure models where that does not hold.
 */

/** Measured memory use per facet, and per process in a facet. */
const [FACET_BYTES, VIEW_BYTES] = [80, 20];

/** One round of an execution in a chain takes about as much memory as this many facets. */
const ROUND_WEIGHT = 8;

export function estimateEnumerated(model: Model): {
  readonly states: number;
  readonly bytes: number;
} {
  const states = statesInTree(model, failuresOf(model))!;
  return { states, bytes: states * (FACET_BYTES + VIEW_BYTES * model.n) };
}

export function* surveyEnumerated(
  model: Model,
  needsEccentricity: boolean,
  limit: number,
): Work<PseudosphereSurvey> {
  const graph = yield* similarityGraph(model, failuresOf(model), limit);
  const { tree, facetCount, viewCount, first, facets, zero, one } = graph;
  const distances = distancesFrom(graph, zero);
  yield 1;
  const own = (count: number, facetAt: (i: number) => number): bigint => {
    let found = 0;
    for (let i = 0; i < count; i++) if (distances[facetAt(i)] !== NONE) found++;
    return BigInt(found);
  };
  return {
    facets: BigInt(facetCount),
    views: BigInt(viewCount),
    components: BigInt(componentsOf(graph).sets),
    own: { facets: own(facetCount, (x) => x), views: own(viewCount, (v) => facets[first[v]!]!) },
    shortest: distances[one] === NONE ? undefined : distances[one],
    shortestUnanimous: distances[one] === NONE ? undefined : shortestUnanimous(graph),
    eccentricity: needsEccentricity ? distances.reduce((max, it) => Math.max(max, it)) : undefined,
    kept: { states: tree.levels.at(-1)!.states.size, views: viewCount },
  };
}

function shortestUnanimous(graph: SimilarityGraph): number {
  const known = knownValues(graph.tree);
  const [zeros, ones]: [number[], number[]] = [[], []];
  for (let x = 0; x < graph.facetCount; x++) {
    const values = seenIn(graph, x).reduce((all, view) => all | known[view]!, 0);
    if (values === ONLY_ZERO) zeros.push(x);
    if (values === ONLY_ONE) ones.push(x);
  }
  const distances = distancesFrom(graph, zeros);
  return ones.reduce(
    (least, x) => (distances[x] === NONE ? least : Math.min(least, distances[x]!)),
    Number.POSITIVE_INFINITY,
  );
}

export function* shortestEnumerated(
  model: Model,
  limit: number,
): Work<readonly Step[] | undefined> {
  const failures = failuresOf(model);
  const graph = yield* similarityGraph(model, failures, limit);
  const distances = distancesFrom(graph, graph.zero);
  if (distances[graph.one]! * model.rounds * ROUND_WEIGHT > limit) throw new LimitReached();
  return shortestPath(graph, distances, graph.one)?.map(({ facet, witness }) => ({
    execution: failures.execution(historyOf(graph.tree, facet)),
    witness,
  }));
}
