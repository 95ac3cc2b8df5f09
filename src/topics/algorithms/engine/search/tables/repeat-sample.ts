import { Rows } from '../../../../../support/collections/rows.js';

/** Always sample this many initial histories per round, since they differ in few messages. */
const ALWAYS_SAMPLED = 16;

/**
 * Estimates how many histories lead to the same state, by sampling about 2√N of a round's N
 * histories. If k histories lead to each state, about 2(k−1) samples are repeats, regardless of N.
 * A history is a process's input and all its inboxes (`history-tables.ts`).
 */
export class RepeatSample {
  readonly #rounds: { seen: number; next: number; repeats: number }[] = [];
  readonly #states = new Rows(3);
  /** The largest number of repeats in any round. */
  repeats = 0;

  /** Counts a new history, and returns whether its state should be sampled. */
  shouldSample(round: number): boolean {
    this.#rounds[round] ??= { seen: 0, next: 0, repeats: 0 };
    const counts = this.#rounds[round];
    if (++counts.seen < counts.next) return false;
    if (counts.seen >= ALWAYS_SAMPLED) counts.next = counts.seen + Math.sqrt(counts.seen);
    return true;
  }

  add(round: number, process: number, state: number): void {
    const { size } = this.#states;
    if (this.#states.intern(Int32Array.of(round, process, state)) < size)
      this.repeats = Math.max(this.repeats, ++this.#rounds[round]!.repeats);
  }
}
