import type { Model } from '../../../kernel/model/model.js';
import { membersOf } from '../../../support/collections/bits.js';
import { UnionFind } from '../../../support/collections/union-find.js';
import { LimitReached, scaleProgress, type Work } from '../../../support/work.js';
import type { Step } from '../../chain/chain.js';
import type { Extent } from '../quotient/counts.js';
import { estimate, type Pseudospheres, pseudospheresOf } from './pseudospheres.js';
import { PseudosphereSearch, shortestChain } from './search.js';

/*
 * Computes the statistics of `../survey.ts` without listing the last round's outcomes. See
 * `pseudospheres.ts` for pseudospheres, excerpts and unions. `own` always refers to the component
 * of α^0, the failure-free execution with all inputs 0.
 */

/** The statistics computed from pseudospheres, for a model with at least one round. */
export interface PseudosphereSurvey extends Statistics {
  readonly shortest: number | undefined;
  readonly shortestUnanimous: number | undefined;
  readonly eccentricity: number | undefined;
  /** The number of states and excerpts stored. */
  readonly kept: { readonly states: number; readonly views: number };
}

/** An estimate can be too high, but hardly ever by this factor. */
const MARGIN = 8;

export function* surveyPseudospheres(
  model: Model,
  needsEccentricity: boolean,
  limit: number,
): Work<PseudosphereSurvey> {
  const search = yield* scaleProgress(runSearch(model, limit), 0, 0.7);
  const { found } = search;
  const statistics = yield* scaleProgress(
    statisticsOf(found, search.zero[0]!),
    0.7,
    needsEccentricity ? 0.9 : 1,
  );
  // If α^0 is isolated, it is its own farthest facet.
  const farthest =
    needsEccentricity && statistics.own.facets > 1n
      ? yield* scaleProgress(search.eccentricity(), 0.9, 1)
      : 0;
  const kept = { states: found.tree.levels.at(-1)!.states.size, views: found.excerpts.size };
  const { shortest } = search;
  return {
    ...statistics,
    shortest,
    shortestUnanimous: shortest && (yield* scaleProgress(search.shortestUnanimous(), 1, 1)),
    eccentricity: needsEccentricity ? farthest : undefined,
    kept,
  };
}

export function* shortestByPseudospheres(
  model: Model,
  limit: number,
): Work<readonly Step[] | undefined> {
  const search = yield* runSearch(model, limit);
  return search.shortest === undefined ? undefined : shortestChain(search);
}

function* runSearch(model: Model, limit: number): Work<PseudosphereSearch> {
  const { states, excerpts } = estimate(model);
  if (Math.max(states, excerpts) > MARGIN * limit) throw new LimitReached();
  const search = new PseudosphereSearch(
    yield* scaleProgress(pseudospheresOf(model, limit), 0, 0.6),
  );
  yield* scaleProgress(search.run(), 0.6, 1);
  return search;
}

interface Statistics extends Extent {
  readonly components: bigint;
  readonly own: Extent;
}

const PROGRESS_INTERVAL = 1 << 14;

/**
 * The size of the whole graph and of this view's component. All views of a pseudosphere are
 * connected, unless it has only one correct process.
 */
function* statisticsOf(found: Pseudospheres, zero: number): Work<Statistics> {
  const components = yield* componentsOf(found);
  const { n } = found.model;
  const own = components.find(zero);
  const isOwn = (view: number): boolean => components.find(view) === own;
  let [views, ownViews] = [0, 0];
  for (let excerpt = 0; excerpt < found.excerpts.size; excerpt++) {
    const hearers = membersOf(found.hearers.at(excerpt));
    views += hearers.length;
    ownViews += hearers.filter((p) => isOwn(n * excerpt + p)).length;
    if (excerpt % PROGRESS_INTERVAL === 0) yield 0.5 + (0.2 * excerpt) / found.excerpts.size;
  }
  let [facets, ownFacets] = [found.hasEmptyFacet ? 1n : 0n, 0n];
  for (let union = 0; union < found.unions.size; union++) {
    const weight = found.facetsIn(union);
    facets += weight;
    const hearer = membersOf(found.unions.cell(union, 1))[0]!;
    if (isOwn(n * found.unions.cell(union, 0) + hearer)) ownFacets += weight;
    if (union % PROGRESS_INTERVAL === 0) yield 0.7 + (0.3 * union) / found.unions.size;
  }
  const sets = components.sets - (n * found.excerpts.size - views) + (found.hasEmptyFacet ? 1 : 0);
  return {
    facets,
    views: BigInt(views),
    components: BigInt(sets),
    own: { facets: ownFacets, views: BigInt(ownViews) },
  };
}

/** Which views are connected. Numbers that do not denote a view remain singletons. */
function* componentsOf(found: Pseudospheres): Work<UnionFind> {
  const { n } = found.model;
  const components = new UnionFind(n * found.excerpts.size);
  for (let sphere = 0; sphere < found.size; sphere++) {
    const correct = membersOf(found.correct.at(sphere));
    if (correct.length < 2) continue;
    const some = n * found.heard.at(found.first.at(sphere)) + correct[0]!;
    for (let i = found.first.at(sphere); i < found.end(sphere); i++) {
      for (const p of correct) components.union(some, n * found.heard.at(i) + p);
    }
    if (sphere % PROGRESS_INTERVAL === 0) yield (0.5 * sphere) / found.size;
  }
  return components;
}
