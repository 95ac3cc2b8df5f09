import type { Model } from '../../kernel/model/model.js';
import type {
  Delivery,
  FailedSoFar,
  FailureModel,
  RoundOutcome,
} from '../../model/failures/failure-kind.js';
import { sizeOf, subsetsOf } from '../../support/collections/bits.js';
import { LimitReached } from '../../support/work.js';

/**
 * Caches what can happen in a round, given the bit sets of the processes that are already faulty
 * and of those that have stopped. A `Delivery` says whom each process hears in the round, and a
 * `RoundOutcome` describes many deliveries at once.
 */
export class Deliveries {
  readonly #outcomes = new Map<number, readonly RoundOutcome[]>();
  readonly #deliveries = new Map<number, readonly Delivery[]>();

  constructor(
    readonly model: Model,
    readonly failures: FailureModel,
    readonly limit = Number.POSITIVE_INFINITY,
  ) {}

  /** The possible deliveries in compact form. */
  ways(faulty: number, stopped: number, isLast: boolean): readonly RoundOutcome[] {
    const { n, f } = this.model;
    const situation = { n, f, faulty, stopped, isLast };
    return cached(this.#outcomes, situation, () => this.failures.ways(situation));
  }

  /**
   * Lists the possible deliveries one by one.
   * @throws LimitReached if there are too many, since each leads to a distinct state
   */
  each(faulty: number, stopped: number, isLast: boolean): readonly Delivery[] {
    const { n, f } = this.model;
    return cached(this.#deliveries, { n, f, faulty, stopped, isLast }, () => {
      const ways = this.ways(faulty, stopped, isLast);
      if (ways.reduce((sum, it) => sum + deliveryCount(it), 0) > this.limit)
        throw new LimitReached();
      return ways.flatMap(deliveriesOf);
    });
  }
}

/** Caches a value per failure state, which is encoded as a number that is unique within a model. */
function cached<T>(
  known: Map<number, T>,
  { n, faulty, stopped, isLast }: FailedSoFar,
  make: () => T,
): T {
  const key = (faulty * 2 ** n + stopped) * 2 + (isLast ? 1 : 0);
  const before = known.get(key);
  if (before !== undefined) return before;
  const made = make();
  known.set(key, made);
  return made;
}

/** The number of deliveries in this set of outcomes. */
export function deliveryCount({ may }: RoundOutcome): number {
  return may.reduce((product, some) => product * 2 ** sizeOf(some), 1);
}

function deliveriesOf({ faulty, must, may }: RoundOutcome): readonly Delivery[] {
  let ways: readonly (readonly number[])[] = [[]];
  for (const [p, some] of may.entries()) {
    const sets = subsetsOf(some).map((subset) => must[p]! | subset);
    ways = ways.flatMap((way) => sets.map((set) => [...way, set]));
  }
  return ways.map((heard) => ({ faulty, heard }));
}
