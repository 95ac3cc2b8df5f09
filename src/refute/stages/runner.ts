import type { Work } from '../../work.js';
import { sampledExecutions } from '../adversary/adversaries.js';
import { requireSignatures } from '../adversary/byzantine/require-signatures.js';
import { problemFor } from '../adversary/problem.js';
import type { AlgorithmFault } from '../algorithm/fault.js';
import { CONSENSUS, counterexample } from '../algorithm/property.js';
import type { RunSetting } from '../algorithm/setting.js';
import { simplestFault } from '../counterexample/simplest-fault.js';
import { confirmFault } from '../plain-runs/confirm.js';
import type { SearchedTables } from '../plain-runs/cross-check.js';
import { crossCheck } from '../plain-runs/cross-check.js';
import type { InstanceChoice } from '../runtime/instances.js';
import { Instances } from '../runtime/instances.js';
import { checksOf, propertyOfCheck } from '../runtime/simulator/invariant.js';
import { Simulator } from '../runtime/simulator/simulator.js';
import { withTables } from '../search/tables/table-runner.js';
import { searchByImpossibility, searchChain } from './chain.js';
import { confirmCounterexample } from './counterexample.js';
import type { PassedSearch } from './merged.js';
import { MergedSearches } from './merged.js';
import { searchAtRandom, searchEach, searchSuggested } from './one-by-one.js';
import { overviewOf } from './overview.js';
import type { Stage, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { algorithmSummary, loadedOf, violatedInSearch } from './subject.js';

/**
 * Runs stages (`stage.ts`) for one algorithm, model and coin. Nothing else in a plan calls the
 * user's code.
 */
export class StageRunner {
  readonly #instances: Instances;
  /** The requested problem, and the one that the searches work on now. */
  #requested: StageSubject | undefined;
  #current: StageSubject | undefined;
  /** The merged searches for each of these. */
  readonly #searches = new Map<StageSubject, MergedSearches>();

  constructor(
    given: Simulator,
    readonly setting: RunSetting,
  ) {
    this.#instances = new Instances(given, setting);
  }

  /** The last search that passed for the current problem, if it merged executions. */
  get passedSearch(): PassedSearch | undefined {
    return this.#searches.get(this.#current!)?.passed;
  }

  run(stage: Stage): Work<StageResult> {
    return this.#instances.runChecked(this.#run(stage));
  }

  close(): void {
    this.#instances.close();
  }

  *#run(stage: Stage): Work<StageResult> {
    const subject = this.#current!;
    switch (stage.kind) {
      case 'load':
        return this.#load(stage);
      case 'impossibility':
        return searchByImpossibility(subject);
      case 'chain':
        return searchChain(subject, stage.samples);
      case 'random':
        return yield* searchAtRandom(subject, stage);
      case 'merged':
        if (!this.#searches.has(subject)) this.#searches.set(subject, new MergedSearches(subject));
        return yield* this.#searches.get(subject)!.run(stage);
      case 'each':
        this.#searches.delete(subject);
        return yield* searchEach(subject, stage);
      case 'suggested':
        return yield* searchSuggested(subject, stage);
      case 'plain-runs':
        return yield* withTablesOf(
          this.passedSearch,
          comparedWithPlainRuns(subject, this.passedSearch),
        );
      case 'counterexample':
        return yield* confirmCounterexample(subject, stage);
      case 'fault':
        return this.#confirmFault(stage.fault, stage.shrinkLimit);
      case 'sometimes':
        return this.#lookFor(stage.name);
      case 'summary':
        return yield* this.#summary(stage.hasOverview);
    }
  }

  #load(choice: InstanceChoice): StageResult {
    this.#searches.clear();
    this.#requested = this.#current = undefined;
    const opened = this.#instances.open(choice);
    if (!(opened instanceof Simulator)) return opened;
    const simulator = withTables(opened.withCoin(() => this.setting.coin));
    this.#requested = { simulator, problem: problemFor(simulator, this.setting) };
    this.#current = this.#requested;
    requireSignatures(simulator);
    return this.#loaded();
  }

  /**
   * Switches to a `sometimes` check. The problem becomes "never reach the check", so a
   * counterexample is an execution that does.
   */
  #lookFor(name: string): StageResult {
    const { simulator } = this.#requested!;
    const check = checksOf(simulator.algorithm).find((it) => it.name === name)!;
    if (this.#current !== this.#requested) this.#searches.delete(this.#current!);
    const problem = { ...CONSENSUS, properties: [propertyOfCheck(check, simulator)] };
    this.#current = { simulator, problem };
    return this.#loaded();
  }

  #loaded(): StageResult {
    return { kind: 'passed', loaded: loadedOf(this.#current!, this.#instances.mayNoticeProxies) };
  }

  #confirmFault(fault: AlgorithmFault, shrinkLimit: number): StageResult {
    if (!this.#requested) return { kind: 'faulty', fault };
    const { simulator } = this.#requested;
    confirmFault(simulator, fault);
    return { kind: 'faulty', fault: simplestFault(simulator, fault, shrinkLimit) };
  }

  *#summary(hasOverview: boolean): Work<StageResult> {
    const subject = this.#requested!;
    const { simulator } = subject;
    const passed = this.#searches.get(subject)?.passed;
    const overview =
      hasOverview && (yield* withTablesOf(passed, overviewOf(simulator, passed?.recorded)));
    const summary = algorithmSummary(subject, sampledExecutions(simulator, 1));
    return { kind: 'passed', summary, ...(overview && { overview }) };
  }
}

/** A plain run that agrees with the tables may still violate a property that the search missed. */
function* comparedWithPlainRuns(
  { simulator, problem }: StageSubject,
  searched: SearchedTables | undefined,
): Work<StageResult> {
  const { outcomes, ...findings } = yield* crossCheck(simulator, searched);
  // Invariants would have to run each execution again.
  const properties = problem.properties.filter((it) => typeof it === 'string');
  for (const [i, outcome] of outcomes.entries()) {
    const found = counterexample(outcome, { ...problem, properties });
    const because = 'only a plain run showed the violation';
    if (found)
      return violatedInSearch(simulator, found, { kind: 'each', executions: i + 1, because });
  }
  return { kind: 'passed', ...findings };
}

/** Runs work that looks up steps in the tables of a finished search. */
function withTablesOf<T>(search: PassedSearch | undefined, work: Work<T>): Work<T> {
  const guarded = search?.deadFields?.guarding(work) ?? work;
  return search?.tables.meter.uncharged(guarded) ?? guarded;
}
