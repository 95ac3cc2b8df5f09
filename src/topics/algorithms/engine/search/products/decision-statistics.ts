import { unpackDecision } from '../tables/packed-decision.js';
import type { Product } from './layer.js';
import { isFaulty, localOf } from './members.js';
import type { SearchSpace } from './space.js';

/** A summary of one process's set of members in a product. See `product-search.ts`. */
interface SetFacts {
  readonly hasCorrect: boolean;
  readonly hasFaulty: boolean;
  /** The latest round in which a correct member decides, or 0 if none does. */
  readonly latest: number;
}

/** Collects how late processes decide, from the products after the last round. */
export class DecisionStatistics {
  /** The latest decision round of a correct process, for each number of faulty processes. */
  readonly lastDecisions: number[];
  readonly #facts = new Map<number, SetFacts>();

  constructor(
    readonly space: SearchSpace,
    maxFaulty: number,
  ) {
    this.lastDecisions = new Array(maxFaulty + 1).fill(0);
  }

  /**
   * Records a product. A correct member's decision round counts for every number of faulty
   * processes that the other processes' sets allow.
   */
  add({ sets }: Product): void {
    const { lastDecisions } = this;
    let [minFaulty, maxFaulty] = [0, 0];
    for (const set of sets) {
      const { hasCorrect, hasFaulty } = this.#factsOf(set);
      if (!hasCorrect) minFaulty++;
      if (hasFaulty) maxFaulty++;
    }
    for (const set of sets) {
      const { hasFaulty, latest } = this.#factsOf(set);
      const last = Math.min(lastDecisions.length - 1, maxFaulty - Number(hasFaulty));
      for (let faulty = minFaulty; faulty <= last; faulty++)
        lastDecisions[faulty] = Math.max(lastDecisions[faulty]!, latest);
    }
  }

  #factsOf(set: number): SetFacts {
    const known = this.#facts.get(set);
    if (known) return known;
    const { sets, tables } = this.space;
    const correct = sets.members(set).filter((it) => !isFaulty(it));
    const rounds = correct.map((it) => unpackDecision(tables.decisionOf(localOf(it)))?.round ?? 0);
    const facts = {
      hasCorrect: correct.length > 0,
      hasFaulty: correct.length < sets.sizeOf(set),
      latest: rounds.reduce((latest, it) => Math.max(latest, it), 0),
    };
    this.#facts.set(set, facts);
    return facts;
  }
}
