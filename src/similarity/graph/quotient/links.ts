import { fullSet, membersOf, sizeOf, subsetsOf } from '../../../support/collections/bits.js';
import { RowOffsets } from '../../../support/collections/sparse-rows.js';
import type { Work } from '../../../support/work.js';
import { Forgetting, type QuotientLevel } from './level.js';
import { Renamings } from './renamings.js';
import { placeIn } from './round-codes.js';

/*
 * The tables that `search.ts` uses to move between views. A process that misses some last-round
 * messages sees a state in which their senders are forgotten, that is, their views are removed. A
 * link here leads from a state to such a smaller state, and is not a link of a chain. See
 * `states.ts` for the other terms.
 */

const PROGRESS_INTERVAL = 1 << 13;

/**
 * The sets of processes that a state with `size` processes may forget so that at least `minSize`
 * remain: the empty set first, then single processes, then larger sets.
 */
function forgettable(size: number, minSize: number): readonly number[] {
  const sets = subsetsOf(fullSet(size)).filter((set) => sizeOf(set) <= size - minSize);
  return sets.sort((a, b) => sizeOf(a) - sizeOf(b) || a - b);
}

/**
 * Where a move to another view in the same execution ends: the set number `setIndex` is forgotten,
 * and the view belongs to the process with index `place` among those that remain.
 */
export interface ViewMove {
  readonly setIndex: number;
  readonly place: number;
}

/**
 * The states before the last round, linked by forgetting one or more processes. Forgetting set
 * number w of `forgettable` in state t gives the state `target(t, w)`. The pairs (t, w) that lead
 * to a state u are stored from `uses[u]` to `uses[u+1]`, with t in `sources` and w in `setIndices`.
 */
export class Links {
  readonly uses: Int32Array;
  readonly sources: Int32Array;
  readonly setIndices: Uint8Array | Uint16Array;
  readonly #places: RowOffsets;
  /**
   * Where each state's entries begin in `#targets` and `#renamings`. Those cover only sets of
   * several processes, because the level already has the links for single ones.
   */
  readonly #severalStart: Int32Array;
  readonly #targets: Int32Array;
  readonly #renamings: Int32Array | undefined;
  readonly #sets: readonly (readonly number[])[];
  readonly #steps: (readonly (readonly ViewMove[])[] | undefined)[] = [];

