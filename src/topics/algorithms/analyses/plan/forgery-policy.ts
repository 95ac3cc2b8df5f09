/*
 * The searches for a verdict about Byzantine processes, by distance from a correct message:
 *
 *   1. whole messages or, if they are out of reach, each process's own;
 *   2. one edited message per execution (`edit-policy.ts`);
 *   3. all mixtures, where they are affordable;
 *   4. random attacks with several edits, which `exhaustive-policy.ts` adds.
 *
 * `engine/search/forgeries/repertoire.ts` defines these kinds of message.
 *
 * Any forged message gives a real counterexample. `forgery-verdict.ts` says what a proof covers.
 */

import type { Model } from '../../../../kernel/model/model.js';
import type { ThrownFault } from '../../algorithm/fault.js';
import type { ForgingRules } from '../../engine/adversary/rules.js';
import { SECOND_OF_WORK } from '../../engine/runtime/work-meter.js';
import type { SearchLimits } from '../../engine/search/extent.js';
import type { EditBatch, EditCounts } from '../../engine/search/forgeries/edit-list.js';
import { OWN_MESSAGES } from '../../engine/search/forgeries/repertoire.js';
import type { MergedStage, SearchRole, StageForgeries, StageResult } from '../stages/stage.js';
import { searchEdits } from './edit-policy.js';
import type { StagePolicy } from './question.js';
import { isFinding } from './question.js';

type Search = Omit<MergedStage, 'tables'>;

/** Shares of the limit: for all mixtures, and for a sample of the edits' contexts. */
const SHARE = { mixtures: 0.25, sample: 0.1 };

/** A search without a limit takes its shares from this much work. */
const MAX_SHARED = 80 * SECOND_OF_WORK;

const WHOLE_MESSAGES: StageForgeries = { sources: 'whole', maxGrowth: 1 };

/**
 * Searches with the messages that the model's `forge` selects. Each of the steps 1 to 3 above has
 * its own allowance of work.
 * @param run the policy for one search, which chooses its tables
 */
export function* withForgeries(
  { f, rounds }: Model,
  { forge, isSigned }: ForgingRules,
  limits: SearchLimits,
  run: (search: Search) => StagePolicy,
): StagePolicy {
  const shared = Math.min(limits.work, MAX_SHARED);
  let [spent, tracksSignatures] = [0, false];
  let leftOut: ThrownFault | undefined;
  if (forge === 'own' || f === 0 || rounds === 0)
    return yield* search('required', OWN_MESSAGES, limits.work);
  const whole = yield* searchSkippingExceptions('required', WHOLE_MESSAGES, limits.work);
  if (whole.kind === 'limit' && whole.menus?.exceedOwn) {
    const own = yield* search('optional', OWN_MESSAGES, spent + limits.work);
    return own.kind === 'passed' || isFinding(own) ? own : whole;
  }
  if (whole.kind !== 'passed') return whole;
  const cost = spent;
  return (
    (yield* searchEdited(whole.edits!)) ??
    (yield* searchMixtures()) ??
    (yield* searchDamaged()) ??
    whole
  );

  function searchEdited(counts: EditCounts): StagePolicy<StageResult | undefined> {
    const budget = { full: limits.work, sample: SHARE.sample * shared };
    const end = spent + budget.full;
    // The samples have an allowance of their own, because they may follow a search that used it up.
    let sampleEnd: number | undefined;
    return searchEdits(counts, budget, forge === 'malformed', (batch) => {
      if (batch.sampleWork !== undefined) sampleEnd ??= spent + limits.work;
      return searchBatch(batch, sampleEnd ?? end);
    });
  }

  /** If an added item makes the algorithm throw, that message is ill-formed and out of scope. */
  function searchBatch(batch: EditBatch, end: number): StagePolicy {
    const forgeries = { ...WHOLE_MESSAGES, batch };
    return batch.kind === 'replaced' || forge === 'malformed'
      ? searchSkippingExceptions('edits', forgeries, end)
      : search('edits', { ...forgeries, skipsExceptions: true }, end);
  }

  function* searchMixtures(): StagePolicy<StageResult | undefined> {
    const work = SHARE.mixtures * shared;
    const maxGrowth = work / cost;
    if (isSigned ? maxGrowth <= 1 : whole.menus!.leastGrowth > maxGrowth) return undefined;
    const mixed = yield* searchSkippingExceptions(
      'optional',
      { sources: 'whole', maxGrowth },
      spent + work,
    );
    return isFinding(mixed) ? mixed : undefined;
  }

  /** Any number of damaged messages, but only those that come from a few correct ones. */
  function* searchDamaged(): StagePolicy<StageResult | undefined> {
    if (forge !== 'malformed') return undefined;
    const damaged = yield* search('attack', { ...WHOLE_MESSAGES, isDamaged: true }, spent + shared);
    return isFinding(damaged) ? damaged : undefined;
  }

  /** Leaves out the executions with an exception, unless a process's own messages can cause one. */
  function* searchSkippingExceptions(
    role: SearchRole,
    forgeries: StageForgeries,
    end: number,
  ): StagePolicy {
    if (!leftOut) {
      const strict = yield* search(role, forgeries, end);
      const fault = strict.kind === 'faulty' ? strict.fault : undefined;
      if (fault?.code !== 'algorithm.threw' || forge === 'malformed') return strict;
      const own = role === 'required' && (yield* search('attack', OWN_MESSAGES, end));
      if (own && own.kind !== 'passed') return own;
      leftOut = fault;
    }
    return yield* search(role, { ...forgeries, skipsExceptions: true }, end);
  }

  /** @param end the limit on the work of this search and all earlier ones together */
  function* search(role: SearchRole, asked: StageForgeries, end: number): StagePolicy {
    const forgeries = { ...asked, tracksSignatures };
    const example = asked.skipsExceptions && { leftOut };
    const result = yield* run({
      kind: 'merged',
      role,
      limits: { ...limits, work: end },
      forgeries,
      ...example,
    });
    spent = result.work ?? spent;
    if (result.kind !== 'unfit' || !isSigned || tracksSignatures) return result;
    // The quick check of relayed signatures may have raised a false alarm.
    tracksSignatures = true;
    return yield* search(role, asked, end);
  }
}
