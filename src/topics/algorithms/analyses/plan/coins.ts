import type { Work } from '../../../../support/work.js';
import type { Reachability } from '../../algorithm/algorithm.js';
import { COINS, checkedCoin } from '../../algorithm/coin.js';
import type { Unjudged } from '../../algorithm/fault.js';
import { faultWithCoin } from '../../algorithm/fault.js';
import type { SearchOutline } from '../../algorithm/plan-progress.js';
import type { Simulator } from '../../engine/runtime/simulator/simulator.js';
import { followPlan } from './follow-plan.js';
import type { PlanQuestion } from './question.js';
import type { Judgement, NotFound, Proven, TooSlow } from './refutation.js';

/**
 * Tests a randomised algorithm by following the plan (`follow-plan.ts`) for a few fixed values of
 * its common coin. Passing with a few values is never a proof.
 */
export function* withEachCoin(
  given: Simulator,
  { request, model, limits, onStage }: PlanQuestion,
): Work<Judgement | TooSlow | Unjudged> {
  const coins = request.coin === undefined ? COINS : [checkedCoin(request.coin)];
  const shared = { ...limits, work: limits.work / coins.length };
  const all: NotFound[] = [];
  let sometimes: readonly Reachability[] | undefined;
  let passed: readonly SearchOutline[] = [];
  for (const coin of coins) {
    const earlier = passed;
    const found = yield* followPlan(given, {
      request: { ...request, coin },
      model,
      limits: shared,
      onStage: (progress) => {
        passed = [...earlier, ...progress.passed.map((stage) => ({ ...stage, coin }))];
        onStage?.({ current: { ...progress.current, coin }, passed });
      },
    });
    if (found.kind === 'refuted') return { ...found, coin };
    if (found.kind === 'faulty') return faultWithCoin(found, coin);
    if (found.kind === 'too-slow') return found;
    all.push(found.kind === 'proven' ? unproven(found) : found);
    sometimes = found.sometimes && withCoinReached(sometimes, found.sometimes, coin);
  }
  const { isComplete = false, ...last } = all.findLast((it) => !it.isComplete) ?? all.at(-1)!;
  return { ...last, ...(sometimes && { sometimes }), coins, isCompleteForCoins: isComplete };
}

function unproven(proven: Proven): NotFound {
  const { coverage, lastDecisions: _, plainRuns: _runs, ...judged } = proven;
  return { ...judged, kind: 'not-found', looked: coverage, isComplete: true };
}

/** Adds the results for one more coin. A finite set of coins never shows unreachability. */
function withCoinReached(
  before: readonly Reachability[] | undefined,
  now: readonly Reachability[],
  coin: number,
): readonly Reachability[] {
  return now.map((it, i) => {
    if (before?.[i]?.status === 'reached') return before[i];
    return it.status === 'reached' ? { ...it, coin } : { ...it, status: 'not-seen' };
  });
}
