import type { Work } from '../../../../support/work.js';
import type { AlgorithmFault } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';
import {
  CONSENSUS,
  type Counterexample,
  counterexample,
  withStandardProperties,
} from '../../algorithm/property.js';
import type { RunSetting } from '../../algorithm/setting.js';
import { sampledExecutions } from '../../engine/adversary/adversaries.js';
import { requireSignatures } from '../../engine/adversary/byzantine/require-signatures.js';
import { problemFor } from '../../engine/adversary/problem.js';
import { simplestFault } from '../../engine/counterexample/simplest-fault.js';
import { confirmFault } from '../../engine/plain-runs/confirm.js';
import type { SearchedTables } from '../../engine/plain-runs/cross-check.js';
import { crossCheck } from '../../engine/plain-runs/cross-check.js';
import type { InstanceChoice } from '../../engine/runtime/instances.js';
import { Instances } from '../../engine/runtime/instances.js';
import { checksOf, propertyOfCheck } from '../../engine/runtime/simulator/invariant.js';
import { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { withTables } from '../../engine/search/tables/table-runner.js';
import { searchByImpossibility, searchChain } from './chain.js';
import { confirmCounterexample } from './counterexample.js';
import { attackWithMalformed } from './malformed.js';
import type { PassedSearch } from './merged.js';
import { MergedSearches } from './merged.js';
import { searchAtRandom, searchEach, searchSuggested } from './one-by-one.js';
import { overviewOf } from './overview.js';
import type { CounterexampleStage, Stage, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { algorithmFacts, algorithmSummary, violatedInSearch } from './subject.js';
import { countTrials } from './trials.js';

/**
 * Runs the stages of testing an algorithm, for one model and one value of the common coin. The plan
 * (`../plan/policy.ts`) chooses each next stage, and calls the user's code only through this class.
 * `stage.ts` has the details of these stages:
 *
 * - `load` prepares the algorithm. Together with the properties to check, it is the subject of the
 *   later stages.
 * - `impossibility` and `chain` look for a counterexample by following a proof: that no number of
 *   rounds is enough, or that the algorithm has too few.
 * - `trials` counts how often a randomised algorithm fails along that chain.
 * - `random` runs random executions.
 * - `merged` searches all executions, and merges those that reach the same state. It caches the
 *   algorithm's steps in tables.
 * - If executions cannot be merged, `each` runs them one by one. `suggested` runs only the one that
 *   an approximate search suggests, and then random ones.
 * - `plain-runs` compares a search's results with plain runs, in which processes share nothing and
 *   states are never copied.
 * - `counterexample` shrinks and confirms a violation. `fault` does so for an error in the user's
 *   code, such as an exception.
 * - `sometimes` makes the later stages look for an execution that reaches a given condition.
 * - `malformed` attacks a proven algorithm with damaged messages.
 * - `summary` collects what a verdict without a counterexample reports.
 */
export class StageRunner {
  /** The loaded copies of the user's program: one for all processes, or one for each. */
  readonly #instances: Instances;
  /** The simulator for those copies, before the coin is fixed. */
  #opened: Simulator | undefined;
  /** The subject that the user asked about, and the one that the searches work on now. */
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
      case 'trials':
        return countTrials(this.#opened!, subject.problem, stage);
      case 'malformed':
        return { kind: 'passed', malformed: yield* attackWithMalformed(subject) };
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
        return yield* usingSearchTables(
          this.passedSearch,
          comparedWithPlainRuns(subject, this.passedSearch),
        );
      case 'counterexample':
        return yield* confirmWhereFound(subject, stage);
      case 'fault':
        return this.#confirmFault(stage.fault, stage.shrinkLimit);
      case 'sometimes':
        return this.#switchToSometimes(stage.name);
      case 'summary':
        return yield* this.#summary(stage.hasOverview);
    }
  }

  #load(choice: InstanceChoice): StageResult {
    this.#searches.clear();
    this.#requested = this.#current = undefined;
    const opened = this.#instances.open(choice);
    if (!(opened instanceof Simulator)) return opened;
    this.#opened = opened;
    const simulator = withTables(opened.withCoin(() => this.setting.coin));
    this.#requested = { simulator, problem: problemFor(simulator, this.setting) };
    this.#current = this.#requested;
    requireSignatures(simulator);
    return this.#loadResult();
  }

  /**
   * Switches to a `sometimes` check. The problem becomes "never reach the check", so a
   * counterexample is an execution that does.
   */
  #switchToSometimes(name: string): StageResult {
    const { simulator } = this.#requested!;
    const check = checksOf(simulator.algorithm).find((it) => it.name === name)!;
    if (this.#current !== this.#requested) this.#searches.delete(this.#current!);
    const problem = { ...CONSENSUS, properties: [propertyOfCheck(check, simulator)] };
    this.#current = { simulator, problem };
    return this.#loadResult();
  }

  /**
   * Reports the facts from which the plan chooses the next stages. One faster search puts proxies
   * into states, so it is ruled out if the user's code may notice them.
   */
  #loadResult(): StageResult {
    return {
      kind: 'passed',
      loaded: algorithmFacts(this.#current!, this.#instances.mayNoticeProxies),
    };
  }

  #confirmFault(fault: AlgorithmFault, shrinkLimit: number): StageResult {
    if (!this.#requested) return { kind: 'faulty', fault };
    const { simulator } = this.#requested;
    confirmFault(simulator, fault);
    return { kind: 'faulty', fault: simplestFault(simulator, fault, shrinkLimit) };
  }

  /**
   * The summary says what was checked, and which side effects were seen. The optional overview
   * shows how the algorithm behaves: an example execution and, if it decides early, in which
   * rounds.
   */
  *#summary(hasOverview: boolean): Work<StageResult> {
    const subject = this.#requested!;
    const { simulator } = subject;
    const passed = this.#searches.get(subject)?.passed;
    const overview =
      hasOverview && (yield* usingSearchTables(passed, overviewOf(simulator, passed?.recorded)));
    const summary = algorithmSummary(subject, sampledExecutions(simulator, 1));
    return { kind: 'passed', summary, ...(overview && { overview }) };
  }
}

