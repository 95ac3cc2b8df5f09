import type { Model } from '../../kernel/model/model.js';

/** Ends a part of a search. Not a `LimitReached`, which a check would take for its own. */
class OutOfWork extends Error {}

/** The work that one search for a fix may do. A unit takes about as long as one link with n=4. */
export class FixBudget {
  #left = 120_000;
  /** The units that the current part of the search must leave for the later ones. */
  #reserved = 0;

  /** Charges for some work. If too little is left, this ends the enclosing `within`. */
  spend(units: number): void {
    if (this.#left - units < this.#reserved) throw new OutOfWork();
    this.#left -= units;
  }

  /** Charges for some steps. Larger executions take longer to build and to compare. */
  spendSteps(steps: number, { n, rounds }: Model): void {
    this.spend(steps * Math.max(1, (n * rounds * Math.ceil(n / 32)) / 8));
  }

  /**
   * Runs a part of the search with a share of what is left. Undefined if that is not enough.
   *
   * A share is only a cap, which keeps one part from starving the later ones. They inherit what it
   * does not spend, so shares need not add up to 1: after 0.7 and 0.4, at least 18% is left.
   */
  async within<T>(share: number, part: () => Promise<T>): Promise<T | undefined> {
    const outer = this.#reserved;
    this.#reserved = this.#left - share * (this.#left - outer);
    try {
      return await part();
    } catch (error) {
      if (error instanceof OutOfWork) return undefined;
      throw error;
    } finally {
      this.#reserved = outer;
    }
  }
}
