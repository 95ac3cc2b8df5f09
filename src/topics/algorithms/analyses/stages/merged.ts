/*
 * Runs the exhaustive search, which merges executions that reach equal states. A stage (`stage.ts`)
 * names the step tables that decide which states count as equal:
 *
 * - `states` compares the states' whole content.
 * - `symmetric` also ignores which process is in which state.
 * - `histories` compares inputs and inboxes instead of states.
 * - `pruned` ignores dead fields, which no later step reads.
 *
 * The last two are called shortcuts (`shortcuts.ts`). The result is `unfit` if the tables do not
 * suit the algorithm, and the policy then picks another stage.
 *
 * With Byzantine failures there are several searches. Each has a repertoire, which says how forged
 * messages are made, and builds menus from it: the messages that can be forged in each round. A
 * `required` search with `whole` sources forges from the messages of correct processes. Once it has
 * passed, their one-edit variants are listed, and `edits` searches try each kind. An `attack`
 * search can refute the algorithm, but adds nothing to a proof.
 */

import { allPropose } from '../../../../model/failures/omissions.js';
import type { Work } from '../../../../support/work.js';
import { describe, ThrownByAlgorithm } from '../../algorithm/describe.js';
import { counterexample } from '../../algorithm/property.js';
import type { Unfit } from '../../engine/adversary/unfit.js';
import type { SearchedTables } from '../../engine/plain-runs/cross-check.js';
import type { SearchExtent } from '../../engine/search/extent.js';
import { EditList } from '../../engine/search/forgeries/edit-list.js';
import type { Menus } from '../../engine/search/forgeries/menus.js';
import { damagedMessages } from '../../engine/search/forgeries/scope.js';
import { FullSearch, tableContext, unlessUnfit } from '../../engine/search/full-search.js';
import type { SearchFinding } from '../../engine/search/products/product-search.js';
import { hasInvariant } from '../../engine/search/products/property-checker.js';
import { HistoryTables } from '../../engine/search/tables/history-tables.js';
import { StateTables } from '../../engine/search/tables/state-tables.js';
import type { StepTables, TableContext } from '../../engine/search/tables/step-tables.js';
import { SymmetricTables } from '../../engine/search/tables/symmetric-tables.js';
import type { DeadFields } from '../../engine/search/values/dead-fields.js';
import { costsOf, exampleOf, forgeryFindings } from './forgery-findings.js';
import { areHistoriesWasteful, PruningAdvisor, wouldHistoriesPay } from './shortcuts.js';
import type { MergedStage, StageFindings, StageResult } from './stage.js';
import type { StageSubject } from './subject.js';
import { violatedInSearch } from './subject.js';

/** The share of a search's limit that listing the edits of its messages may take in addition. */
const SHARE_FOR_LISTING = 0.5;

type SearchEnd = SearchFinding | undefined | 'limit';

/** A search that compares states, and that is waiting while a shortcut is tried. */
interface PausedSearch {
  readonly search: FullSearch;
  readonly work: Work<SearchEnd>;
  readonly advisor: PruningAdvisor;
  /** The meter's limit, which a search changes while it retraces an execution. */
  limit: number;
}

/** What a search that passed leaves for the later stages. */
export interface PassedSearch extends SearchedTables {
  readonly menus: readonly Menus[];
  readonly deadFields?: DeadFields | undefined;
}

/** Runs the `merged` stages for one problem, which share their steps and one work meter. */
export class MergedSearches {
  /** The last search that passed and could be part of a proof. */
  passed: PassedSearch | undefined;
  /** The variants of correct messages with one edit, once a search without edits has passed. */
  edits: EditList | undefined;
  readonly #context: TableContext;
  readonly #states: StateTables;
  /** The messages sent in a real execution, which is a lower bound on the worst case. */
  readonly #knownMessages: number;
  #paused: PausedSearch | undefined;
  #histories: HistoryTables | undefined;

  constructor(readonly subject: StageSubject) {
    const { simulator, problem } = subject;
    this.#context = tableContext(simulator, Number.POSITIVE_INFINITY);
    this.#states = new StateTables(this.#context, { keepsLast: hasInvariant(problem) });
    const trial = simulator.observe(allPropose(simulator.model.n, 1));
    this.#knownMessages = trial.kind === 'ran' ? simulator.sent.most || simulator.sent.latest : 0;
  }