  constructor(
    readonly level: QuotientLevel,
    readonly minSize: number,
  ) {
    const { largerCount, sizes, renamings } = level;
    const maxSize = sizes.reduce((a, b) => Math.max(a, b), 0);
    this.#sets = Array.from({ length: maxSize + 1 }, (_, size) =>
      size > minSize ? forgettable(size, minSize) : [],
    );
    this.#severalStart = new Int32Array(largerCount + 1);
    for (let t = 0; t < largerCount; t++)
      this.#severalStart[t + 1] =
        this.#severalStart[t]! + this.#sets[sizes[t]!]!.length - 1 - sizes[t]!;
    this.#targets = new Int32Array(this.#severalStart[largerCount]!);
    this.#renamings = renamings && new Int32Array(this.#targets.length);
    this.#places = new RowOffsets(sizes.length);
    this.uses = this.#places.starts;
    const links = level.targets.length + this.#targets.length;
    this.sources = new Int32Array(links);
    this.setIndices = maxSize < 8 ? new Uint8Array(links) : new Uint16Array(links);
  }

  /** Fills the tables. Must run before any link is looked up. */
  *build(): Work<void> {
    const { largerCount } = this.level;
    for (let t = 0; t < largerCount; t++) {
      if (t % PROGRESS_INTERVAL === 0) yield t / largerCount / 2;
      this.#forgetSeveral(t);
    }
    yield* this.#listUses();
  }

  /** The sets of processes that can be forgotten, by number. */
  sets(size: number): readonly number[] {
    return this.#sets[size]!;
  }

  /**
   * The state that results from forgetting a set in state t. Set 0 is empty, sets 1 to `size` are
   * the single processes, and the rest have several members.
   */
  target(t: number, setIndex: number): number {
    const { level } = this;
    const size = level.sizes[t]!;
    if (setIndex === 0) return t;
    return setIndex <= size
      ? level.targets[level.start[t]! + setIndex - 1]!
      : this.#targets[this.#severalStart[t]! + setIndex - 1 - size]!;
  }

  /** The position in the target state of the process with index `place` among those that remain. */
  position(t: number, setIndex: number, place: number): number {
    const { level } = this;
    if (setIndex === 0 || level.renamings === undefined) return place;
    const size = level.sizes[t]!;
    const renaming =
      setIndex <= size
        ? level.renamings[level.start[t]! + setIndex - 1]!
        : this.#renamings![this.#severalStart[t]! + setIndex - 1 - size]!;
    // A renaming is the number of a permutation, and 0 is the identity.
    if (renaming === 0) return place;
    const targetSize = setIndex <= size ? size - 1 : level.sizes[this.target(t, setIndex)]!;
    return Renamings.of(targetSize).images[renaming * targetSize + place]!;
  }

  /**
   * The moves available in the last round from a state with `size` processes, starting at the view
   * of `from` with set number `setIndex` forgotten. Processes forgotten on either side crash.
   * Enough must remain, including `from` and the process whose view comes next.
   */
  steps(size: number, setIndex: number, from: number): readonly ViewMove[] {
    this.#steps[size] ??= stepsOf(size, this.sets(size), this.minSize);
    return this.#steps[size]![setIndex * size + from]!;
  }

  /** Fills in state t's entries in `#targets` and `#renamings`. */
  #forgetSeveral(t: number): void {
    const { level } = this;
    const size = level.sizes[t]!;
    const sets = this.#sets[size]!;
    const forgetting = new Forgetting();
    for (let setIndex = size + 1; setIndex < sets.length; setIndex++) {
      const set = sets[setIndex]!;
      forgetting.run(level, t, set);
      const link = this.#severalStart[t]! + setIndex - 1 - size;
      this.#targets[link] = forgetting.state;
      if (this.#renamings === undefined || forgetting.keepsOrder) continue;
      const kept = membersOf((2 ** size - 1) & ~set);
      this.#renamings[link] = Renamings.of(kept.length).numberOf(
        kept.map((p) => forgetting.to[p]!),
      );
    }
  }

  /** A counting sort of the uses by state. */
  *#listUses(): Work<void> {
    const { level } = this;
    const places = this.#places;
    for (let t = 0; t < level.largerCount; t++) {
      if (t % PROGRESS_INTERVAL === 0) yield 0.5;
      for (let setIndex = 1; setIndex < this.sets(level.sizes[t]!).length; setIndex++)
        places.count(this.target(t, setIndex));
    }
    places.allocate();
    for (let t = 0; t < level.largerCount; t++) {
      if (t % PROGRESS_INTERVAL === 0) yield 0.5 + t / level.largerCount / 2;
      for (let setIndex = 1; setIndex < this.sets(level.sizes[t]!).length; setIndex++) {
        const at = places.next(this.target(t, setIndex));
        this.sources[at] = t;
        this.setIndices[at] = setIndex;
      }
    }
  }
}

/**
 * The table behind `Links.steps`, indexed by setIndex·size + from. The two views miss disjoint sets
 * of senders, because a smaller state covers the case in which both miss the same sender.
 */
function stepsOf(
  size: number,
  sets: readonly number[],
  minSize: number,
): readonly (readonly ViewMove[])[] {
  const all = 2 ** size - 1;
  return sets.flatMap((missedByCurrent) =>
    Array.from({ length: size }, (_, from) => {
      if ((missedByCurrent >>> from) & 1) return [];
      return sets.flatMap((missedByNext, setIndex) => {
        const isPossible =
          (missedByCurrent & missedByNext) === 0 &&
          ((missedByNext >>> from) & 1) === 0 &&
          size - sizeOf(missedByCurrent | missedByNext) >= minSize;
        const others = isPossible
          ? membersOf(all & ~(missedByCurrent | missedByNext | (1 << from)))
          : [];
        return others.map((q) => ({ setIndex, place: placeIn(all & ~missedByNext, q) }));
      });
    }),
  );
}
