import type { Model } from '../../kernel/model/model.js';
import { LimitReached, type Work } from '../../work.js';
import { SAMPLE_LIMITS } from '../adversary/executions/sample.js';
import { DEFAULT_LIMITS, type SearchLimits } from '../search/extent.js';
import { TooManyExecutions } from './execution-table.js';
import { DEFAULT_SEARCH_LIMIT, type SearchOutcome, searchProblem } from './search.js';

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
  readonly unproven = new Set<string>();
  #left: number;

  /** @param limit the maximum number of executions in one search */
  constructor(readonly limit: number) {
    this.#left = SEARCHES_PER_QUESTION * limit;
  }

  /**
   * The limits of `refute` for a known algorithm, which each failed proof reduces. Returns
   * undefined if even one execution is too large to run.
   */
  proofLimits({ n, rounds }: Model): SearchLimits | undefined {
    if (n * n * rounds > SAMPLE_LIMITS.messages) return undefined;
    const asked = Math.max(MIN_PROOF_SHARE, this.limit / DEFAULT_SEARCH_LIMIT);
    const share = (asked * Math.min(1, MANY_ROUNDS / rounds)) / 8 ** this.unproven.size;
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
