import type { Work } from '../../work.js';
import { sampledExecutions } from '../adversary/adversaries.js';
import type { Reachability } from '../algorithm/algorithm.js';
import { NoAnswer } from '../algorithm/fault.js';
import { CONSENSUS } from '../algorithm/property.js';
import { shrink } from '../counterexample/shrink.js';
import { checksOf, propertyOfCheck } from '../runtime/simulator/invariant.js';
import type { Simulator } from '../runtime/simulator/simulator.js';
import { judgeAll } from '../stages/judge-all.js';
import { searching } from '../stages/one-by-one.js';
import type { Stage } from './policy.js';
import type { Judgement } from './refutation.js';

/** The random executions that are tried for a `sometimes` before an exhaustive search. */
const FIRST_DRAWS = { limit: 500, seed: 1 };

/**
 * Searches for an execution that reaches each of the algorithm's `sometimes` checks, with the same
 * limits as the plan has for a counterexample.
 * @throws NoAnswer
 */
export function* reachAll(
  simulator: Simulator,
  plan: readonly Stage[],
): Work<readonly Reachability[]> {
  const { limit: random, seed } = plan.find((it) => it.kind === 'random') ?? FIRST_DRAWS;
  const limits = plan.find((it) => it.kind === 'exhaustive')?.limits;
  const all: Reachability[] = [];
  for (const check of checksOf(simulator.algorithm).filter(({ kind }) => kind === 'sometimes')) {
    const { name } = check;
    const never = { ...CONSENSUS, properties: [propertyOfCheck(check, simulator)] };
    const some = sampledExecutions(simulator, seed);
    const drawn = yield* searching(simulator, some, never, random);
    const result =
      drawn.kind === 'limit' && limits !== undefined
        ? yield* judgeAll(simulator, never, limits)
        : drawn;
    if (result.kind === 'faulty') throw new NoAnswer(result.fault);
    if (result.kind === 'found') {
      const { execution } = shrink(simulator, never, result.counterexample, 200).counterexample;
      all.push({ name, status: 'reached', execution });
    } else all.push({ name, status: result.kind === 'passed' ? 'never' : 'not-seen' });
  }
  return all;
}

/** Adds the results for one more coin. A finite set of coins never shows unreachability. */
export function withCoinReached(
  before: readonly Reachability[] | undefined,
  now: readonly Reachability[],
  coin: number,
): readonly Reachability[] {
  return now.map((it, i) => {
    if (before?.[i]?.status === 'reached') return before[i];
    return it.status === 'reached' ? { ...it, coin } : { ...it, status: 'not-seen' };
  });
}

/** The `sometimes` checks that no known execution reaches. */
export function unreached({ sometimes = [] }: Judgement): readonly Reachability[] {
  return sometimes.filter(({ status }) => status !== 'reached');
}
