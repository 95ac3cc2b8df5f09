/*
 * The searches that lead to a verdict about Byzantine processes, from cheap to expensive. Any
 * forged message gives a real counterexample, but a proof only covers the messages that its search
 * has tried. So each search that passes widens the scope, and the last one is reported.
 */

import type { Model } from '../../kernel/model/model.js';
import type { ForgingRules } from '../adversary/rules.js';
import type { ThrownFault } from '../algorithm/fault.js';
import { SECOND_OF_WORK } from '../runtime/work-meter.js';
import type { SearchLimits } from '../search/extent.js';
import { OWN_MESSAGES } from '../search/forgeries/repertoire.js';
import type { MergedStage, SearchRole } from '../stages/stage.js';
import type { StagePolicy } from './question.js';
import { isFinding } from './question.js';

type Search = Omit<MergedStage, 'tables'>;
type Forgeries = NonNullable<MergedStage['forgeries']>;

/** Shares of the limit: up to which mixtures are added, and for a search that can only refute. */
const SHARE = { mixtures: 0.25, attack: 0.5 };

/** A search without a limit takes its shares from this much work. */
const MAX_SHARED = 80 * SECOND_OF_WORK;

const WHOLE_MESSAGES: Forgeries = { sources: 'whole', mostGrowth: 1 };

/** An adversary that only replayed whole messages could not sign for its own processes. */
const SIGNED_MESSAGES: Forgeries = { sources: 'whole', mostGrowth: Number.POSITIVE_INFINITY };

/**
 * Searches with the messages that the model's `forge` selects.
 * @param run the policy for one search, which chooses its tables
 */
export function* withForgeries(
  { f, rounds }: Model,
  { forge, isSigned }: ForgingRules,
  limits: SearchLimits,
  run: (search: Search) => StagePolicy,
): StagePolicy {
  const share = (purpose: keyof typeof SHARE) => SHARE[purpose] * Math.min(limits.work, MAX_SHARED);
  let leftOut: ThrownFault | undefined;
  let widest = isSigned ? SIGNED_MESSAGES : WHOLE_MESSAGES;
  if (forge === 'own' || f === 0 || rounds === 0) return yield* search('required', OWN_MESSAGES);
  const result = yield* isSigned ? signed() : unsigned();
  if (result.kind !== 'passed' || forge !== 'malformed') return result;
  return yield* search('required', { ...widest, isDamaged: true });

  function* unsigned(): StagePolicy {
    const whole = yield* tolerating('required', WHOLE_MESSAGES, limits.work);
    const spent = whole.work ?? 0;
    if (whole.kind === 'limit' && whole.menus?.exceedOwn) {
      // A bug that an equivocation exposes should be found even if a proof is out of reach.
      const own = yield* search('attack', OWN_MESSAGES, spent + share('attack'));
      return isFinding(own) ? own : whole;
    }
    const mixtures = { ...WHOLE_MESSAGES, mostGrowth: share('mixtures') / spent };
    if (whole.kind !== 'passed' || whole.menus!.leastGrowth > mixtures.mostGrowth) return whole;
    const mixed = yield* tolerating('optional', mixtures, share('mixtures'));
    if (mixed.kind === 'passed') widest = mixtures;
    return mixed.kind === 'limit' ? whole : mixed;
  }

  function* signed(): StagePolicy {
    const sparse = { ...SIGNED_MESSAGES, isSparse: true, skipsExceptions: true };
    const attack = f > 1 ? yield* search('attack', sparse, share('attack')) : undefined;
    if (attack && isFinding(attack)) return attack;
    return yield* tolerating('required', SIGNED_MESSAGES, limits.work);
  }

  /** Leaves out the executions with an exception, unless a process's own messages can cause one. */
  function* tolerating(role: SearchRole, forgeries: Forgeries, work: number): StagePolicy {
    if (!leftOut) {
      const strict = yield* search(role, forgeries, work);
      const fault = strict.kind === 'faulty' ? strict.fault : undefined;
      if (fault?.code !== 'algorithm.threw' || forge === 'malformed') return strict;
      const own = yield* search('attack', OWN_MESSAGES, work);
      if (own.kind !== 'passed') return own;
      leftOut = fault;
    }
    const skipping = { ...forgeries, skipsExceptions: true };
    return yield* run({
      kind: 'merged',
      role,
      limits: { ...limits, work },
      forgeries: skipping,
      leftOut,
    });
  }

  function search(role: SearchRole, forgeries: Forgeries, work = limits.work): StagePolicy {
    return run({ kind: 'merged', role, limits: { ...limits, work }, forgeries });
  }
}
