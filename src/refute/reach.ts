import type { Work } from '../work.js';
import type { Reachability } from './algorithm/algorithm.js';
import { NoAnswer } from './algorithm/fault.js';
import { CONSENSUS } from './algorithm/property.js';
import { shrink } from './counterexample/shrink.js';
import { sampledExecutions } from './executions/sample.js';
import { judgeAll } from './exhaustive/judge-all.js';
import type { Judgement } from './refutation.js';
import { searching } from './search/search.js';
import { checksOf, propertyOfCheck } from './simulator/invariant.js';
import type { Simulator } from './simulator/simulator.js';

/** Search limits: first this many random executions, then up to this many merged states. */
export interface Effort {
  readonly random: number;
  readonly seed: number;
  readonly states?: number;
}

/**
 * Searches for an execution that reaches each of the algorithm's `sometimes` checks.
 * @throws NoAnswer
 */
export function* reachAll(
  simulator: Simulator,
  { random, seed, states }: Effort,
): Work<readonly Reachability[]> {
  const all: Reachability[] = [];
  for (const check of checksOf(simulator.algorithm).filter(({ kind }) => kind === 'sometimes')) {
    const { name } = check;
    const never = { ...CONSENSUS, properties: [propertyOfCheck(check, simulator)] };
    const some = sampledExecutions(simulator, seed);
    const drawn = yield* searching(simulator, some, never, random);
    const result =
      drawn.kind === 'limit' && states !== undefined
        ? yield* judgeAll(simulator, never, states)
        : drawn;
    if (result.kind === 'faulty') throw new NoAnswer(result.fault);
    if (result.kind === 'found') {
      const { execution } = shrink(simulator, never, result.counterexample, 200).counterexample;
      all.push({ name, status: 'reached', execution });
    } else all.push({ name, status: result.kind === 'through' ? 'never' : 'not-seen' });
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
