import type { Model } from '../../../../kernel/model/model.js';
import { TooManyExecutions } from '../../../../similarity/problem-search/execution-table.js';
import {
  DEFAULT_SEARCH_LIMIT,
  type SearchOutcome,
  searchProblem,
} from '../../../../similarity/problem-search/search.js';
import { LimitReached, type Work } from '../../../../support/work.js';
import { SAMPLE_LIMITS } from '../../engine/adversary/executions/sample.js';
import { DEFAULT_LIMITS, type SearchLimits } from '../../engine/search/extent.js';
import { type FailedProof, type Possibility, provenBundled } from './evidence.js';
import type { KnownAlgorithm } from './known-results.js';

/** A search of more executions than this takes several gigabytes. */
const MAX_FEASIBLE = 30_000_000;

/** All searches together may take this many times the limit of one. */
const SEARCHES_PER_QUESTION = 1.5;

/** However small the limit, a proof gets this share of its default work. */
const MIN_PROOF_SHARE = 0.1;

/** A proof with more rounds than this is unlikely to finish, so it gets less work. */
const MANY_ROUNDS = 50;

/** The work that one question of `solve` may take. It is counted, so no verdict depends on time. */
export class Budget {
  /** A limit with which the last search that gave up may finish, if memory allows one. */
  suggestedLimit: number | undefined;
  /** The algorithms whose proofs have failed, so that none is tried twice. */
  readonly #unproven: (KnownAlgorithm & { readonly outcome: FailedProof })[] = [];
  #left: number;

  /** @param limit the maximum number of executions in one search */
  constructor(readonly limit: number) {
    this.#left = SEARCHES_PER_QUESTION * limit;
  }

  /** Has `refute` test a known algorithm. Returns undefined unless it is proven. */
  *prove(model: Model, known: KnownAlgorithm): Work<Possibility | undefined> {
    const { name, rounds } = known;
    if (this.#unproven.some((it) => it.name === name)) return undefined;
    const limits = this.#proofLimits(model, known);
    const outcome = limits ? yield* provenBundled({ ...model, rounds }, name, limits) : 'unchecked';
    if (typeof outcome === 'object') return outcome;
    this.#unproven.push({ ...known, outcome });
    return undefined;
  }

  /** The fastest known algorithm that was needed, and was neither proven nor refuted. */
  get unchecked(): KnownAlgorithm | undefined {
    return this.#unproven.find(({ outcome }) => outcome === 'unchecked');
  }

  /**
   * The limits of `refute`, which each failed proof of the same bound reduces. Returns undefined if
   * the proof cannot finish, or if even one execution is too large to run.
   */
  #proofLimits({ n }: Model, known: KnownAlgorithm): SearchLimits | undefined {
    const { rounds, needsHigherLimit } = known;
    const asked = Math.max(MIN_PROOF_SHARE, this.limit / DEFAULT_SEARCH_LIMIT);
    if (needsHigherLimit && asked <= 1) return undefined;
    if (n * n * rounds > SAMPLE_LIMITS.messages) return undefined;
    const failed = this.#unproven.filter((it) => it.rounds === rounds).length;
    const share = (asked * Math.min(1, MANY_ROUNDS / rounds)) / 8 ** failed;
    return { ...DEFAULT_LIMITS, work: DEFAULT_LIMITS.work * share };
  }

  /** Searches all executions. Returns undefined if there are more than `most` or the limit. */
  *search(model: Model, most = this.limit): Work<SearchOutcome | undefined> {
    const work = searchProblem(model, Math.min(most, this.limit, Math.max(0, this.#left)));
    let spent = 0;
    try {
      for (let step = work.next(); ; step = work.next()) {
        if (step.done) return step.value;
        spent = Math.max(spent, step.value);
        yield step.value;
      }
    } catch (error) {
      if (!(error instanceof LimitReached)) throw error;
      const needed = error instanceof TooManyExecutions ? error.estimate : Number.POSITIVE_INFINITY;
      const enough = Math.max(2 * this.limit, Number((1.5 * needed).toPrecision(1)));
      if (most >= this.limit) this.suggestedLimit = needed <= MAX_FEASIBLE ? enough : undefined;
      return undefined;
    } finally {
      this.#left -= spent;
    }
  }
}