/** A plain run that agrees with the tables may still violate a property that the search missed. */
function* comparedWithPlainRuns(
  { simulator, problem }: StageSubject,
  searched: SearchedTables | undefined,
): Work<StageResult> {
  const standard = withStandardProperties(problem);
  const violationIn = (outcome: Outcome): Counterexample | undefined =>
    counterexample(outcome, standard);
  const violated = (found: Counterexample, executions: number, because: string) =>
    violatedInSearch(simulator, found, { kind: 'each', executions, because });

  const { outcomes, violation, ...findings } = yield* crossCheck(simulator, searched, violationIn);
  for (const [i, outcome] of outcomes.entries()) {
    const found = violationIn(outcome);
    if (found) return violated(found, i + 1, 'only a plain run showed the violation');
  }
  if (violation) {
    const because = 'only another hash seed showed the violation';
    const { hashSeed } = violation;
    return { ...violated(violation.counterexample, outcomes.length + 1, because), hashSeed };
  }
  return { kind: 'passed', ...findings };
}

/** Confirms a counterexample in the variant of the program that has shown it, if one has. */
function* confirmWhereFound(subject: StageSubject, stage: CounterexampleStage): Work<StageResult> {
  const { hashSeed } = stage.violated;
  const variants = hashSeed === undefined ? [] : subject.simulator.plain?.variants?.(hashSeed);
  // The loop keeps the variant's interpreter alive.
  for (const { algorithm } of variants ?? []) {
    const simulator = subject.simulator.ofPlain(algorithm);
    const problem = withStandardProperties(subject.problem);
    return yield* confirmCounterexample({ simulator, problem }, stage);
  }
  return yield* confirmCounterexample(subject, stage);
}

/**
 * Runs work that looks up steps in the tables of a finished search, without counting it towards
 * that search's limit. If the search dropped unused fields from states, reading one is detected.
 */
function usingSearchTables<T>(search: PassedSearch | undefined, work: Work<T>): Work<T> {
  const guarded = search?.deadFields?.guarding(work) ?? work;
  return search?.tables.meter.uncharged(guarded) ?? guarded;
}
