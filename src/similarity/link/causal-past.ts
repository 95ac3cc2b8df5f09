import type { Model } from '../../kernel/model/model.js';
import type { PackedExecution } from '../../kernel/model/packed-execution.js';
import { emptySet, has, insert, type ProcessSet } from '../../kernel/model/process-set.js';
import type { ComparedExecution } from './comparison.js';

/**
 * The causal past of a process's last event, round by round. `causalPast` computes the same thing
 * from a run, but a run with 100 processes and 100 rounds has a million messages.
 */
export class CausalPast {
  /** For each round (from 0), the processes whose end-of-round state is in the causal past. */
  readonly #states: readonly ProcessSet[];
  readonly #lastSends: number[];

  constructor(
    { n, rounds }: Model,
    { pattern, crashOf }: ComparedExecution,
    readonly process: number,
  ) {
    this.#states = Array.from({ length: rounds + 1 }, () => emptySet(n));
    this.#lastSends = new Array(n).fill(0);
    const last = (crashOf(process)?.round ?? rounds + 1) - 1;
    insert(this.#states[last]!, process);
    for (let round = last; round > 0; round--) this.#addSenders(pattern, round, n);
  }

  /** Whether the state of `process` at the end of `round` belongs to the past. */
  has(process: number, round: number): boolean {
    const state = this.#states[round];
    return state !== undefined && has(state, process);
  }

  /** The last round in which a process sends a message that belongs to the past; 0 for none. */
  lastSend(process: number): number {
    return this.#lastSends[process]!;
  }

  /**
   * A process's state depends on its previous state and on those of all processes that it hears.
   */
  #addSenders(pattern: PackedExecution, round: number, n: number): void {
    const [before, after] = [this.#states[round - 1]!, this.#states[round]!];
    before.set(after);
    for (let sender = 0; sender < n; sender++) {
      if (!isHeard(pattern, sender, round, after)) continue;
      insert(before, sender);
      if (this.#lastSends[sender] === 0) this.#lastSends[sender] = round;
    }
  }
}

/** Whether any of `receivers`, other than the sender itself, receives the message from `sender`. */
function isHeard(
  pattern: PackedExecution,
  sender: number,
  round: number,
  receivers: ProcessSet,
): boolean {
  return receivers.some((word, w) => {
    const own = sender >>> 5 === w ? 1 << sender : 0;
    return (word & pattern.sent(sender, round, w) & ~own) !== 0;
  });
}
