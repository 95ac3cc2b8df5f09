import { Difference } from '../../kernel/chain/difference.js';
import type { Execution } from '../../kernel/model/execution.js';
import { isWithin, type Model } from '../../kernel/model/model.js';
import { PackedExecution } from '../../kernel/model/packed-execution.js';
import { hasMoreWitnesses } from './deadline-witness.js';

/**
 * Tests separate pairs of executions with the kernel's comparison of views. A `Checker` is made for
 * one long chain: starting it takes time quadratic in n, and it explains every pair that is no
 * link. A finished proof never rests on this test alone.
 */
export class LinkTest {
  #before: PackedExecution;
  #after: PackedExecution;
  /** The execution in `#after`. The next link usually starts there. */
  #loaded: Execution | undefined;
  readonly #difference: Difference;

  constructor(readonly model: Model) {
    this.#before = new PackedExecution(model);
    this.#after = new PackedExecution(model);
    this.#difference = new Difference(model);
  }

  isValid(execution: Execution): boolean {
    if (execution === this.#loaded) return true;
    this.#loaded = this.#after.load(execution) === undefined ? execution : undefined;
    if (this.#loaded) return true;
    // After a fault, a packed execution cannot be used again.
    this.#after = new PackedExecution(this.model);
    return false;
  }

  /**
   * Whether a link leads from a valid execution to another one. Undefined if it takes a `Checker`
   * to tell, or to say what is wrong.
   */
  isLink(before: Execution, after: Execution, witness: number | undefined): boolean | undefined {
    if (!this.isValid(before)) return undefined;
    [this.#before, this.#after] = [this.#after, this.#before];
    this.#loaded = undefined;
    if (!this.isValid(after)) return undefined;
    const [a, b] = [this.#before, this.#after];
    if (witness !== undefined && !isWithin(witness, 0, this.model.n - 1)) return undefined;
    this.#difference.propagate(a, b, witness);
    const hasWitness =
      witness === undefined
        ? this.#difference.witness(a, b) !== undefined
        : !(a.isFaulty(witness) || b.isFaulty(witness) || this.#difference.has(witness));
    return hasWitness || (hasMoreWitnesses(this.model) ? undefined : false);
  }
}
