import { Renamings } from './renamings.js';

/**
 * The states after a round. A state holds only the views of the processes that have not crashed.
 * Forgetting a process, which means removing its view, gives another state, in which that process
 * crashed after reaching everyone, so states are partially ordered. States with more than the
 * minimum number of processes come first. Most states have the minimum; those are stored only after
 * the last round, and only if a larger state leads to them, since the rest are isolated.
 *
 * A state's processes are identified by their positions, from 0. Under symmetry only one renaming
 * (permutation) of each state is stored, so forgetting may reorder the positions. Forgetting
 * position x of state u leads to `targets[start[u]+x]`. Its positions are those of u without x,
 * renumbered without gaps and then permuted by `renamings[start[u]+x]`. Without symmetry, that
 * permutation is the identity.
 */
export interface QuotientLevel {
  readonly before: QuotientLevel | undefined;
  /** The number of states with more than the minimum of processes. */
  readonly largerCount: number;
  /** For each state, its number of processes and the index of its stabiliser. */
  readonly sizes: Uint8Array;
  readonly groups: Uint16Array;
  /** The size of each state's orbit, or undefined if every orbit has size 1. */
  readonly counts: Float64Array | undefined;
  /**
   * Each state's parent in `before`, and the code of the outcome that leads from there (see
   * `round-codes.ts`). For an input state, the set of processes and the set of positions with input
   * 1.
   */
  readonly parents: Int32Array;
  readonly codes: Int32Array;
  readonly start: Int32Array;
  readonly targets: Int32Array;
  readonly renamings: Int32Array | undefined;
}

/** Forgets several processes of a state, one after the other. */
export class Forgetting {
  /** The resulting state, and the new place of each remaining position. */
  state = 0;
  readonly to = new Uint8Array(32);
  /** Whether the positions are only renumbered, not permuted. */
  keepsOrder = true;
  readonly #places = new Uint8Array(32);

  /** Forgets the positions in the bit set `forgotten`, and leaves the result in the fields. */
  run(level: QuotientLevel, state: number, forgotten: number): void {
    const size = level.sizes[state]!;
    this.state = state;
    this.keepsOrder = true;
    for (let i = 0; i < size; i++) this.to[i] = i;
    let left = forgotten;
    for (let now = size; left !== 0; now--) {
      const p = 31 - Math.clz32(left);
      left &= ~(1 << p);
      this.#forget(level, this.to[p]!, size, now - 1);
    }
  }

  /** The permutation applied after the remaining positions are renumbered. */
  permutation(size: number, forgotten: number): Uint8Array {
    const places = this.#places;
    for (let i = 0, j = 0; i < size; i++)
      if (((forgotten >>> i) & 1) === 0) places[j++] = this.to[i]!;
    return places;
  }

  #forget(level: QuotientLevel, position: number, size: number, smaller: number): void {
    const link = level.start[this.state]! + position;
    const renaming = level.renamings === undefined ? 0 : level.renamings[link]!;
    this.state = level.targets[link]!;
    for (let i = 0; i < size; i++) if (this.to[i]! > position) this.to[i]!--;
    if (renaming === 0) return;
    this.keepsOrder = false;
    const { images } = Renamings.of(smaller);
    for (let i = 0; i < size; i++) this.to[i] = images[renaming * smaller + this.to[i]!]!;
  }
}
