/*
 * The part of the policy (`policy.ts`) that tries to cover all executions. Each `yield` runs a
 * stage and evaluates to its result. It prefers the search that merges equal states, whose tables
 * and shortcuts `../stages/merged.ts` describes. It falls back on running executions one by one,
 * and on random executions (draws).
 */

import type { Model } from '../../../../kernel/model/model.js';
import { adversaryOf } from '../../engine/adversary/adversaries.js';
import { affordableSample, SAMPLE_LIMITS } from '../../engine/adversary/executions/sample.js';
import { whyUnmerged } from '../../engine/runtime/side-effects.js';
import { SECOND_OF_WORK } from '../../engine/runtime/work-meter.js';
import type { SearchLimits } from '../../engine/search/extent.js';
import { DEFAULT_LIMITS, limitsFor } from '../../engine/search/extent.js';
import type {
  LoadedAlgorithm,
  MergedStage,
  OneByOneStage,
  Stage,
  StageResult,
} from '../stages/stage.js';
import { MAX_UNMERGED } from '../stages/subject.js';
import { withForgeries } from './forgery-policy.js';
import type { LoadedQuestion, StagePolicy } from './question.js';
import { isFinding } from './question.js';

/** Number of random executions to run first, so that a fault is reported with its execution. */
const FIRST_DRAWS = 200;

/** Under a limit on work alone, running executions one by one stops after this many. */
const MAX_BY_DEFAULT = 100_000;

/** The random executions that follow a search that could not finish, per second of its limit. */
const FALLBACK_DRAWS_PER_SECOND = 100;

/** The number of random attacks with several edits. */
const EDITED_DRAWS = 400;

/** The search without dead fields starts again at most this often. */
const MAX_RESTARTS = 16;

/** Covers all executions if that is possible. Otherwise a counterexample is still useful. */
export function* exhaustiveSearch(question: LoadedQuestion): StagePolicy {
  const { request, loaded } = question;
  const { method } = request;
  const limits = method?.kind === 'exhaustive' ? limitsFor(method.limit) : question.limits;
  const because = whyUnmerged(loaded.effects);
  const result = yield* because === undefined
    ? mergedIfPossible(question, limits)
    : withoutMerging(question, limits, because);
  return yield* afterAttacks(question, limits, result);
}

/**
 * Random executions look where a search could not: beyond its limit, or at forged messages that
 * differ from correct ones in several places.
 */
function* afterAttacks(
  { model, request: { method } }: LoadedQuestion,
  limits: SearchLimits,
  result: StageResult,
): StagePolicy {
  const isCutShort = result.kind === 'limit' && !method && result.extent?.kind === 'merged';
  const borrows = (adversaryOf(model).forging?.forge ?? 'own') !== 'own';
  const isOwnOnly = borrows && result.forgeries?.forge === 'own';
  const attacks = (limit: number, isEdited = false): Stage => {
    return { kind: 'random', role: 'attack', limit, seed: 1, ...(isEdited && { isEdited }) };
  };
  const stages: Stage[] = [];
  if (isCutShort || isOwnOnly) {
    const seconds = Math.min(limits.work, DEFAULT_LIMITS.work) / SECOND_OF_WORK;
    stages.push(
      attacks(Math.min(Math.ceil(FALLBACK_DRAWS_PER_SECOND * seconds), affordableSample(model))),
    );
  } else if (result.kind === 'unfit') stages.push(attacks(Math.min(limits.states, 1000)));
  const hasEdits = Object.values(result.edits?.byKind ?? {}).some((count) => count > 0);
  if (hasEdits || (stages.length > 0 && borrows))
    stages.push(attacks(Math.min(EDITED_DRAWS, affordableSample(model)), true));
  for (const stage of stages) {
    const drawn = yield stage;
    if (isFinding(drawn)) return drawn;
  }
  return result;
}

function* mergedIfPossible(question: LoadedQuestion, limits: SearchLimits): StagePolicy {
  const drawn = yield firstDraws(question);
  if (drawn.kind === 'faulty') return drawn;
  // Once a counterexample is known, the search can only find a simpler one.
  const work = drawn.kind === 'violated' ? Math.min(limits.work, SECOND_OF_WORK) : limits.work;
  const merged = yield* mergedSearch(question.model, question.loaded, { ...limits, work });
  if (isFinding(merged)) return merged;
  if (drawn.kind === 'violated') return drawn;
  return merged.kind === 'unfit' ? yield eachStage(limits, merged.reason) : merged;
}

/** If there are no more executions than draws, each of them is run once instead. */
function firstDraws({ model, loaded: { executions } }: LoadedQuestion): Stage {
  const limit = Math.min(FIRST_DRAWS, affordableSample(model));
  return executions !== undefined && executions <= limit
    ? { kind: 'each', role: 'attack', limit, because: 'there are few executions' }
    : { kind: 'random', role: 'attack', limit, seed: FIRST_DRAWS, comparesViews: true };
}

/** The search is always the same, but it runs on the tables that merge the most. */
export function* mergedSearch(
  model: Model,
  loaded: LoadedAlgorithm,
  limits: SearchLimits,
): StagePolicy {
  const { forging } = adversaryOf(model);
  if (forging)
    return yield* withForgeries(model, forging, limits, (it) => searchByStates(loaded, it));
  const search = { kind: 'merged', role: 'required', limits } as const;
  const symmetric = loaded.isSymmetric ? yield { ...search, tables: 'symmetric' } : undefined;
  if (symmetric && symmetric.kind !== 'unfit') return symmetric;
  return yield* searchByStates(loaded, search);
}

/** The search pauses while a shortcut is tried, and goes on if the shortcut has no result. */
function* searchByStates(
  loaded: LoadedAlgorithm,
  search: Omit<MergedStage, 'tables'>,
): StagePolicy {
  let pausesFor = loaded.shortcuts;
  for (;;) {
    const result = yield { ...search, tables: 'states', pausesFor };
    const tables = result.kind === 'unfit' && result.suggests;
    if (!tables) return result;
    pausesFor = pausesFor.filter((it) => it !== tables);
    for (let restarts = 0; restarts <= MAX_RESTARTS; restarts++) {
      const quick: StageResult = yield { ...search, tables };
      if (quick.kind !== 'unfit') return quick;
      if (quick.suggests !== tables) break;
    }
  }
}

/** Runs each execution if there are few enough. If there are many, likely ones come first. */
function* withoutMerging(
  question: LoadedQuestion,
  limits: SearchLimits,
  because: string,
): StagePolicy {
  const each = eachStage(limits, because);
  const { executions = Number.POSITIVE_INFINITY } = question.loaded;
  const isTooLarge = executions > (Number.isFinite(each.limit) ? each.limit : MAX_UNMERGED);
  if (isTooLarge || executions > 2 * SAMPLE_LIMITS.executions) {
    const limit = Math.min(each.limit, affordableSample(question.model));
    const suggested = yield { ...each, kind: 'suggested', limit };
    if (isTooLarge || isFinding(suggested)) return suggested;
  }
  return yield each;
}

function eachStage({ work, states }: SearchLimits, because: string): OneByOneStage {
  const isDefault = Number.isFinite(work) && !Number.isFinite(states);
  return { kind: 'each', role: 'required', limit: isDefault ? MAX_BY_DEFAULT : states, because };
}
