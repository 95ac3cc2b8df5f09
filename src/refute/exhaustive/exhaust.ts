import type { Execution } from '../../kernel/model/execution.js';
import { isByzantine } from '../../lower-bound/failures/adversary.js';
import { LimitReached, type Work } from '../../work.js';
import { describe } from '../algorithm/describe.js';
import { NoAnswer } from '../algorithm/fault.js';
import type { Problem } from '../algorithm/property.js';
import { ProductSearch } from '../byzantine/product-search.js';
import { Behaviour } from '../merging/behaviour.js';
import { Histories } from '../merging/histories.js';
import { Opaque } from '../merging/kind.js';
import { Lockstep } from '../merging/lockstep.js';
import { hasCustomProperty, type Judge, judgeOf } from '../merging/tally.js';
import type { Simulator } from '../simulator/simulator.js';
import { MergedSearch } from './merged-search.js';

/** How much a merged search has covered. */
export interface MergedExtent {
  readonly states: number;
  readonly transitions: number;
  /** Whether the algorithm ignores process numbers, so that processes were treated as symmetric. */
  readonly isAnonymous: boolean;
  /** The maximum number of messages sent in any execution, if the search is complete. */
  readonly mostMessages?: number | undefined;
}

/**
 * The result of a merged search. `unfit` means that the executions cannot be merged, for `reason`,
 * so there is no verdict.
 */
export type Exhausted =
  | { readonly kind: 'broken'; readonly execution: Execution; readonly extent: MergedExtent }
  | {
      readonly kind: 'through';
      readonly extent: MergedExtent;
      /** The latest decision round of a correct process, for each number of faulty processes. */
      readonly lastDecisions: readonly number[];
    }
  | { readonly kind: 'limit'; readonly extent: MergedExtent }
  | { readonly kind: 'unfit'; readonly reason: string };

/**
 * Comparing states is pointless once this many parts have been read and nearly all states are new.
 */
const IN_VAIN = { parts: 50_000, shareOfNew: 0.9 };

/** Histories are abandoned if many lead to one state, or if combining them dominates the time. */
const MOST_REPEATS = 8;
const MOST_STATES_PER_HISTORY = 100;

/** Searches all executions of a model by merging them, up to `limit` states. */
export function exhausting(simulator: Simulator, problem: Problem, limit: number): Work<Exhausted> {
  const { algorithm, model, recorder } = simulator;
  return unlessUnfit(simulator, function* () {
    if (isByzantine(model))
      return yield* conclusionOf(new ProductSearch(tablesFor(judgeOf(problem)), problem, limit));
    if (hasCustomProperty(problem)) return yield* searchApart();
    try {
      return yield* searchAlike();
    } catch (error) {
      // The failure may be caused by hiding process numbers from the algorithm.
      if (error instanceof NoAnswer) throw error;
      return yield* searchApart();
    }
  });

  function tablesFor({ visit }: Judge): Behaviour {
    return new Behaviour(algorithm, model, false, recorder, { keepsLast: visit !== undefined });
  }

  function searchAlike(): Work<Exhausted> {
    const each = new Behaviour(algorithm, model, true, recorder, { keepsNumbers: true });
    return conclusionOf(new MergedSearch(new Lockstep(each), judgeOf(problem), limit));
  }

  function* searchApart(): Work<Exhausted> {
    const judge = judgeOf(problem);
    const behaviour = tablesFor(judge);
    const work = conclusionOf(new MergedSearch(behaviour, judge, limit));
    const mayReplay = judge.visit === undefined;
    return (
      (yield* until(work, () => mayReplay && isInVain(behaviour))) ??
      (yield* searchHistories(new Histories(behaviour), problem, limit)) ??
      (yield* work)
    );
  }
}

/** Runs a merged search, unless it turns out that the algorithm's executions cannot be merged. */
export function* unlessUnfit(
  { effects }: Simulator,
  search: () => Work<Exhausted>,
): Work<Exhausted> {
  if (effects.changes) return { kind: 'unfit', reason: `it changes ${effects.changes}` };
  try {
    return yield* search();
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    const reason = error instanceof Opaque ? `a state holds ${error.message}` : describe(error);
    return { kind: 'unfit', reason };
  }
}

function isInVain({ values, shareOfNew }: Behaviour): boolean {
  return values.partsRead > IN_VAIN.parts && shareOfNew > IN_VAIN.shareOfNew;
}

/** Returns undefined if a search that compares states may do better, or must diagnose a fault. */
function* searchHistories(
  histories: Histories,
  problem: Problem,
  limit: number,
): Work<Exhausted | undefined> {
  const search = new MergedSearch(histories, judgeOf(problem), limit);
  const { sample } = histories;
  const isWasteful = () =>
    sample.repeats > MOST_REPEATS || search.states > MOST_STATES_PER_HISTORY * histories.size;
  try {
    const end = yield* until(conclusionOf(search), isWasteful);
    return end?.kind === 'limit' && sample.repeats > 0 ? undefined : end;
  } catch (error) {
    if (error instanceof NoAnswer) throw error;
    return undefined;
  }
}

/** Runs a search to its end, or to its limit. */
export function* conclusionOf(search: MergedSearch | ProductSearch): Work<Exhausted> {
  const { isAnonymous } = search.tables;
  const extent = () => ({ states: search.states, transitions: search.transitions, isAnonymous });
  try {
    const execution = yield* search.run();
    if (execution !== undefined) return { kind: 'broken', execution, extent: extent() };
  } catch (error) {
    if (error instanceof LimitReached) return { kind: 'limit', extent: extent() };
    throw error;
  }
  const { lastDecisions, mostMessages } = search;
  return { kind: 'through', extent: { ...extent(), mostMessages }, lastDecisions };
}

/** Returns undefined if the work was paused. It can be resumed. */
function* until<T>(work: Work<T>, isToPause: () => boolean): Work<T | undefined> {
  while (!isToPause()) {
    const step = work.next();
    if (step.done) return step.value;
    yield step.value;
  }
  return undefined;
}
