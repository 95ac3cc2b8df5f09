import type { Model } from '../../kernel/model/model.js';
import { failuresName } from '../../model/failures/adversary.js';
import { failuresOf } from '../../model/failures/failure-kinds.js';
import { allPropose } from '../../model/failures/omissions.js';
import { isBinaryCrashModel, withRounds } from '../../model/variant.js';
import { binomial } from '../../support/collections/binomial.js';
import { LimitReached, scaleProgress, type Work } from '../../support/work.js';
import type { Step } from '../chain/chain.js';
import { estimateEnumerated, shortestEnumerated, surveyEnumerated } from './enumerated.js';
import { estimate as estimatePseudospheres } from './pseudospheres/pseudospheres.js';
import { shortestByPseudospheres, surveyPseudospheres } from './pseudospheres/survey.js';
import {
  componentCount,
  extent,
  extentOf,
  joinedStates,
  unjoinedComponents,
} from './quotient/components.js';
import {
  type Extent,
  executionCount,
  facetCount,
  stateCounts,
  viewCount,
} from './quotient/counts.js';
import { factorial } from './quotient/renamings.js';
import { QuotientSearch } from './quotient/search.js';
import { shortestChain } from './quotient/shortest.js';
import { States } from './quotient/states.js';

/*
 * Measures the similarity graph (`similarity-graph.ts`) and finds shortest chains, with the search
 * that suits the model: `quotient/` for crashes with binary inputs, `enumerated.ts` for message
 * loss, and `pseudospheres/` otherwise. Only the first can use symmetry, which merges executions
 * that differ by a renaming (permutation) of the processes.
 *
 * A facet is a vertex of the graph: the views of an execution's correct processes. A state holds
 * the views after an earlier round, and its size is the number of processes that have not crashed.
 */

/** With more processes, there are too many renamings to list or too many sets to number. */
export const MAX_RENAMED = 9;
export const MAX_PROCESSES = 20;

/** The size of a similarity graph. */
export interface Sizes {
  readonly executions: bigint;
  readonly facets: bigint;
  readonly views: bigint;
}

/**
 * The statistics of a similarity graph (see src/similarity/README.md). Counts cover all
 * executions, even when the search uses symmetry.
 */
export interface Survey extends Omit<Sizes, 'executions'> {
  /** Only computed for crash failures. */
  readonly executions: bigint | undefined;
  readonly model: Model;
  /** Whether the search used symmetry. */
  readonly isRenamed: boolean;
  readonly components: bigint;
  /** The component of α^0. */
  readonly own: Extent;
  /** The distance from α^0 to α^n in links, or undefined if they are not connected. */
  readonly shortest: number | undefined;
  /**
   * The number of links in a shortest chain from any execution in which all inputs are 0 to any in
   * which all are 1, with or without failures. Undefined if `shortest` is.
   */
  readonly shortestUnanimous?: number | undefined;
  /** The distance from α^0 to the farthest reachable facet, or undefined if not requested. */
  readonly eccentricity: number | undefined;
  /** The number of states and views stored. */
  readonly kept: { readonly states: number; readonly views: number };
}

export interface SurveyOptions {
  /** Whether to search executions up to renaming. Defaults to true where supported. */
  readonly isRenamed?: boolean;
  readonly eccentricity?: boolean;
  /** Maximum number of states to store. The search throws LimitReached beyond it. */
  readonly limit?: number;
}

/** The sizes from closed formulas, which exist only for crashes with binary inputs. */
export function sizesOf(given: Model): Sizes | undefined {
  const model = withRounds(given);
  return isBinaryCrashModel(model) ? sizesByFormula(model) : undefined;
}

function sizesByFormula(model: Model): Sizes {
  return { executions: executionCount(model), facets: facetCount(model), views: viewCount(model) };
}

/** Whether the search can use symmetry, which requires crash failures and binary inputs. */
export function canUseSymmetry(model: Model): boolean {
  return isBinaryCrashModel(model) && (model.n <= MAX_RENAMED || model.rounds <= 1);
}

/** Estimates the number of states and bytes that a search needs, without running it. */
export function estimate(
  model: Model,
  isRenamed: boolean,
): { readonly states: number; readonly bytes: number } {
  if (isTrivial(model)) return { states: 0, bytes: 0 };
  if (!isBinaryCrashModel(model)) return searchFor(model).estimate(model);
  const minSize = minStateSize(model);
  const counts = stateCounts(model, model.rounds - 1).map(
    (count) => Number(count) / (isRenamed ? factorial(model.n) : 1),
  );
  const total = (weigh: (size: number) => number): number =>
    counts.reduce((all, count, size) => (size > minSize ? all + count * weigh(size) : all), 0);
  const links = total((size) => size);
  const small = Math.min(counts[minSize]!, (minSize + 1) * counts[minSize + 1]!);
  const views = links + small * minSize;
  const linkBytes = isRenamed ? 17 : 9;
  const states = total(() => 1) + small;
  return {
    states: Math.ceil(states),
    bytes: Math.ceil(STATE_BYTES * states + linkBytes * links + VIEW_BYTES * views),
  };
}

/**
 * The search lists pairs of faulty sets that can be adjacent in a chain. For large f, their number
 * grows as 4^n.
 */
function faultySetPairs(model: Model): number {
  const { n } = model;
  let sets = 0n;
  for (let crashes = 0; crashes <= n - minStateSize(model); crashes++) sets += binomial(n, crashes);
  return Number(sets) ** 2 * n;
}

