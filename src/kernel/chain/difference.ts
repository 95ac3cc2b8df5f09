import type { Model } from '../model/model.js';
import { NEVER, type PackedExecution } from '../model/packed-execution.js';
import { emptySet, has, lowest, type ProcessSet } from '../model/process-set.js';

/**
 * Computes D_k, the set of processes whose views differ between two executions at the end of round
 * k, without building any view (see docs/trust.md). D_0 holds the processes whose
 * inputs differ. A process joins D in round k if it hears from some process in only one of the
 * executions, or hears from a member of D_(k−1).
 *
 * Membership in D is meaningless for a process that has crashed in either execution. This is
 * harmless: it sends nothing there, so anyone who hears from it in the other execution joins D
 * anyway.
 * @lemma L1
 */
export class Difference {
  /** D after the most recently computed round. */
  readonly #differ: ProcessSet;
  readonly #next: ProcessSet;
  /** The first `#changes` entries are the senders whose receivers differ between the executions. */
  readonly #changed: Int32Array;
  #changes = 0;

  constructor(readonly model: Model) {
    this.#differ = emptySet(model.n);
    this.#next = emptySet(model.n);
    this.#changed = new Int32Array(model.n);
  }

  /**
   * Computes D after the last round. D only grows, so this stops as soon as `named` is in D or, if
   * no process is named, as soon as no witness is left.
   */
  propagate(a: PackedExecution, b: PackedExecution, named?: number): void {
    for (
      let round = this.start(a, b);
      round <= this.model.rounds && this.#isOpen(a, b, named);
      round++
    )
      this.step(a, b, round);
  }

  /** Sets D to D_0. Returns the first round that can change it, or NEVER. */
  start(a: PackedExecution, b: PackedExecution): number {
    let first = NEVER;
    this.#changes = 0;
    for (let w = 0; w < this.#differ.length; w++) {
      this.#differ[w] = a.differingInputs(b, w);
      if (this.#differ[w] !== 0) first = 1;
      for (
        let rest = a.faulty[w]! | b.faulty[w]! | a.omitted[w]! | b.omitted[w]!;
        rest !== 0;
        rest &= rest - 1
      ) {
        const p = lowest(rest, w);
        const from = a.firstChange(b, p);
        if (from === NEVER) continue;
        this.#changed[this.#changes++] = p;
        if (from < first) first = from;
      }
    }
    return first;
  }

  /** Advances from D_(round−1) to D_round. */
  step(a: PackedExecution, b: PackedExecution, round: number): void {
    for (let w = 0; w < this.#next.length; w++)
      this.#next[w] = this.#differ[w]! | this.#joining(a, b, round, w);
    for (let w = 0; w < this.#next.length; w++) this.#differ[w] = this.#next[w]!;
  }

  /**
   * Word `w` of the set of processes that, in this round, receive a message in only one execution
   * or receive a message from a member of D. The second test only needs `a`, because a process that
   * receives such a message only in `b` already passes the first.
   */
  #joining(a: PackedExecution, b: PackedExecution, round: number, w: number): number {
    let set = 0;
    for (let i = 0; i < this.#changes; i++)
      set |= a.sent(this.#changed[i]!, round, w) ^ b.sent(this.#changed[i]!, round, w);
    for (let v = 0; v < this.#differ.length; v++) {
      for (let rest = this.#differ[v]!; rest !== 0; rest &= rest - 1)
        set |= a.sent(lowest(rest, v), round, w);
    }
    return set;
  }

  #isOpen(a: PackedExecution, b: PackedExecution, named: number | undefined): boolean {
    return named === undefined ? this.witness(a, b) !== undefined : !this.has(named);
  }

  /** The lowest-numbered process that is correct in both executions and not in D. */
  witness(a: PackedExecution, b: PackedExecution): number | undefined {
    for (let w = 0; w < this.#differ.length; w++) {
      const set = a.everybody[w]! & ~(a.faulty[w]! | b.faulty[w]! | this.#differ[w]!);
      if (set !== 0) return lowest(set, w);
    }
    return undefined;
  }

  /** Whether process `p` is in D. */
  has(p: number): boolean {
    return has(this.#differ, p);
  }
}
