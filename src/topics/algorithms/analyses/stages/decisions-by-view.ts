import type { Model } from '../../../../kernel/model/model.js';
import { PackedExecution } from '../../../../kernel/model/packed-execution.js';
import { IntList } from '../../../../support/collections/int-list.js';
import { Rows } from '../../../../support/collections/rows.js';
import { type NotDeterministicFault, nondeterminism } from '../../algorithm/fault.js';
import type { Outcome } from '../../algorithm/outcome.js';

/**
 * Maps each view to its decision. Equal views must lead to equal decisions, or else the algorithm
 * uses information that no message carried.
 */
export class DecisionsByView {
  /** A view consists of its owner and the views received in the last round, including its own. */
  readonly #views: Rows;
  /** For each view, the first outcome that contained it, or −1 if no execution ended in it. */
  readonly #first = new IntList();
  readonly #outcomes: Outcome[] = [];
  readonly #pattern: PackedExecution;

  constructor(readonly model: Model) {
    this.#views = new Rows(model.n + 1);
    this.#pattern = new PackedExecution(model);
  }

  /** Records an outcome. Returns a fault if the same view led to a different decision before. */
  record(outcome: Outcome): NotDeterministicFault | undefined {
    let number = -1;
    for (const [process, view] of this.#viewsIn(outcome).entries()) {
      if (view < 0) continue;
      if (this.#first.at(view) < 0) {
        // Most executions contain no new view, so they need not be kept.
        if (number < 0) number = this.#outcomes.push(outcome) - 1;
        this.#first.set(view, number);
      }
      const fault = nondeterminism(this.#outcomes[this.#first.at(view)]!, outcome, [process]);
      if (fault) return fault;
    }
    return undefined;
  }

  /** The views after the last round, −1 for processes that have crashed. */
  #viewsIn({ execution }: Outcome): readonly number[] {
    const { n, rounds } = this.model;
    const pattern = this.#pattern;
    pattern.load(execution);
    const processes = Array.from({ length: n }, (_, p) => p);
    let views = processes.map((p) =>
      this.#numberOf(p, (q) => (q === p ? -2 - execution.inputs[p]! : -1)),
    );
    for (let round = 1; round <= rounds; round++) {
      const before = views;
      const hears = (p: number, q: number) => q === p || pattern.hears(p, q, round);
      views = processes.map((p) =>
        pattern.computes(p, round) ? this.#numberOf(p, (q) => (hears(p, q) ? before[q]! : -1)) : -1,
      );
    }
    return views;
  }

  #numberOf(process: number, part: (q: number) => number): number {
    const row = new Int32Array(this.model.n + 1);
    row[0] = process;
    for (let q = 0; q < this.model.n; q++) row[q + 1] = part(q);
    const view = this.#views.intern(row);
    if (view === this.#first.size) this.#first.push(-1);
    return view;
  }
}
