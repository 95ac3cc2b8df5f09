import { faultyIn } from '../../../../model/failures/omissions.js';
import { LimitReached, type Work, withinLimit } from '../../../../support/work.js';
import { describe } from '../../algorithm/describe.js';
import { Misbehaviour } from '../../algorithm/misbehaviour.js';
import type { Problem } from '../../algorithm/property.js';
import { adversaryOf } from '../adversary/adversaries.js';
import type { Unfit } from '../adversary/unfit.js';
import { languageOf } from '../runtime/language.js';
import { isDeterministic } from '../runtime/side-effects.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { SECOND_OF_WORK, WorkMeter } from '../runtime/work-meter.js';
import type { MergedExtent, SearchStop } from './extent.js';
import type { Repertoire } from './forgeries/repertoire.js';
import { SignedTables } from './forgeries/signed-tables.js';
import { CustomChecker } from './products/custom-checker.js';
import { initialOrigin } from './products/origin.js';
import {
  ProductSearch,
  type ProductSearchOptions,
  type SearchFinding,
} from './products/product-search.js';
import { hasCustomProperty } from './products/property-checker.js';
import { SearchSpace } from './products/space.js';
import { StandardChecker } from './products/standard-checker.js';
import { NotAnonymous } from './tables/inbox-entries.js';
import type { StepTables, TableContext } from './tables/step-tables.js';
import { Opaque } from './values/kind.js';
import { Values } from './values/values.js';

/** What is asked of a search, whichever tables it uses. */
export interface SearchTask {
  readonly problem: Problem;
  readonly maxStates: number;
  /** With Byzantine failures. Default: a process's own messages. */
  readonly repertoire?: Repertoire;
}

/** The share of the work that goes to searches with fewer failures, after the first second. */
const SHARE_OF_SMALLER = 0.05;

/** The context for new step tables of the simulator's algorithm, with a limit on their work. */
export function tableContext(
  { algorithm, model, recorder, effects }: Simulator,
  maxWork: number,
): TableContext {
  return {
    algorithm,
    model,
    recorder,
    values: new Values(),
    meter: new WorkMeter(maxWork, languageOf(algorithm).callCost),
    isDeterministic: isDeterministic(effects),
  };
}

/** The options of a search of all executions with these tables. */
export function searchOptions(
  tables: StepTables,
  { problem, maxStates, repertoire }: SearchTask,
): ProductSearchOptions {
  const propertyChecker = new (hasCustomProperty(problem) ? CustomChecker : StandardChecker)(
    problem,
    tables.model,
  );
  const { isSigned } = adversaryOf(tables.model).forging ?? {};
  const used = isSigned ? new SignedTables(tables, repertoire?.tracksSignatures === true) : tables;
  const space = new SearchSpace(used, propertyChecker, repertoire);
  return {
    space,
    checker: propertyChecker,
    origin: initialOrigin(space, propertyChecker),
    budget: tables.model.f,
    maxStates,
  };
}

/**
 * Runs the exhaustive search (`products/product-search.ts`) on one kind of step tables, which cache
 * the algorithm's steps (`tables/step-tables.ts`).
 *
 * The product search sees no decision before its last round, so it could run out of time on an
 * algorithm that a single crash breaks. Searches with 0, 1, … failures therefore run alongside it.
 * They cost little, because the main search needs the steps that they compute.
 *
 * Call `run` first. Then use `withFewestFailures` after a finding, `stop` after a limit, or
 * `mostMessages` if the search passed.
 */
export class FullSearch {
  readonly main: ProductSearch;
  /** The searches with fewer failures, as one generator that `#advanceSmaller` resumes. */
  readonly #smaller = withinLimit(this.#smallerSearches());
  #spentOnSmaller = 0;

  constructor(
    readonly tables: StepTables,
    readonly task: SearchTask,
  ) {
    this.main = new ProductSearch(searchOptions(tables, task));
  }

  get states(): number {
    return Math.min(
      this.main.states.reduce((sum, it) => sum + it, 0),
      this.task.maxStates,
    );
  }

  get extent(): MergedExtent {
    return {
      states: this.states,
      transitions: this.main.transitions,
      isAnonymous: this.tables.isAnonymous,
    };
  }