const MAX_PAIRS = 1e8;
const STATE_BYTES = 40;
const VIEW_BYTES = 7;

function minStateSize({ n, f }: Model): number {
  return Math.max(n - f, 2);
}

/**
 * Whether almost nothing is linked: there are no rounds, no process can crash, or no two processes
 * can stay correct while a third crashes.
 */
function isTrivial(model: Model): boolean {
  return model.rounds === 0 || (isBinaryCrashModel(model) && minStateSize(model) >= model.n);
}

/**
 * Computes the statistics of the whole graph, for up to MAX_PROCESSES processes.
 * @throws LimitReached if the limit is exceeded
 */
export function* survey(given: Model, options: SurveyOptions = {}): Work<Survey> {
  const model = withRounds(given);
  if (isTrivial(model)) return trivialSurvey(model, options);
  if (!isBinaryCrashModel(model)) return yield* otherSurvey(model, options);
  const states = statesOf(model, options);
  yield* scaleProgress(states.find(), 0, 0.4);
  const search = new QuotientSearch(states);
  yield* scaleProgress(search.run(options.eccentricity === true), 0.4, 0.8);
  const joined = yield* scaleProgress(joinedStates(states.last), 0.8, 0.82);
  const components = yield* scaleProgress(componentCount(states, joined), 0.82, 0.96);
  const own = yield* scaleProgress(extentOf(states, joined, search.zero), 0.96, 0.98);
  const eccentricity = options.eccentricity
    ? yield* scaleProgress(search.eccentricity(), 0.98, 0.99)
    : undefined;
  const { shortest } = search;
  return {
    ...sizesByFormula(model),
    model,
    isRenamed: states.isRenamed,
    components,
    own,
    shortest,
    shortestUnanimous: shortest && (yield* scaleProgress(search.shortestUnanimous(), 0.99, 1)),
    eccentricity,
    kept: {
      states: states.last.sizes.length,
      views: search.distances.length,
    },
  };
}

/**
 * Finds a shortest chain from α^0 to α^n, or returns undefined if there is none.
 * @throws LimitReached if the limit is exceeded
 */
export function* shortest(
  given: Model,
  options: SurveyOptions = {},
): Work<readonly Step[] | undefined> {
  const model = withRounds(given);
  // Extra values never shorten a chain, since mapping every non-zero value to 1 preserves it.
  const binary: Model = { ...model, values: 2 };
  if (isTrivial(binary))
    return model.rounds === 0 && model.n > 1 ? withoutRounds(model) : undefined;
  if (!isBinaryCrashModel(binary))
    return yield* searchFor(binary).shortest(binary, options.limit ?? Number.POSITIVE_INFINITY);
  const states = statesOf(binary, options);
  yield* scaleProgress(states.find(), 0, 0.5);
  const search = new QuotientSearch(states);
  yield* scaleProgress(search.run(false), 0.5, 1);
  return search.shortest === undefined ? undefined : shortestChain(search);
}

/** The search for models other than crashes with binary inputs. */
function searchFor(model: Model) {
  return failuresOf(model).coupledWays === undefined
    ? {
        estimate: estimatePseudospheres,
        survey: surveyPseudospheres,
        shortest: shortestByPseudospheres,
      }
    : { estimate: estimateEnumerated, survey: surveyEnumerated, shortest: shortestEnumerated };
}

function* otherSurvey(
  model: Model,
  { eccentricity = false, limit = Number.POSITIVE_INFINITY }: SurveyOptions,
): Work<Survey> {
  const found = yield* searchFor(model).survey(model, eccentricity, limit);
  const executions = failuresName(model) === 'crash' ? executionCount(model) : undefined;
  return { executions, ...found, model, isRenamed: false };
}

function statesOf(model: Model, options: SurveyOptions): States {
  const { isRenamed = canUseSymmetry(model), limit = Number.POSITIVE_INFINITY } = options;
  if (estimate(model, isRenamed).states > limit || faultySetPairs(model) > MAX_PAIRS)
    throw new LimitReached();
  return new States(model, isRenamed, limit);
}

function trivialSurvey(model: Model, options: SurveyOptions): Survey {
  const { n, f, rounds } = model;
  const sizes = sizesByFormula(model);
  const isJoined = rounds === 0 && n > 1;
  const own = isJoined ? sizes : extent(rounds === 0 ? n : n - f, [...new Array(n).fill(0n), 1n]);
  const farthest = isJoined ? 2 : own.facets > 1n ? 1 : 0;
  return {
    ...sizes,
    model,
    isRenamed: options.isRenamed ?? canUseSymmetry(model),
    components: rounds === 0 ? (isJoined ? 1n : sizes.facets) : unjoinedComponents(model),
    own: { facets: own.facets, views: own.views },
    shortest: isJoined ? 2 : undefined,
    shortestUnanimous: isJoined ? 2 : undefined,
    eccentricity: options.eccentricity ? farthest : undefined,
    kept: { states: 0, views: 0 },
  };
}

/**
 * With no rounds, a view is just the process's own input. p0 witnesses a change of all other
 * inputs, and then p1 witnesses a change of p0's.
 */
function withoutRounds({ n }: Model): readonly Step[] {
  const ones = allPropose(n, 1);
  return [
    { execution: allPropose(n, 0), witness: undefined },
    { execution: { ...ones, inputs: ones.inputs.with(0, 0) }, witness: 0 },
    { execution: ones, witness: 1 },
  ];
}