  /** @throws AlgorithmFaultError */
  *run(stage: MergedStage): Work<StageResult> {
    const { meter } = this.#context;
    meter.limit = stage.limits.work;
    const result = yield* unlessUnfit(this.#search(stage));
    if (result.kind !== 'unfit') this.#paused = undefined;
    return { ...result, work: meter.spent };
  }

  *#search(stage: MergedStage): Work<StageResult> {
    if (stage.tables === 'states') return yield* this.#byStates(stage);
    if (stage.tables === 'histories') return yield* this.#byHistories(stage);
    if (stage.tables === 'pruned') return yield* this.#pruned(stage);
    const tables = new SymmetricTables(this.#context);
    const search = this.#newSearch(tables, stage);
    return yield* this.#resultOf(stage, search, yield* search.run(), { recorded: tables.each });
  }

  *#byStates(stage: MergedStage): Work<StageResult> {
    const tables = this.#states;
    const { pausesFor = [] } = stage;
    const current = this.#paused ?? this.#startByStates(stage);
    const { search, work, advisor } = current;
    this.#paused = undefined;
    tables.meter.limit = current.limit;
    for (let step = work.next(); ; step = work.next()) {
      if (step.done) return yield* this.#resultOf(stage, search, step.value, { recorded: tables });
      yield step.value;
      const prefersHistories = pausesFor.includes('histories') && wouldHistoriesPay(tables);
      const mayPrune = !prefersHistories && pausesFor.includes('pruned') && advisor.isDue(search);
      if (!prefersHistories && !(mayPrune && (yield* advisor.wouldPay(search)))) continue;
      this.#paused = { ...current, limit: tables.meter.limit };
      return prefersHistories
        ? { kind: 'unfit', reason: 'nearly all states are different', suggests: 'histories' }
        : { kind: 'unfit', reason: 'many states differ only in unused fields', suggests: 'pruned' };
    }
  }

  #startByStates(stage: MergedStage): PausedSearch {
    const search = this.#newSearch(this.#states, stage);
    const advisor = new PruningAdvisor(this.#states, this.subject.simulator);
    return { search, work: search.run(), advisor, limit: stage.limits.work };
  }