  /** How far the search got, once it has reached a limit. */
  get stop(): SearchStop {
    const { meter, model } = this.tables;
    const { done, spentBefore, reached, joinedShare } = this.main.progress;
    const round = Math.min(this.main.states.length, model.rounds);
    // One operation can be charged far beyond the limit before it is done.
    const spent = Math.min(meter.spent, meter.limit);
    // The round's work is extrapolated from the fraction that is `done`. Each later round is taken
    // to cost `growth` times as much: the expected ratio of states after and before this round.
    const thisRound = (spent - spentBefore) / done;
    const growth = Math.max(1, ((reached / done) * joinedShare) / this.main.products.length);
    const estimatedTotal = spentBefore + thisRound * (1 + growth * (model.rounds - round));
    const factor = done > 0 && { factor: Math.max(1, estimatedTotal / spent) };
    return {
      round,
      statesByRound: [...this.main.states],
      seconds: spent / SECOND_OF_WORK,
      ...factor,
    };
  }

  /**
   * Returns the first finding, or undefined if there is none.
   * @throws whatever the tables throw, except that a misbehaviour after `init` is a finding
   */
  *run(): Work<SearchFinding | undefined | 'limit'> {
    const { meter, recorder, model } = this.tables;
    const main = withinLimit(this.main.run());
    const start = meter.spent;
    for (let step = main.next(); ; step = main.next()) {
      // A limit on states leaves room for the smaller searches.
      if (step.value instanceof LimitReached)
        return (yield* this.#advanceSmaller(Number.POSITIVE_INFINITY)) ?? 'limit';
      if (step.done) return step.value;
      recorder.noteRound(this.main.progress.round, model.rounds, this.main.progress.done);
      yield this.states;
      const share = SHARE_OF_SMALLER * (meter.spent - start - SECOND_OF_WORK);
      const found = share > this.#spentOnSmaller && (yield* this.#advanceSmaller(share));
      if (found) return found;
    }
  }

  /** Continues the smaller searches until they have had this much work in total. */
  *#advanceSmaller(share: number): Work<SearchFinding | undefined> {
    const { meter } = this.tables;
    while (this.#spentOnSmaller < share) {
      const [before, step] = [meter.spent, this.#smaller.next()];
      this.#spentOnSmaller += step.done ? Number.POSITIVE_INFINITY : meter.spent - before;
      if (step.done && !(step.value instanceof LimitReached)) return step.value;
      yield this.states;
    }
    return undefined;
  }

  *#smallerSearches(): Work<SearchFinding | undefined> {
    for (let budget = 0; budget < this.tables.model.f; budget++) {
      const found = yield* this.#variant({ budget }).run();
      if (found) return found;
    }
    return undefined;
  }

  /** A counterexample with the fewest faulty processes, if that is affordable. */
  *withFewestFailures(found: SearchFinding): Work<SearchFinding> {
    const budget = faultyIn(found.execution).size - 1;
    const milder = budget < 0 ? undefined : yield* this.#runOptional(this.#variant({ budget }));
    return milder?.found && !milder.found.misbehaviour
      ? yield* this.withFewestFailures(milder.found)
      : found;
  }

  /**
   * The maximum number of messages sent in any execution. The main search only gives an upper
   * bound, because it combines sets of configurations with different counts. Unless a known
   * execution reaches that bound, a second search keeps the counts apart. Forged messages are not
   * counted, so there is no figure for them.
   * @param known the most messages that are known to be sent in a real execution
   */
  *mostMessages(known: number): Work<number | undefined> {
    const { mostMessages, options } = this.main;
    if (options.space.adversary.forging) return undefined;
    if (mostMessages === known) return mostMessages;
    const exact = this.#variant({ countsMessages: true, maxStates: Number.POSITIVE_INFINITY });
    return (yield* this.#runOptional(exact)) && exact.mostMessages;
  }

  #variant(changes: Partial<ProductSearchOptions>): ProductSearch {
    return new ProductSearch({ ...this.main.options, ...changes });
  }

  /** Runs a search that only improves the report. Returns undefined if it takes too long. */
  #runOptional(
    search: ProductSearch,
  ): Work<{ readonly found: SearchFinding | undefined } | undefined> {
    const { meter } = this.tables;
    const work = function* () {
      return { found: yield* search.run() };
    };
    return meter.within(meter.spent + 5 * SECOND_OF_WORK, work());
  }
}

/** Runs some work on tables, unless it turns out that they do not suit the algorithm. */
export function* unlessUnfit<T>(work: Work<T>): Work<T | Unfit> {
  try {
    return yield* work;
  } catch (error) {
    if (error instanceof Opaque) return { kind: 'unfit', reason: `a state holds ${error.message}` };
    if (error instanceof NotAnonymous) return { kind: 'unfit', reason: error.message };
    if (error instanceof Misbehaviour) return { kind: 'unfit', reason: describe(error) };
    throw error;
  }
}