  *#byHistories(stage: MergedStage): Work<StageResult> {
    const tables = this.#histories ?? new HistoryTables(this.#context);
    const search = this.#newSearch(tables, stage);
    const end = yield* runUntil(
      search.run(),
      () => !stage.isForced && areHistoriesWasteful(tables, search),
    );
    // The next search with other forgeries needs many of the same histories.
    this.#histories = end === undefined ? tables : undefined;
    const { spent, limit } = tables.meter;
    // Histories ran out of space, but some lead to equal states, and there is work left to spend.
    const statesMayFit = end === 'limit' && tables.sample.repeats > 0 && spent < limit;
    if (end === 'abandoned' || statesMayFit)
      return { kind: 'unfit', reason: 'many histories lead to the same state' };
    return yield* this.#resultOf(stage, search, end, { recorded: tables });
  }

  /**
   * Searches without the fields that seem dead. Proxies detect a read of such a field (a miss),
   * which invalidates the search. So does `structuredClone`, which exposes the proxies.
   */
  *#pruned(stage: MergedStage): Work<StageResult> {
    // What has been learnt about the fields stays with the paused search.
    this.#paused ??= this.#startByStates(stage);
    const { deadFields } = this.#paused.advisor;
    // To save restarts, a field that any process reads now counts as live in all of them.
    deadFields.isCautious = true;
    const [{ misses }, { passed }] = [deadFields, this];
    const isInvalidated = (): boolean => deadFields.misses > misses || deadFields.isExposed;
    const tables = new StateTables(this.#context, { deadFields });
    const search = this.#newSearch(tables, stage);
    const guarded = <T>(work: Work<T>) =>
      deadFields.guarding(unlessUnfit(runUntil(work, isInvalidated)));
    const end = yield* guarded(search.run());
    const endedNormally =
      end !== 'abandoned' && !isInvalidated() && !(typeof end === 'object' && 'kind' in end);
    const result = endedNormally
      ? yield* guarded(
          this.#resultOf(stage, search, end as SearchEnd, { recorded: tables, deadFields }),
        )
      : (end as Unfit | 'abandoned');
    if (!isInvalidated() && result !== 'abandoned') return result;
    this.passed = passed;
    return deadFields.isExposed
      ? { kind: 'unfit', reason: 'it calls structuredClone' }
      : { kind: 'unfit', reason: 'a field that seemed unused was read', suggests: 'pruned' };
  }

  #newSearch(tables: StepTables, { limits, forgeries }: MergedStage): FullSearch {
    const damaged = forgeries?.isDamaged && { damaged: damagedMessages(this.edits!.searched) };
    const edits = forgeries?.batch && this.edits!.repertoireFor(forgeries.batch);
    const search = new FullSearch(tables, {
      problem: this.subject.problem,
      maxStates: limits.states,
      ...(forgeries && { repertoire: { ...forgeries, ...damaged, ...edits } }),
    });
    // The edits refer to messages that an earlier search saw, so this one must know them too.
    for (const { space, round } of edits ? this.edits!.searched : [])
      search.main.options.space.copySent(space, round);
    return search;
  }

  *#resultOf(
    stage: MergedStage,
    search: FullSearch,
    end: SearchEnd,
    kept: Pick<PassedSearch, 'recorded' | 'deadFields'>,
  ): Work<StageResult> {
    const { simulator } = this.subject;
    const { menus, statistics } = search.main;
    const extent = { kind: 'merged', ...search.extent } as const;
    if (end === 'limit')
      return { kind: 'limit', extent: { ...extent, stop: search.stop }, menus: costsOf(menus, []) };
    if (end) {
      const found = end.misbehaviour ? end : yield* search.withFewestFailures(end);
      const result = confirmInRealRun(this.subject, stage, found, extent);
      // A conditional proof quotes a failure on a longer message to justify its assumption.
      const illustratesAssumption = stage.forgeries?.batch?.kind === 'longer';
      return { ...result, ...(illustratesAssumption && exampleOf(this.subject, result)) };
    }
    if (stage.role === 'attack') return { kind: 'passed', extent };
    const mostMessages = yield* search.mostMessages(this.#knownMessages);
    if (stage.role !== 'edits') this.passed = { ...kept, tables: search.tables, menus };
    const isForged = simulator.model.f > 0 && menus.length > 0;
    return {
      kind: 'passed',
      extent: { ...extent, mostMessages },
      lastDecisions: statistics.lastDecisions,
      ...(isForged && forgeryFindings(this.subject, menus, stage)),
      ...(isForged && (yield* this.#listEdits(menus, stage))),
    };
  }

  *#listEdits(
    menus: readonly Menus[],
    { role, forgeries, limits }: MergedStage,
  ): Work<StageFindings> {
    if (role !== 'required' || forgeries?.sources !== 'whole') return {};
    this.edits = new EditList(menus);
    yield* this.edits.fill(SHARE_FOR_LISTING * limits.work);
    return { edits: this.edits.counts };
  }
}

/**
 * A finding counts only if a real run has it too. Hiding the senders or taking a shortcut can make
 * a sound algorithm fail, so only a search that compares states gets to report a misbehaviour.
 */
function confirmInRealRun(
  { simulator, problem }: StageSubject,
  { tables, forgeries }: MergedStage,
  { execution, misbehaviour }: SearchFinding,
  extent: SearchExtent,
): StageResult {
  const unfit = misbehaviour && ({ kind: 'unfit', reason: describe(misbehaviour) } as const);
  if (unfit && tables !== 'states') return unfit;
  const trial = simulator.run(execution);
  if (trial.kind === 'faulty') return trial;
  const found = !unfit && counterexample(trial, problem);
  if (found) return violatedInSearch(simulator, found, extent);
  // Without forgeries, running the executions one by one can still give a proof.
  if (unfit && !(forgeries && misbehaviour instanceof ThrownByAlgorithm)) return unfit;
  const finding = unfit ? 'an exception' : 'a violation';
  const reason = `the merged search found ${finding} that does not occur in a real run`;
  if (tables === 'pruned') return { kind: 'unfit', reason };
  return {
    kind: 'faulty',
    fault: { code: 'algorithm.not-comparable', reason, needsPlainRuns: true },
  };
}

function* runUntil<T>(work: Work<T>, shouldStop: () => boolean): Work<T | 'abandoned'> {
  while (!shouldStop()) {
    const step = work.next();
    if (step.done) return step.value;
    yield step.value;
  }
  return 'abandoned';
}
